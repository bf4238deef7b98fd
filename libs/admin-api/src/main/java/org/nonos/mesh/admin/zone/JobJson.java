package org.nonos.mesh.admin.zone;

/**
 * A watch or a follow, as its command last reported it.
 *
 * @param kind {@code watch} or {@code follow}
 * @param subject the zone's name, or the followed folder
 * @param kept whether it starts with the node
 * @param version of the last success; empty if unknown
 * @param succeededAtMillis 0 if it has not succeeded yet
 * @param problem empty if the last attempt succeeded
 */
public record JobJson(
        String jobId,
        String kind,
        String subject,
        boolean kept,
        String version,
        long succeededAtMillis,
        String problem) {
    @Override
    public String toString() {
        return "JobJson[]";
    }
}
