package org.nonos.mesh.admin.node;

import org.jspecify.annotations.Nullable;

/**
 * A QR code with its margin.
 *
 * @param qrCode lines of 1 (dark) and 0; null if the text is too long
 */
public record QrCodeJson(@Nullable String qrCode) {
    @Override
    public String toString() {
        return "QrCodeJson[]";
    }
}
