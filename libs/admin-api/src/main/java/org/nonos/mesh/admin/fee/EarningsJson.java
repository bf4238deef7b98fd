package org.nonos.mesh.admin.fee;

/**
 * Units earned and spent in a period.
 *
 * @param relaying below 0 in an hour in which more was passed on than came
 */
public record EarningsJson(
        long fromMillis, long relaying, long seeding, long proofs, long spentOnCircuits, long spentOnProofs) {}
