package org.nonos.mesh.admin.receipt;

import org.jspecify.annotations.Nullable;

/**
 * The result of verifying a receipt.
 *
 * @param reason empty if valid
 * @param receipt Receipt if valid, otherwise null
 */
public record VerdictJson(
        boolean valid,
        String reason,
        double verifyingMillis,
        @Nullable ReceiptJson receipt) {}
