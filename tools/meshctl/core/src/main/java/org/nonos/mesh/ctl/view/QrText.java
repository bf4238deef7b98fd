package org.nonos.mesh.ctl.view;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.EncodeHintType;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.platform.process.TerminalSize;

/** A QR code in block characters, two rows of modules to a line. */
public final class QrText {

    private QrText() {}

    /** The link's code for standard error, with a warning if it cannot be scanned there. */
    public static String forTerminal(String link) {
        return within(TerminalSize.ofStandardError(), link, Terminal.isInteractive());
    }

    /** Wrapped lines destroy a code, whereas one that is too tall comes into view when the window grows. */
    static String within(TerminalSize size, String link, boolean colours) {
        List<String> lines = of(link, false).orElse("").lines().toList();
        if (lines.isEmpty()) {
            return "warning: the link is too long for a QR code\n";
        }
        int columns = lines.getFirst().length();
        String warning =
                "warning: the QR code needs %s columns and %s rows, and this terminal has %s and %s; use a larger window or a smaller font, or see the code with mesh page\n"
                        .formatted(columns, lines.size(), size.columns(), size.rows());
        return columns > size.columns()
                ? warning
                : of(link, colours).orElseThrow() + (lines.size() > size.rows() ? warning : "");
    }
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
