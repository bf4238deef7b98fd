package org.nonos.mesh.protocol.capsule;

import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Marks a capsule as the withdrawal of another, through the name and the version in its manifest. Manifests are in a shared tree, so a
 * withdrawal also reaches the holders that were offline. It counts only if its publisher also published the target.
 */
public record WithdrawalName(NodeId publisher, Bytes32 target) {

    public static final String NAME = "mesh-withdrawal";

    /** Returns nothing for a capsule that is not a withdrawal. */
    public static Optional<WithdrawalName> of(CapsuleDescription description) {
        return targetOf(description.name(), description.version())
                .map(target -> new WithdrawalName(description.publisher(), target));
    }

    public static Optional<Bytes32> targetOf(String name, String version) {
        return name.equals(NAME)
                ? Bytes32.parseHex(version).asOptional().filter(id -> id.hex().equals(version))
                : Optional.empty();
    }
}
