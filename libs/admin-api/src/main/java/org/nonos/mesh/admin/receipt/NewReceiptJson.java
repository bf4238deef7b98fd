package org.nonos.mesh.admin.receipt;

import org.jspecify.annotations.Nullable;

/**
 * Request to make a receipt.
 *
 * @param kind executed, published, relayed or seeded
 */
public record NewReceiptJson(
        @Nullable String capsuleId, @Nullable String kind) {}
