package org.nonos.mesh.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class OpenFilesTest {
    @Test
    void aFolderIsInUseWhileOneOfItsFilesIsMapped(@TempDir Path work) throws IOException {
        String name = UUID.randomUUID().toString();
        Path file = Files.writeString(Files.createDirectory(work.resolve(name)).resolve("library"), "code");
        try (Arena mapping = Arena.ofConfined()) {
            try (FileChannel channel = FileChannel.open(file)) {
                channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), mapping);
            }
            assertThat(OpenFiles.namesInUse(Set.of(name))).containsExactly(name);
        }
        assertThat(OpenFiles.namesInUse(Set.of(name))).isEmpty();
    }
}
