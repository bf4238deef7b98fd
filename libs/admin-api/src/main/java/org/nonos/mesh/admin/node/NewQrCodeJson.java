package org.nonos.mesh.admin.node;

import org.jspecify.annotations.Nullable;

/** A text to encode, which may be a secret. */
public record NewQrCodeJson(@Nullable String text) {
    @Override
    public String toString() {
        return "NewQrCodeJson[]";
    }
}
