package org.nonos.mesh.state.service.receipt;

import java.util.Optional;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.state.api.CapsuleInfo;

/** Knows what this node has done with a capsule, so that a client's mistake does not become a false receipt. */
record OwnDeeds(NodeId self, CapsuleInfo capsule, long uploadedBytes) {

    /** Returns why the node cannot attest this. Runs are checked by the gateway, because only the gateway knows them. */
    Optional<String> objectionTo(ReceiptKind kind) {
        boolean own = capsule.manifest().description().publisher().equals(self);
        return switch (kind) {
            case PUBLISHED -> unless(own, "Another node has published this capsule.");
            case SEEDED ->
                unless(
                        capsule.offered() || uploadedBytes > 0,
                        "This node does not offer the capsule, and has sent no part of it since its start.");
            case RELAYED ->
                own
                        ? Optional.of("This node has published the capsule itself, so it has not relayed it.")
                        : unless(uploadedBytes > 0, "This node has passed on no part of the capsule since its start.");
            case EXECUTED, HOST_RUN, PROVED -> Optional.empty();
        };
    }

    private static Optional<String> unless(boolean done, String objection) {
        return done ? Optional.empty() : Optional.of(objection);
    }
}
