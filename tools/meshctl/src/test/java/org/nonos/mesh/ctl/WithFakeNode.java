package org.nonos.mesh.ctl;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a {@link FakeNode}, and a data folder that leads to it. */
abstract class WithFakeNode {

    @TempDir
    Path data;

    FakeNode node;

    @BeforeEach
    void startNode() throws IOException {
        node = new FakeNode();
        node.leaveTraces(data, FakeNode.TOKEN);
    }

    @AfterEach
    void stopNode() {
        node.close();
    }

    Ran mesh(String... words) {
        return mesh(List.of(), words);
    }

    Ran mesh(List<String> command, String... arguments) {
        return Ran.of(Stream.of(command, List.of(arguments), List.of("--data", data.toString()))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }
}
