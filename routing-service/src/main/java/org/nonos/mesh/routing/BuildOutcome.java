package org.nonos.mesh.routing;

import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.path.Path;

/** How the building of a circuit ended. */
sealed interface BuildOutcome {

    /** Who it was built for; empty for one that is built ahead. */
    Optional<CircuitRequest> request();

    record Built(OriginCircuit circuit, Optional<CircuitRequest> request) implements BuildOutcome {}

    record Stem(CircuitBuild stem) implements BuildOutcome {
        @Override
        public Optional<CircuitRequest> request() {
            return Optional.empty();
        }
    }

    /**
     * @param at the hop that did not answer as it should
     * @param reason short and countable
     */
    record Failed(Path path, Optional<CircuitRequest> request, NodeId at, String reason) implements BuildOutcome {}
}
