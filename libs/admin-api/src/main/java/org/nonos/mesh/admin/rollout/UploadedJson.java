package org.nonos.mesh.admin.rollout;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.receipt.ReceiptJson;

/**
 * Names the capsule that is to be released.
 *
 * @param capsule is the label's current capsule if the upload was identical to it
 * @param receipt is about that capsule; it is null only if the upload was discarded and the node cannot make a new receipt now
 */
public record UploadedJson(CapsuleJson capsule, @Nullable ReceiptJson receipt) {}
