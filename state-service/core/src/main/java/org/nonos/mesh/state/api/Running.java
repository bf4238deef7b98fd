package org.nonos.mesh.state.api;

import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * A capsule that the local runtime runs; the digest is the runtime's own, of what it loaded.
 *
 * @param hidden whether the entry stays out of the root that peers see, and so out of the cycle anchors
 * @param expiresAtMillis is the time of day at which the entry's lease ends, or 0 if it has none
 */
public record Running(Bytes32 capsuleId, Bytes32 digest, long sinceMillis, boolean hidden, long expiresAtMillis) {

    /** Describes an entry without a lease. */
    public Running(Bytes32 capsuleId, Bytes32 digest, long sinceMillis, boolean hidden) {
        this(capsuleId, digest, sinceMillis, hidden, 0);
    }

    /** Describes a public entry. */
    public Running(Bytes32 capsuleId, Bytes32 digest, long sinceMillis) {
        this(capsuleId, digest, sinceMillis, false);
    }

    public boolean hasLease() {
        return expiresAtMillis != 0;
    }

    public Running leasedUntil(long millis) {
        return new Running(capsuleId, digest, sinceMillis, hidden, millis);
    }
}
