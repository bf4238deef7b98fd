package org.nonos.mesh.admin.capsule;

import org.nonos.mesh.admin.receipt.ReceiptJson;

/** A capsule that was just published, with its receipt. */
public record PublishedJson(CapsuleJson capsule, ReceiptJson receipt) {}
