package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.capsule.TransferJson;
import tools.jackson.databind.ObjectMapper;

/** Whoever asks for a file gets the file, the whole file, or a sentence that says why not. */
class CapsuleFetchTest extends WithFakeNode {

    private static final String CAPSULE = "c0".repeat(32);
    private static final String START = "POST capsules/" + CAPSULE + "/fetch";
    private static final String CONTENT = "GET capsules/" + CAPSULE + "/content";
    private static final byte[] BYTES = "what crossed the mesh".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path folder;

    @BeforeEach
    void answer() {
        node.on(START, 202, "{\"transferId\":\"t1\"}")
                .on("GET transfers/t1", 200, "{\"transferId\":\"t1\",\"state\":\"done\",\"verifiedChunks\":1}")
                .onBytes(CONTENT, BYTES);
    }

    @ParameterizedTest
    @CsvSource({"false, ?unlisted=true, offers its copy to nobody", "true, '', announces this node's copy"})
    void onlyAClosedMeshListsTheReaderUnasked(boolean closed, String query, String note) {
        node.on(START, 500, "{}")
                .on("GET realm", 200, "{\"closed\":" + closed + "}")
                .on(START + query, 202, "{\"transferId\":\"t1\"}");

        Ran ran = mesh(List.of("capsule", "fetch"), CAPSULE);

        assertThat(ran.status()).isZero();
        assertThat(ran.err()).contains(note);
    }

    @Test
    void aCapsuleThatTheNodeHoldsAlreadyIsWritten() {
        Path target = folder.resolve("file");
        node.on(START, 409, "{\"status\":409,\"detail\":\"This node holds the capsule already.\"}")
                .on("GET capsules/" + CAPSULE, 200, "{\"held\":true,\"length\":21}");

        Ran ran = fetch(CAPSULE, "-o", target.toString());

        assertThat(ran).isEqualTo(new Ran(0, "this node holds the capsule already\n", ""));
        assertThat(target).hasBinaryContent(BYTES);
        assertThat(Answer.read(
                                new ObjectMapper()
                                        .readTree(fetch(CAPSULE, "--json").out()),
                                TransferJson.class)
                        .value()
                        .state())
                .isEqualTo("done");
    }

    @Test
    void aFileThatCannotFitIsRefusedBeforeTheFetch() {
        node.on(START, 409, "{\"status\":409,\"detail\":\"The fetch has begun.\"}")
                .on("GET capsules/" + CAPSULE, 200, "{\"length\":" + (1L << 60) + "}");

        Ran ran = fetch(CAPSULE, "-o", folder.resolve("file").toString());

        assertThat(ran.status()).isOne();
        assertThat(ran.err()).contains("are needed, and " + folder);
    }

    @Test
    void anotherConflictIsToldAsItIs() {
        node.on(START, 409, "{\"status\":409,\"detail\":\"The capsule is larger than this node takes.\"}")
                .on("GET capsules/" + CAPSULE, 200, "{\"held\":false}");

        assertThat(fetch(CAPSULE)).isEqualTo(new Ran(1, "", "error: The capsule is larger than this node takes.\n"));
    }

    @Test
    void aNodeThatDiesLeavesNoHalfFileAndTheOldOneStays() throws IOException {
        Path target = Files.writeString(folder.resolve("file"), "from last time");
        node.onBytesOf(CONTENT, BYTES, 100);

        Ran ran = fetch(CAPSULE, "-o", target.toString());

        assertThat(ran.status()).isEqualTo(69);
        assertThat(ran.err())
                .endsWith("error: the node at " + node.url() + "/ stopped answering, after 21 of 100 bytes; " + target
                        + " is unchanged\n");
        assertThat(target).hasContent("from last time");
        assertThat(list(folder)).containsExactly("file");
    }

    @Test
    void aDownloadContinuesAfterTheStateLayerHasRestarted() {
        Path target = folder.resolve("file");
        byte[] content = new byte[1_000_000];
        new Random(1).nextBytes(content);
        node.onceBytesOf(CONTENT, Arrays.copyOf(content, 700_000), content.length)
                .once(CONTENT, 503, "{\"status\":503,\"code\":\"layer-unavailable\"}")
                .onBytes(CONTENT, content);

        assertThat(fetch(CAPSULE, "-o", target.toString()).status()).isZero();
        assertThat(target).hasBinaryContent(content);
        assertThat(node.rangeBytes()).isBetween(300_000L, content.length - 1L);
    }

    @Test
    void aCeremonysKeyIsWrittenWholeToo() throws IOException {
        String[] export = {
            "ceremony", "export", CAPSULE, "-o", folder.resolve("key").toString(), "--data", data.toString()
        };
        node.onBytesOf("GET ceremony/" + CAPSULE + "/key", BYTES, 100);
        assertThat(Ran.of(export).err()).contains("stopped answering");
        assertThat(list(folder)).isEmpty();

        node.onBytes("GET ceremony/" + CAPSULE + "/key", BYTES);
        assertThat(Ran.of(export)).isEqualTo(new Ran(0, "", ""));
        assertThat(folder.resolve("key")).hasBinaryContent(BYTES);
    }

    @Test
    void aFileIsReplacedWithItsPermissionsAndBehindALink() throws IOException {
        Path real = Files.writeString(folder.resolve("real"), "older and longer than what comes now");
        Files.setPosixFilePermissions(real, java.nio.file.attribute.PosixFilePermissions.fromString("rw-r-----"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), real);

        assertThat(fetch(CAPSULE, "-o", link.toString()).status()).isZero();

        assertThat(real).hasBinaryContent(BYTES);
        assertThat(link).isSymbolicLink();
        assertThat(Files.getPosixFilePermissions(real)).hasSize(3);
        assertThat(list(folder)).containsExactly("link", "real");
    }

    @Test
    void standardOutputHasTheBytesAndNothingElse() {
        for (String name : List.of("-", "/dev/stdout")) {
            Ran ran = fetch(CAPSULE, "-o", name);

            assertThat(ran.status()).isZero();
            assertThat(ran.out()).isEqualTo("what crossed the mesh");
            assertThat(ran.err()).endsWith("verified 1 chunk, rebuilt 0 of them from parities, refused 0 shards\n");
        }
    }

    @Test
    void devicesTakeTheBytesAsTheyCome() {
        assumeTrue(Files.exists(Path.of("/dev/full")), "a system with /dev/full");

        assertThat(fetch(CAPSULE, "-o", "/dev/null").status()).isZero();
        Ran full = fetch(CAPSULE, "-o", "/dev/full");
        assertThat(full.status()).isEqualTo(1);
        assertThat(full.err()).endsWith("error: cannot write /dev/full: the disk is full\n");
        assertThat(Path.of("/dev/full")).exists();
    }

    @Test
    void aTargetThatCannotBeWrittenIsRefusedBeforeAnythingIsFetched() throws IOException {
        Path nowhere = folder.resolve("missing/file");
        Path sealed = Files.createDirectory(folder.resolve("sealed"));
        Files.setPosixFilePermissions(sealed, java.util.Set.of());

        assertThat(fetch(CAPSULE, "-o", folder.toString()))
                .isEqualTo(new Ran(1, "", "error: " + folder + " is a folder; name a file in it\n"));
        assertThat(fetch(CAPSULE, "-o", nowhere.toString()))
                .isEqualTo(new Ran(
                        1,
                        "",
                        "error: cannot write " + nowhere + ": there is no folder " + nowhere.getParent() + "\n"));
        if (!Files.isWritable(sealed)) { // the superuser may write anywhere
            assertThat(fetch(CAPSULE, "-o", sealed.resolve("file").toString()).err())
                    .endsWith(": you do not have permission to write in the folder " + sealed + "\n");
        }
        assertThat(node.calls()).isEmpty();
    }

    @Test
    void aCapsuleThatWasPublishedAMomentAgoIsWaitedFor() {
        String unknown = "{\"status\":404,\"detail\":\"No manifest of this capsule is known here.\"}";
        node.once(START, 404, unknown).once(START, 404, unknown);

        Ran ran = fetch(CAPSULE);

        assertThat(ran.status()).isZero();
        assertThat(ran.err())
                .startsWith(
                        "this node does not know the capsule yet; waiting up to 15 s for its announcement to arrive\n");
        assertThat(ran.err().split("does not know", -1)).hasSize(2);
    }

    @Test
    void aCapsuleThatNobodyKnowsIsNotFoundAfterTheWait() {
        node.on(START, 404, "{\"status\":404,\"detail\":\"No manifest of this capsule is known here.\"}");

        assertThat(fetch(CAPSULE, "--wait", "0"))
                .isEqualTo(new Ran(66, "", "error: No manifest of this capsule is known here.\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s ", " %s", "%s.", "\"%s\"", "'%s'", "%s\n", "\u00a0%s\u200b", "<%s>"})
    void anIdIsReadAsItIsPasted(String form) {
        assertThat(fetch(form.formatted(CAPSULE)).status()).isZero();
        assertThat(fetch(form.formatted(CAPSULE.toUpperCase(Locale.ROOT))).status())
                .isZero();
    }

    private Ran fetch(String... arguments) {
        return mesh(List.of("capsule", "fetch", "--listed"), arguments);
    }

    private static List<String> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
