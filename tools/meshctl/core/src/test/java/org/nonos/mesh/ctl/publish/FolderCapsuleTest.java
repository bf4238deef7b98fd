package org.nonos.mesh.ctl.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.secret.KnownSecrets;

class FolderCapsuleTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 65_534, 65_535})
    @Tag("slow")
    void theLengthIsKnownBeforehandAlsoWhereZip64Begins(int entries) throws IOException {
        TreeSet<String> folders = new TreeSet<>();
        IntStream.range(0, entries).forEach(i -> folders.add("ö" + i));

        try (InputStream zip = new FolderCapsule(new ScannedFolder(new TreeMap<>(), folders, new TreeMap<>()))) {
            assertThat(zip.transferTo(OutputStream.nullOutputStream()))
                    .isEqualTo(FolderCapsule.length(folders, Map.of(), _ -> 0, PackedLinks.none()));
        }
    }

    @Test
    void aWriteThatLeavesTheFilesTimesAloneIsNoticed(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("mapped"), new byte[10]);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            MappedByteBuffer memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, 10);
            memory.put((byte) 1);
            ScannedFolder scanned =
                    ScannedFolder.scan(FolderSelection.of(folder, List.of(), false), KnownSecrets.NONE, _ -> {});
            memory.put((byte) 2);

            assertThatThrownBy(new FolderCapsule(scanned)::readAllBytes).hasMessageContaining("mapped changed");
        }
    }
}
