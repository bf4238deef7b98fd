package org.nonos.mesh.admin.fee;

import org.jspecify.annotations.Nullable;

/** Request to bill a peer. */
public record NewBillJson(@Nullable String peer) {}
