package org.nonos.mesh.tests.zip;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.expose.ExposeApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.capsule.TestModules;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.get.CapsuleVersion;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.install.ReleaseFolder;
import org.nonos.mesh.tests.acceptance.TestMesh;
import org.nonos.mesh.tests.acceptance.TestNode;
import org.nonos.mesh.tests.acceptance.Typed;

/** Takes one table of archives through a node's site, its runner, {@code get} and a followed folder. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ZipReadersIT {

    private static final String CONTENT = "<p>the wanted file</p>";

    /** This program prints the file whose path is its standard input, and traps if there is none. */
    private static final String CAT = """
            (import "wasi_snapshot_preview1" "fd_read" (func $read (param i32 i32 i32 i32) (result i32)))
            (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
            (import "wasi_snapshot_preview1" "path_open"
              (func $open (param i32 i32 i32 i32 i32 i64 i64 i32 i32) (result i32)))
            """ + TestModules.start("""
            (i64.store (i32.const 0) (i64.const 0x0000_0400_0000_0100))
            (drop (call $read (i32.const 0) (i32.const 0) (i32.const 1) (i32.const 8)))
            (if (call $open (i32.const 3) (i32.const 0) (i32.const 0x100) (i32.load (i32.const 8)) (i32.const 0)
                  (i64.const 2) (i64.const 0) (i32.const 0) (i32.const 12))
              (then unreachable))
            (drop (call $read (i32.load (i32.const 12)) (i32.const 0) (i32.const 1) (i32.const 4)))
            (drop (call $write (i32.const 1) (i32.const 0) (i32.const 1) (i32.const 8)))
            """);

    @TempDir
    Path work;

    private TestMesh mesh;
    private TestNode node;
    private CapsuleJson oldRelease;
    private int published;

    @BeforeAll
    void start() throws IOException {
        mesh = TestMesh.of(1).start();
        node = mesh.node(1);
        oldRelease = publish(TestModules.zip(Map.of("old", "old".getBytes(UTF_8))), "old.zip");
    }

    @AfterAll
    void stop() {
        mesh.close();
    }

    Stream<Arguments> samples() throws Exception {
        List<ZipCorpus.Sample> sites = ZipCorpus.ofSites(CONTENT);
        List<ZipCorpus.Sample> programs = ZipCorpus.ofPrograms(TestModules.assembled(CAT), CONTENT);
        return IntStream.range(0, sites.size()).mapToObj(i -> Arguments.of(sites.get(i), programs.get(i)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("samples")
    void eachReaderGivesTheSameFileOrRefuses(ZipCorpus.Sample site, ZipCorpus.Sample program) throws Exception {
        CapsuleJson asSite = publish(site.zip(), "site" + ++published + ".folder.zip");
        CapsuleJson asProgram = publish(program.zip(), "program" + published + ".folder.zip");

        Set<ZipReader> accepting = EnumSet.noneOf(ZipReader.class);
        for (ZipReader reader : ZipReader.values()) {
            read(reader, reader == ZipReader.RUN ? asProgram : asSite, site.path())
                    .ifPresent(file -> {
                        assertThat(file).as("%s", reader).isEqualTo(CONTENT);
                        accepting.add(reader);
                    });
        }

        assertThat(accepting).containsExactlyInAnyOrderElementsOf(site.readers());
        try (Stream<Path> all = Files.walk(work)) {
            assertThat(all).noneMatch(path -> Files.isSymbolicLink(path) || path.endsWith("escaped"));
        }
    }

    /** Returns nothing if the reader refuses, or does not find the path. */
    private Optional<String> read(ZipReader reader, CapsuleJson capsule, String path) throws Exception {
        String id = capsule.capsuleId();
        Path out = Files.createDirectory(work.resolve(reader.name())).resolve("out");
        return switch (reader) {
            case SITE -> output(visit(id, path));
            case RUN -> output(node.meshWithInput(path.getBytes(UTF_8), "capsule", "run", id, "--input", "-"));
            case GET_FILE -> saved(node.mesh("get", id + "/" + path, "-o", out), out, out);
            case GET_FOLDER -> saved(node.mesh("get", id, "-o", out), out, out.resolve(path));
            case GET_UNPACK -> saved(node.mesh("get", id, "--unpack", "-o", out), out, out.resolve(path));
            case FOLLOW -> {
                follow(oldRelease, 1, out);
                try {
                    follow(capsule, 2, out);
                    assertThat(out.resolve("old")).doesNotExist();
                } catch (CtlFailure refusal) {
                    assertThat(refusal).hasMessageContaining("cannot be unpacked");
                    assertThat(out.toFile().list()).containsExactly("old");
                }
                yield contentOf(out.resolve(path));
            }
        };
    }

    private Typed visit(String id, String path) throws IOException {
        StringBuilder url = new StringBuilder("http://" + id + ".capsule.mesh/");
        for (byte each : path.getBytes(UTF_8)) {
            url.append(each == '/' ? "/" : "%%%02x".formatted(each));
        }
        String socks = node.client().send(ExposeApi.list()).socks();
        return Typed.other("curl", "-sfm", "30", "--path-as-is", "--noproxy", "", "--socks5-hostname", socks, url);
    }

    private static Optional<String> output(Typed command) {
        return command.status() == 0 ? Optional.of(command.out()) : Optional.empty();
    }

    private static Optional<String> saved(Typed command, Path out, Path file) throws IOException {
        if (command.status() != 0) {
            assertThat(command.err()).contains("the capsule");
            assertThat(out.getParent()).isEmptyDirectory();
        }
        return contentOf(file);
    }

    private static Optional<String> contentOf(Path file) throws IOException {
        return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
    }

    private void follow(CapsuleJson capsule, int version, Path folder) throws Exception {
        CapsuleVersion source = version(capsule, true);
        ReadJson label = new ReadJsonBuilder()
                .readId("read")
                .kind("capsule")
                .target(capsule.capsuleId())
                .zoneId("zone")
                .version(String.valueOf(version))
                .confirmed(true)
                .contentId(capsule.capsuleId())
                .entries(1)
                .path("")
                .build();
        try (FollowedFolder followed = new FollowedFolder(folder, InstantSource.system(), _ -> {})) {
            ReleaseFolder release = new ReleaseFolder(followed, Optional.empty());
            release.stage(label, source);
            release.commit(false);
        }
    }

    private CapsuleVersion version(CapsuleJson capsule, boolean unpack) {
        return new CapsuleVersion(node.client(), capsule, unpack, false, () -> {});
    }

    private CapsuleJson publish(byte[] bytes, String name) {
        return TestMesh.publishCapsule(node, bytes, name).capsule();
    }

    @Test
    void anOrdinaryZipIsUnpackedOnlyOnRequestAndKeepsOnlyItsExecutableBit() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(bytes)) {
            for (Map.Entry<String, Integer> file :
                    Map.of("bin/run", 0106777, "data", 0100666).entrySet()) {
                ZipArchiveEntry entry = new ZipArchiveEntry(file.getKey());
                entry.setUnixMode(file.getValue());
                zip.putArchiveEntry(entry);
                zip.closeArchiveEntry();
            }
        }
        String id = publish(bytes.toByteArray(), "modes.zip").capsuleId();

        node.mesh("get", id, "-o", work).done();
        node.mesh("get", id, "--unpack", "-o", work.resolve("app")).done();

        assertThat(work.resolve("modes.zip")).hasBinaryContent(bytes.toByteArray());
        assertThat(work.resolve("app/bin/run")).isExecutable();
        assertThat((int) Files.getAttribute(work.resolve("app/bin/run"), "unix:mode") & 06000)
                .isZero();
        assertThat((int) Files.getAttribute(work.resolve("app/data"), "unix:mode") & 0111)
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachReaderFollowsTheLinksOfAPublishedFolder(boolean keepLinks) throws Exception {
        Path app = Files.createDirectories(work.resolve("app/v2")).getParent();
        Files.writeString(app.resolve("v2/page"), CONTENT);
        Files.write(app.resolve("main.wasm"), TestModules.assembled(CAT));
        Files.createSymbolicLink(app.resolve("latest"), Path.of("v2"));
        CapsuleJson program = publishFolder(app, keepLinks);
        Files.createSymbolicLink(app.resolve("index.html"), Path.of("latest/page"));
        CapsuleJson site = publishFolder(app, keepLinks);

        for (ZipReader reader : EnumSet.complementOf(EnumSet.of(ZipReader.RUN))) {
            assertThat(read(reader, site, "latest/page")).as("%s", reader).contains(CONTENT);
        }
        assertThat(work.resolve("FOLLOW/out/latest")).isSymbolicLink();
        assertThat(work.resolve("GET_FOLDER/out/index.html")).isSymbolicLink();
        if (keepLinks) {
            assertThat(node.mesh("capsule", "run", program.capsuleId()).refused())
                    .contains("without --keep-links");
        } else {
            assertThat(read(ZipReader.RUN, program, "latest/page")).contains(CONTENT);
        }
    }

    @Test
    void aLinkThatLeavesTheFolderIsCreatedOnlyWithTheReadersConsent() throws IOException {
        Path app = Files.createDirectories(work.resolve("app"));
        Files.writeString(app.resolve("page"), CONTENT);
        Files.createSymbolicLink(app.resolve("private"), Path.of("../own-file"));
        String id = publishFolder(app, true).capsuleId();
        Path got = work.resolve("got");
        Path fetched = work.resolve("fetched");

        assertThat(node.mesh("get", id, "-o", got).refused()).contains("../own-file", "--allow-outside-links");
        assertThat(node.mesh("capsule", "fetch", id, "-o", fetched).refused()).contains("--allow-outside-links");
        assertThat(got).doesNotExist();
        assertThat(fetched).doesNotExist();

        node.mesh("get", id, "-o", got, "--allow-outside-links").done();
        node.mesh("capsule", "fetch", id, "-o", fetched, "--allow-outside-links")
                .done();
        assertThat(got.resolve("private")).isSymbolicLink();
        assertThat(fetched.resolve("private")).isSymbolicLink();
    }

    private CapsuleJson publishFolder(Path folder, boolean keepLinks) {
        String said = node.mesh(
                        "capsule", "publish", folder, "--name", "links" + ++published, "--keep-links=" + keepLinks)
                .done();
        return node.client().send(CapsuleApi.find(said.split("\\s+", -1)[1]));
    }

    @Test
    void aCompressedFileThatIsTooLargeForASiteIsStillSaved() throws IOException {
        byte[] large = new byte[(64 << 20) + 1];
        byte[] noise = new byte[5 << 20];
        new Random(1).nextBytes(noise);
        String id = publish(TestModules.zip(Map.of("large", large, "noise", noise)), "large.zip")
                .capsuleId();

        node.mesh("get", id + "/large", "-o", work).done();
        node.mesh("get", id, "--unpack", "-o", work.resolve("all")).done();

        assertThat(work.resolve("large")).hasSize(large.length);
        assertThat(work.resolve("all/large")).hasSize(large.length);
        assertThat(Files.readAllBytes(work.resolve("all/noise"))).isEqualTo(noise);
    }

    @Test
    void whatCannotBeUnpackedIsRefusedWithItsRemedy() throws IOException {
        CapsuleJson text = publish("plain text".getBytes(UTF_8), "text.zip");
        String compressed = publish(TestModules.zip(Map.of("a", new byte[1])), "compressed.folder.zip")
                .capsuleId();
        Path out = work.resolve("out");

        assertThat(node.mesh("get", text.capsuleId(), "--unpack", "-o", out).refused())
                .contains("it is not a ZIP archive", "without --unpack");
        assertThat(node.mesh("get", compressed, "-o", out).refused()).contains("with --unpack");
        assertThat(node.mesh("get", compressed, "--unpack", "-o", "-").status()).isEqualTo(64);
        assertThat(node.mesh("get", compressed + "/a", "--unpack", "-o", out).status())
                .isEqualTo(64);
        assertThat(work).isEmptyDirectory();
        assertThatThrownBy(() -> follow(text, 1, out))
                .isInstanceOf(CtlFailure.class)
                .hasMessageContaining("it is not a ZIP archive");
    }

    @ParameterizedTest
    @CsvSource({
        "shop.zip, true, true",
        "shop-1.2, true, true",
        "shop.jar, true, false",
        "Shop.WHL, true, false",
        "shop.folder.zip, true, false",
        "notes.zip, false, false"
    })
    void aBareArchiveIsKnownByItsBytesUnlessItIsUsedAsAFile(String name, boolean zip, boolean bare) throws IOException {
        byte[] content = name.getBytes(UTF_8);
        CapsuleJson capsule = publish(zip ? TestModules.zip(Map.of("a", content)) : content, name);

        assertThat(version(capsule, false).isBareArchive()).isEqualTo(bare);
        assertThat(version(capsule, true).isBareArchive()).isFalse();
    }
}
