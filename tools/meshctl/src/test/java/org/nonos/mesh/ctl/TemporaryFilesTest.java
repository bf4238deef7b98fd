package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a command leaves behind when it is killed, with real processes. */
class TemporaryFilesTest {

    @TempDir
    Path data;

    @TempDir
    Path folder;

    @TempDir
    Path temporary;

    @Test
    @Tag("slow")
    void aFolderIsPublishedWithoutACopy() throws Exception {
        Files.writeString(folder.resolve("a"), "x");
        try (FakeNode node = new FakeNode()) {
            node.leaveTraces(data, FakeNode.TOKEN);
            CompletableFuture<Process> command = new CompletableFuture<>();
            node.beforeUpload(() -> command.join().destroyForcibly().waitFor());
            command.complete(mesh("capsule", "publish", folder.toString()));

            assertThat(command.join().waitFor()).as("killed").isEqualTo(137);
            assertThat(temporary).isEmptyDirectory();
        }
    }

    @Test
    @Tag("slow")
    void theNextBackupRemovesWhatAKilledOneLeftAndSparesOneThatRuns() throws Exception {
        Files.writeString(Files.createDirectory(data.resolve("gateway")).resolve("identity.key"), "key");
        Files.createFile(data.resolve("gateway/names.db"));
        Path pipe = data.resolve("gateway/pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        String[] again = {"backup", folder + "/b.zip", "--data", data.toString()};

        Process stalled = mesh("backup", folder + "/a.zip");
        // Opening returns once the backup has opened the pipe.
        try (OutputStream writer = ForkJoinPool.commonPool()
                .submit(() -> Files.newOutputStream(pipe))
                .get(2, TimeUnit.MINUTES)) {
            // More than a pipe holds, so the backup is reading: before that it would skip a file that vanishes.
            writer.write(new byte[2 << 20]);
            Files.delete(pipe);
            assertThat(Ran.of(again).status()).isZero();
            assertThat(folder.toFile().list()).hasSize(2);
            stalled.destroyForcibly().waitFor();
        } finally {
            stalled.destroyForcibly();
        }

        assertThat(Ran.of(again).status()).isZero();
        assertThat(folder.toFile().list()).containsExactly("b.zip");
        assertThat(temporary).isEmptyDirectory();
    }

    private Process mesh(String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                MeshCtl.class.getName()));
        command.addAll(List.of(words));
        command.add("--data=" + data);
        return new ProcessBuilder(command).start();
    }
}
