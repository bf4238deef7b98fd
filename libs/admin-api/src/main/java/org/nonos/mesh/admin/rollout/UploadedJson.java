package org.nonos.mesh.admin.rollout;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.receipt.ReceiptJson;

/**
 * Names the capsule that is to be released.
 *
 * @param capsule is the label's current capsule if the upload was identical to it
 * @param receipt is null if the upload was discarded in favour of the current capsule
 */
public record UploadedJson(CapsuleJson capsule, @Nullable ReceiptJson receipt) {}
