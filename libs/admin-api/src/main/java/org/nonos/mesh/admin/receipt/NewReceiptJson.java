package org.nonos.mesh.admin.receipt;

import org.jspecify.annotations.Nullable;

/**
 * Request to make a receipt.
 *
 * @param kind executed, host-run, published, relayed or seeded
 * @param anonymous true insists on an anonymous receipt, and false asks for one that names the node; by default, a ring's member gets
 *     an anonymous one
 * @param evidenceId is a proved capsule that begins with the run's statement; only a host run can have one
 */
public record NewReceiptJson(
        @Nullable String capsuleId,
        @Nullable String kind,
        @Nullable Boolean anonymous,
        @Nullable String evidenceId) {

    /** Creates a request for a receipt without evidence. */
    public NewReceiptJson(@Nullable String capsuleId, @Nullable String kind, @Nullable Boolean anonymous) {
        this(capsuleId, kind, anonymous, null);
    }

    /** Creates a request for a receipt that is anonymous if the node is a member of a ring. */
    public NewReceiptJson(@Nullable String capsuleId, @Nullable String kind) {
        this(capsuleId, kind, null);
    }
}
