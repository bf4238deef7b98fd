package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nonos.mesh.ctl.publish.TestTrees.build;
import static org.nonos.mesh.ctl.publish.TestTrees.describe;
import static org.nonos.mesh.ctl.publish.TestTrees.unpack;
import static org.nonos.mesh.ctl.publish.TestTrees.zip;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.LocalHeaders;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipLinks;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Takes folders with links from the publisher's disk to the reader's. */
@Tag("slow")
class PackedLinksTest {
    @TempDir
    Path work;

    private static byte[] pack(Path folder, boolean keepLinks, String... excludes) throws IOException {
        PackingRules rules = new PackingRules(List.of(excludes), List.of(), false, keepLinks);
        try (Source source = Source.ofFolder(folder, rules, Source.Checks.FORMATS_ONLY)) {
            byte[] zip = source.body(_ -> {}).readAllBytes();
            assertThat(source.length()).isEqualTo(zip.length);
            assertThat(streamed(zip)).filteredOn(it -> !it.contains("/=")).hasSize(source.fileCount());
            ZipIndex index = ZipIndex.read(ArchiveBytes.of(zip), Bytes32.ZERO)
                    .asOptional()
                    .orElseThrow();
            assertThat(LocalHeaders.agreeWith(index)).isTrue();
            assertThat(ZipLinks.isGuarded(index)).isEqualTo(keepLinks);
            return zip;
        }
    }

    /** Returns what a reader sees that knows nothing of links. */
    private static List<String> streamed(byte[] zip) throws IOException {
        List<String> entries = new ArrayList<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                entries.add(entry.getName() + "=" + new String(in.readAllBytes(), UTF_8));
            }
        }
        return entries;
    }

    private String delivered(byte[] zip) throws IOException {
        return describe(unpack(zip, work.resolve("out"), true));
    }

    @Test
    void linksArriveAsTheyWereWrittenAndOtherReadersGetCopies() throws IOException {
        String tree = "bin/x>../lib64/so lib/so>./so.1 lib/so.1=é lib64>lib";
        byte[] zip = pack(build(work.resolve("app"), tree), false);

        assertThat(delivered(zip)).isEqualTo(tree);
        String copies = "bin/x=é lib/so=é lib/so.1=é lib64/so=é lib64/so.1=é";
        assertThat(streamed(zip)).contains(copies.split(" ", -1));
        assertThat(describe(unpack(zip, work.resolve("fat"), false))).isEqualTo(copies);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void equalTreesInDifferentPlacesGiveEqualBytes(boolean keepLinks) throws IOException {
        for (String name : List.of("one", "two")) {
            build(work.resolve(name), "a=1 b>../" + name + "/a d/c>" + work.resolve(name + "/b"));
        }
        byte[] zip = pack(work.resolve("one"), keepLinks);

        assertThat(zip).isEqualTo(pack(work.resolve("two"), keepLinks));
        assertThat(delivered(zip)).isEqualTo("a=1 b>a d/c>../b");
    }

    @Test
    void noLinkBringsBackOrDependsOnWhatIsLeftOut() throws IOException {
        Path app = build(work.resolve("app"), ".env=1 env>.env hop>v2/a via>hop latest>v2 v2/a=2 v2/old=3");

        assertThat(delivered(pack(app, false, "/hop", "/latest/old"))).isEqualTo("latest/a=2 v2/a=2 v2/old=3 via>v2/a");
    }

    @Test
    void keptLinksMayLeaveDangleAndLoopAndHaveNoCopies() throws IOException {
        build(work, "shared/env=private");
        String tree = ".env>../shared/env a=1 b>a d/up>.. dead>gone logs>" + work + "/shared loop>loop";
        Path app = build(work.resolve("app"), tree);
        byte[] zip = pack(app, true);

        assertThat(delivered(zip)).isEqualTo(tree);
        // Release 0.4.0 refuses a site or a program that has a name twice.
        assertThat(streamed(zip)).startsWith("./=", "./=").contains("b=a").noneMatch(it -> it.endsWith("=private"));
        assertThatThrownBy(() -> pack(app, false)).hasMessageContaining("--keep-links");
        assertThatThrownBy(() -> unpack(zip, work.resolve("fat"), false))
                .hasMessageContaining("cannot be created here");
    }

    @Test
    void aReleaseStopsUntilEachSecretIsExcludedOrIncluded() throws IOException {
        Path app = build(work.resolve("app"), ".env=1 lib/.npmrc=fund=false lib64>lib .npmrc=_authToken=a");
        Files.writeString(app.resolve("lib/test.pem"), "-----BEGIN PRIVATE KEY-----\n" + "QUJD".repeat(16));

        assertThatThrownBy(() -> release(app, List.of(), List.of()))
                .hasMessageEndingWith(":\n  .env\n  .npmrc\n  lib/test.pem\n  lib64/test.pem");
        assertThatThrownBy(() -> release(app, List.of(".env"), List.of("/lib/")))
                .hasMessageEndingWith(":\n  .npmrc");
        assertThat(release(app, List.of("/.npmrc"), List.of("/lib/test.pem", ".env", ".npmrc")))
                .containsExactly(".env", "lib/.npmrc", "lib/test.pem", "lib64/.npmrc", "lib64/test.pem");
    }

    private static Set<String> release(Path app, List<String> excludes, List<String> includes) throws IOException {
        try (Source source =
                Source.ofFolder(app, new PackingRules(excludes, includes, false, false), Source.Checks.FORMATS_ONLY)) {
            source.requireComplete();
            return source.preview("").files().keySet();
        }
    }
}
