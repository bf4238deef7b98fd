package org.nonos.mesh.admin.run;

import org.jspecify.annotations.Nullable;

/**
 * A capsule that this node runs, or that an outside runtime says it runs.
 *
 * @param reported by an outside runtime
 * @param kind as in {@link RunnableJson}; empty if reported
 * @param address of a site or web capsule
 * @param replacedCapsuleId in the answer to a start: the earlier version, whose address it has taken over
 * @param expiresAtMillis when the lease of a report ends; null without a lease
 * @param postQuantumAddress also names the post-quantum key of a hidden site; otherwise it is empty
 */
public record RunningJson(
        String capsuleId,
        String digest,
        long sinceMillis,
        boolean reported,
        String kind,
        String address,
        int localPort,
        @Nullable String replacedCapsuleId,
        @Nullable Long expiresAtMillis,
        String postQuantumAddress) {}
