package org.nonos.mesh.admin.receipt;

/** A receipt that was just made. */
public record MadeReceiptJson(ReceiptJson receipt, double provingMillis) {}
