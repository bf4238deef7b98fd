package org.nonos.mesh.ctl.view;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.EncodeHintType;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;
import java.util.Map;
import java.util.Optional;

/** A QR code in block characters, two rows of modules to a line. */
public final class QrText {

    private QrText() {}
    /**
     * Draws the light modules, which suits a dark background.
     *
     * @param colours whether to set white on black
     * @return empty if the text is too long for a code
     */
    public static Optional<String> of(String text, boolean colours) {
        BitMatrix code;
        try {
            code = new QRCodeWriter().encode(text, BarcodeFormat.QR_CODE, 0, 0, Map.of(EncodeHintType.MARGIN, 2));
        } catch (WriterException e) {
            return Optional.empty();
        }
        StringBuilder lines = new StringBuilder();
        for (int y = 0; y < code.getHeight(); y += 2) {
            lines.append(colours ? "\033[97;40m" : "");
            for (int x = 0; x < code.getWidth(); x++) {
                boolean lowerDark = y + 1 < code.getHeight() && code.get(x, y + 1);
                lines.append("█▄▀ ".charAt((code.get(x, y) ? 1 : 0) + (lowerDark ? 2 : 0)));
            }
            lines.append(colours ? "\033[0m\n" : "\n");
        }
        return Optional.of(lines.toString());
    }
}
