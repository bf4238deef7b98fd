package org.nonos.mesh.ctl.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeUseTest {

    @Test
    void onlyFilesThatAreSmallTogetherAreSharedWithoutTheOptimisingCompiler(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("file"), new byte[600_000]);

        assertThat(NodeUse.toShare(List.of(file))).isEqualTo(NodeUse.BRIEF);
        assertThat(Stream.<List<Path>>of(List.of(file, file), List.of(folder), List.of(Path.of("-")), List.of())
                        .map(NodeUse::toShare))
                .containsOnly(NodeUse.TRANSFER);
    }
}
