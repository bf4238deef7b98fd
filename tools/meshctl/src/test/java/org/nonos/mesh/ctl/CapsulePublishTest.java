package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.ctl.command.capsule.PublishCommand;

/** Whatever can be read can be published, whole and under a name that fits. */
class CapsulePublishTest extends WithFakeNode {

    private static final String DONE = "{\"capsule\":{\"capsuleId\":\"c0\",\"length\":1,\"chunks\":1}}";
    private static final int HEAD_BYTES = 64 * 1024;

    @TempDir
    Path folder;

    @Test
    void standardInputIsReadToItsEnd() {
        node.on("POST capsules?name=unnamed&version=1", 201, DONE);
        node.on("POST capsules?name=dump&version=1", 201, DONE);
        for (int length : List.of(1, HEAD_BYTES - 1, HEAD_BYTES, HEAD_BYTES + 1, 3_000_000)) {
            byte[] bytes = bytes(length);

            Ran ran = withInput(bytes, "-");
            Ran named = withInput(bytes, "-", "--name", "dump");

            assertThat(ran.status()).as(length + " bytes").isZero();
            assertThat(ran.err())
                    .isEqualTo("naming the capsule \"unnamed\"; --name gives it another name\n" + PublishCommand.NOTICE
                            + "\n");
            assertThat(named.err()).isEqualTo(PublishCommand.NOTICE + "\n");
            assertThat(Arrays.mismatch(node.calls().getLast().body(), bytes))
                    .as("first wrong byte")
                    .isEqualTo(-1);
        }
    }

    @Test
    @Tag("slow")
    void filesOfEveryLengthArriveWhole() throws IOException {
        node.on("POST capsules?name=file&version=1", 201, DONE);
        for (int length : List.of(1, HEAD_BYTES - 1, HEAD_BYTES, HEAD_BYTES + 1, 3_000_000)) {
            byte[] bytes = bytes(length);
            Path file = Files.write(folder.resolve("file"), bytes);

            assertThat(publish(file.toString()).status()).isZero();
            assertThat(Arrays.mismatch(node.calls().getLast().body(), bytes))
                    .as("first wrong byte")
                    .isEqualTo(-1);
        }
    }

    @Test
    void aFileThatShowsNoSizeIsReadToItsEnd() throws IOException {
        Path version = Path.of("/proc/version");
        assumeTrue(Files.isReadable(version), "a system with /proc");
        node.on("POST capsules?name=version&version=1", 201, DONE);

        assertThat(publish(version.toString()).status()).isZero();
        assertThat(node.calls().getLast().body()).isEqualTo(Files.readAllBytes(version));
    }

    @Test
    void whatCannotBeReadIsToldInASentence() throws IOException {
        Path empty = Files.createFile(folder.resolve("empty"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of(".."));

        Ran refused = publish(folder.toString());
        assertThat(refused.status()).isOne();
        assertThat(refused.out()).isEmpty();
        assertThat(refused.err()).endsWith(link + " is a link to .., which lies outside the folder\n");
        assertThat(publish(empty.toString()))
                .isEqualTo(new Ran(1, "", "error: " + empty + " is empty; a capsule has at least one byte\n"));
        assertThat(node.calls()).isEmpty();
    }

    @Test
    void aFileNameThatIsTooLongIsShortenedAndAGivenNameRefused() throws IOException {
        String stem = "ü".repeat(100);
        Path file = Files.writeString(folder.resolve(stem + ".tar.gz"), "x");
        String encoded = "%C3%BC".repeat(60) + ".tar.gz";
        node.on("POST capsules?name=" + encoded + "&version=1", 201, DONE);

        Ran shortened = publish(file.toString());
        Ran refused = publish(file.toString(), "--name", stem);

        assertThat(shortened.status()).isZero();
        assertThat(shortened.err()).contains("ü".repeat(60) + ".tar.gz").contains("--name");
        assertThat(refused.status()).isEqualTo(64);
        assertThat(refused.err())
                .contains("at most 128 bytes, but this one has 200")
                .contains("--name");
    }

    private Ran withInput(byte[] bytes, String... arguments) {
        InputStream real = System.in;
        try {
            System.setIn(new ByteArrayInputStream(bytes));
            return publish(arguments);
        } finally {
            System.setIn(real);
        }
    }

    private Ran publish(String... arguments) {
        return mesh(List.of("capsule", "publish"), arguments);
    }

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }
}
