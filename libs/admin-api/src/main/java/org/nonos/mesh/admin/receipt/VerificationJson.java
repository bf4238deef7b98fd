package org.nonos.mesh.admin.receipt;

/**
 * How a receipt was verified in flight.
 *
 * @param standing of the node that delivered it: self, proven, trusted or stranger
 * @param verdict valid, or the reason
 * @param batchMillis how long its batch took
 */
public record VerificationJson(
        String receiptId,
        String system,
        String standing,
        String verdict,
        long verifiedAtMillis,
        double batchMillis,
        int batchItems) {}
