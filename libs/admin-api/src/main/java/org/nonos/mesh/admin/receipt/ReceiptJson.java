package org.nonos.mesh.admin.receipt;

import java.util.List;

/**
 * What a receipt says, and what that is worth.
 *
 * @param prover empty: one of a ring
 * @param slot the one of its prover's slots that it uses; empty with a name
 * @param evidenceId the capsule that a host run names, or empty; only {@code ProofApi.evidence} checks it
 * @param doesNotProve sentences; empty in a list
 */
public record ReceiptJson(
        String receiptId,
        String system,
        String capsuleId,
        String kind,
        long cycle,
        long expiresCycle,
        String prover,
        String slot,
        String anchor,
        String evidenceId,
        String encoded,
        List<String> proves,
        List<String> doesNotProve) {}
