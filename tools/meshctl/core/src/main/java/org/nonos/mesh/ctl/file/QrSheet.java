package org.nonos.mesh.ctl.file;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.BinaryBitmap;
import com.google.zxing.DecodeHintType;
import com.google.zxing.EncodeHintType;
import com.google.zxing.NotFoundException;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.multi.qrcode.QRCodeMultiReader;
import com.google.zxing.qrcode.QRCodeWriter;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.air.AirSymbol;
import org.nonos.mesh.protocol.air.FrameFile;

/** Frames on paper: pages of QR codes, each page with the sender's beacon first, and the way back from a picture. */
public final class QrSheet {

    /** A code of 93 modules a side, each 0.6 mm wide where three stand in a row on A4. */
    public static final int FRAME_BYTES = 600;

    private static final int COLUMNS = 3;
    private static final int SYMBOLS_PER_PAGE = 11;
    private static final int MAX_PAGES = 50;
    private static final long MAX_PIXELS = 12_000_000;

    private static final String HEAD = """
            <!doctype html>
            <html lang="en"><meta charset="utf-8"><title>Sovereign Mesh sheet</title>
            <style>
            @page { margin: 10mm }
            body { font: 9pt sans-serif; margin: 0; background: white; color: black }
            section { display: grid; grid-template-columns: repeat(%d, 60mm); break-inside: avoid; break-after: page }
            p { grid-column: 1 / -1; margin: 0 2mm; overflow-wrap: anywhere }
            </style>
            """.formatted(COLUMNS);

    private QrSheet() {}

    /** @param file frames back to back, a beacon first */
    public static String html(String title, byte[] file) {
        List<AirFrame> frames = FrameFile.read(file).asOptional().orElseThrow();
        List<AirSymbol> symbols = frames.stream()
                .filter(AirSymbol.class::isInstance)
                .map(AirSymbol.class::cast)
                .toList();
        int pages = Math.ceilDiv(symbols.size(), SYMBOLS_PER_PAGE);
        if (pages > MAX_PAGES) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "that would need " + pages + " pages, but the limit is " + MAX_PAGES
                            + "; write a file for a memory card instead");
        }
        StringBuilder html = new StringBuilder(HEAD);
        for (int page = 0; page < pages; page++) {
            html.append(("<section><p>Sovereign Mesh: %s. Page %d of %d. Scan it, then run: <b>mesh receive"
                            + " PICTURE…</b> You need the first code of a page, and %d of the %d others or a few more.</p>\n")
                    .formatted(
                            title.replaceAll("\\W", ""),
                            page + 1,
                            pages,
                            symbols.getFirst().head().symbols(),
                            symbols.size()));
            Stream.concat(
                            Stream.of(frames.getFirst()),
                            symbols.stream()
                                    .skip((long) page * SYMBOLS_PER_PAGE)
                                    .limit(SYMBOLS_PER_PAGE))
                    .forEach(frame -> html.append(svg(FrameFile.text(frame))));
            html.append("</section>\n");
        }
        return html.toString();
    }

    /** With its text as its name, so the sheet's file can be received as it is. */
    private static String svg(String text) {
        BitMatrix code;
        try {
            code = new QRCodeWriter()
                    .encode(text, BarcodeFormat.QR_CODE, 0, 0, Map.of(EncodeHintType.ERROR_CORRECTION, "M"));
        } catch (WriterException e) {
            throw new IllegalStateException("every frame fits a QR code", e);
        }
        StringBuilder path = new StringBuilder();
        for (int y = 0; y < code.getHeight(); y++) {
            int run = 0;
            // The margin ends each row with light modules.
            for (int x = 0; x < code.getWidth(); x++) {
                if (!code.get(x, y) && run > 0) {
                    path.append('M')
                            .append(x - run)
                            .append(' ')
                            .append(y)
                            .append('h')
                            .append(run)
                            .append("v1h-")
                            .append(run)
                            .append('z');
                }
                run = code.get(x, y) ? run + 1 : 0;
            }
        }
        return "<svg role=\"img\" aria-label=\"" + text + "\" viewBox=\"0 0 " + code.getWidth() + " " + code.getHeight()
                + "\"><path d=\"" + path + "\"/></svg>\n";
    }

    /** The texts of all codes in a picture, one a line; empty where the file is no picture. */
    public static Optional<String> scan(String name, byte[] file) {
        if (new String(file, 0, Math.min(file.length, 4), StandardCharsets.ISO_8859_1).equals("%PDF")) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    name + " is a PDF; make pictures of its pages first, as with pdftoppm -r 300 -png");
        }
        return picture(name, file).map(picture -> {
            int width = picture.getWidth();
            int height = picture.getHeight();
            RGBLuminanceSource all =
                    new RGBLuminanceSource(width, height, picture.getRGB(0, 0, width, height, null, 0, width));
            Set<String> texts = new LinkedHashSet<>();
            // Among a dozen codes the reader mixes up their corners, so it is also shown overlapping parts.
            for (int parts : new int[] {1, 2, 3}) {
                int side = Math.min(width, height) / parts;
                int step = Math.max(1, side / 4);
                for (int y = 0; y + side < height + step; y += step) {
                    for (int x = 0; x + side < width + step; x += step) {
                        texts.addAll(codes(new BinaryBitmap(new HybridBinarizer(
                                all.crop(Math.min(x, width - side), Math.min(y, height - side), side, side)))));
                    }
                }
            }
            if (texts.isEmpty()) {
                throw new CtlFailure(
                        ExitCode.FAILED, name + " shows no QR code that can be read; scan the page flat, at 300 dpi");
            }
            return String.join("\n", texts);
        });
    }

    private static List<String> codes(BinaryBitmap part) {
        try {
            return Arrays.stream(new QRCodeMultiReader().decodeMultiple(part, Map.of(DecodeHintType.TRY_HARDER, true)))
                    .map(code -> code.getText())
                    .toList();
        } catch (NotFoundException e) {
            return List.of();
        }
    }

    private static Optional<BufferedImage> picture(String name, byte[] file) {
        try (ImageInputStream in = new MemoryCacheImageInputStream(new ByteArrayInputStream(file))) {
            Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
            if (!readers.hasNext()) {
                return Optional.empty();
            }
            ImageReader reader = readers.next();
            reader.setInput(in);
            int every = (int) Math.ceil(Math.sqrt((double) reader.getWidth(0) * reader.getHeight(0) / MAX_PIXELS));
            ImageReadParam thinned = reader.getDefaultReadParam();
            thinned.setSourceSubsampling(every, every, 0, 0);
            return Optional.of(reader.read(0, thinned));
        } catch (IOException | IllegalArgumentException e) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    name + " is a picture that cannot be read (" + e.getMessage() + "); save it as PNG or JPEG");
        }
    }
}
