package org.nonos.mesh.state.offer;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Capsules for which something was asked that may never come, because the gateway that signs was away, say. They are
 * forgotten every ten seconds, and then asked for again.
 */
final class Outstanding {

    private static final long RETRY_MILLIS = 10_000;

    private final Set<Bytes32> capsules = new TreeSet<>();
    private long forgetAtMillis = Long.MAX_VALUE;

    /** False when it was asked for already. */
    boolean add(Bytes32 capsuleId) {
        return capsules.add(capsuleId);
    }

    void remove(Bytes32 capsuleId) {
        capsules.remove(capsuleId);
    }

    Set<Bytes32> all() {
        return Collections.unmodifiableSet(capsules);
    }

    boolean isIdle() {
        return capsules.isEmpty() && forgetAtMillis == Long.MAX_VALUE;
    }

    void tick(long nowMillis) {
        if (capsules.isEmpty() || nowMillis >= forgetAtMillis) {
            capsules.clear();
            forgetAtMillis = Long.MAX_VALUE;
        } else {
            forgetAtMillis = Math.min(forgetAtMillis, nowMillis + RETRY_MILLIS);
        }
    }
}
