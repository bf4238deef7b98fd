package org.nonos.mesh.gateway.service.expose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.wire.Bytes32;

class PreferredPathsTest {
    private final PreferredPaths preferred = new PreferredPaths();

    private List<String> paths(String token) {
        return Stream.of(0, 9, 10)
                .map(preferred.of(Bytes32.ZERO, token)::isolation)
                .toList();
    }

    @Test
    void laterStreamsOfTheSameTokenBeginOnTheFasterPathAndTryNoNewOnes() {
        List<String> ofAnother = paths("other");
        for (int trial = 0; trial < 3; trial++) {
            List<String> before = paths("browser");

            preferred.of(Bytes32.ZERO, "browser").prefer(9);

            assertThat(paths("browser")).startsWith(before.get(1)).containsExactlyInAnyOrderElementsOf(before);
            assertThat(paths("other")).isEqualTo(ofAnother);
        }
    }
}
