package org.nonos.mesh.state.api;

import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * A capsule that the local runtime runs; the digest is the runtime's own, of what it loaded.
 *
 * @param hidden whether the entry stays out of the root that peers see, and so out of the cycle anchors
 */
public record Running(Bytes32 capsuleId, Bytes32 digest, long sinceMillis, boolean hidden) {

    /** Describes a public entry. */
    public Running(Bytes32 capsuleId, Bytes32 digest, long sinceMillis) {
        this(capsuleId, digest, sinceMillis, false);
    }
}
