package org.nonos.mesh.protocol.capsule;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Opens the private releases of one zone. Everybody who has the zone's link derives the same key. Neither the key nor the id of a private
 * capsule is ever sent; docs/spec/private-releases.md says where the two values that are derived here take the id's place.
 */
public record AccessKey(Bytes32 secret) {

    /** Returns the name under which nodes offer the capsule. Only somebody with the key can connect it with the capsule's id. */
    public Bytes32 alias(Bytes32 capsuleId) {
        return Hashes.domain("release-alias", secret.toArray(), capsuleId.toArray());
    }

    /** Returns the name under which one node is asked for the capsule. It proves the key to that node, and is useless at any other. */
    public Bytes32 token(Bytes32 capsuleId, NodeId holder) {
        return Hashes.domain("release-token", secret.toArray(), capsuleId.toArray(), holder.toArray());
    }

    @Override
    public String toString() {
        return "AccessKey[]";
    }
}
