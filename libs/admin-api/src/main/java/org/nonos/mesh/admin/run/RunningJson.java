package org.nonos.mesh.admin.run;

/**
 * A capsule that this node runs, or that an outside runtime says it runs.
 *
 * @param reported by an outside runtime
 * @param kind as in {@link RunnableJson}; empty if reported
 * @param address of a site or web capsule
 */
public record RunningJson(
        String capsuleId,
        String digest,
        long sinceMillis,
        boolean reported,
        String kind,
        String address,
        int localPort) {}
