package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.routing.path.Path;

class CircuitStemsTest {
    @ParameterizedTest
    @CsvSource({"0, true, 2", "2, true, 0", "2, false, 2", "7, false, 1", "8, false, 0"})
    void stemsThatDidNotFitAVisitMakeRoomForOthersWithinABound(int standing, boolean fit, int built) {
        CircuitStems stems = new CircuitStems(60_000, new Random(1));
        Path path = new Path(List.of(MiniMesh.id(1), MiniMesh.id(2)), false, "");
        IntStream.range(0, standing)
                .forEach(handle -> stems.add(new CircuitBuild(handle, path, CircuitFare.FREE, Optional.empty(), 0)));

        stems.restock(2, _ -> fit, 0, 0);

        assertThat(stems.takeDue(8_000)).hasSize(built);
    }
}
