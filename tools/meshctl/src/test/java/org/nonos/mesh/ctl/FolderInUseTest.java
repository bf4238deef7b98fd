package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether a folder's node runs, as its lock tells, decides what an answer at its address means. */
class FolderInUseTest {

    @TempDir
    Path data;

    private FakeNode node;

    @BeforeEach
    void start() throws IOException {
        node = new FakeNode();
        node.on("GET status", 200, "{\"onionAddress\":\"x.mesh\"}");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    /** As a running node does: locked, with the number of its process in it. */
    private FileChannel lock() throws IOException {
        return FileChannel.open(data.resolve("gateway/lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    @Test
    void aSecondNodeIsRefusedWithoutAWordOfTheFirst() throws IOException {
        node.leaveTraces(data, FakeNode.TOKEN);
        try (FileChannel channel = lock();
                FileLock held = channel.lock()) {
            assertThat(held.isValid()).isTrue();
            long self = ProcessHandle.current().pid();
            channel.write(ByteBuffer.wrap((self + "\n").getBytes(StandardCharsets.US_ASCII)));

            assertThat(Ran.of("up", "--data", data.toString()))
                    .isEqualTo(new Ran(
                            78,
                            "",
                            "error: the data folder " + data + " is in use by another node (process " + self
                                    + "); end it, or name another folder with --data\n"));
            assertThat(node.calls()).isEmpty();
        }
    }

    @Test
    void aNodeThatDidNotSayItsProcessIsRefusedAllTheSame() throws IOException {
        node.leaveTraces(data, FakeNode.TOKEN);
        try (FileChannel channel = lock();
                FileLock held = channel.lock()) {
            assertThat(held.isValid()).isTrue();

            Ran ran = Ran.of("up", "--data", data.toString());

            assertThat(ran.status()).isEqualTo(78);
            assertThat(ran.err()).contains("is in use by another node; end it").doesNotContain(FakeNode.TOKEN);
            assertThat(ran.out()).isEmpty();
        }
    }

    @Test
    void whoAnswersInPlaceOfAStoppedNodeIsNotTakenForIt() throws IOException {
        node.leaveTraces(data, "token-of-the-node-that-was-here-before");
        Files.createFile(data.resolve("gateway/lock"));

        assertThat(Ran.of("status", "--data", data.toString()))
                .isEqualTo(new Ran(
                        77,
                        "",
                        "error: the node of " + data
                                + " is not running, and another node or program now answers at its address "
                                + node.url() + "/; mesh up --data " + data + " starts it\n"));
    }
}
