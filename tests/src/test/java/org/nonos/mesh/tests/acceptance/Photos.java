package org.nonos.mesh.tests.acceptance;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Random;
import javax.imageio.ImageIO;

/** Writes pictures whose left half is red and whose right half is blue, so that a test can tell how they were turned. */
final class Photos {
    static final int COUNT = 45;
    static final int BYTES = 500_000;

    private static final int UPRIGHT = 1;
    private static final int TURN_CLOCKWISE = 6;

    private Photos() {}

    /** The second photo was taken with the camera on its side. The subfolder Odd holds what has no usable preview. */
    static void writeAlbum(Path folder) throws IOException {
        Path odd = Files.createDirectories(folder.resolve("Odd"));
        byte[] picture = jpeg(800, 600);
        byte[] preview = jpeg(160, 120);
        for (int i = 1; i <= COUNT; i++) {
            Files.write(folder.resolve("p" + i + ".jpg"), photo(picture, i == 2 ? TURN_CLOCKWISE : UPRIGHT, preview));
        }
        Files.write(odd.resolve("bare.JPG"), photo(picture, TURN_CLOCKWISE, new byte[0]));
        Files.writeString(odd.resolve("broken.jpg"), "no picture");
        // This GIF declares a canvas of 10,000 by 10,000 pixels.
        Files.write(
                odd.resolve("huge.gif"),
                hex("474946383961 1027 1027 800000 000000ffffff 2c 00000000 01000100 00 0202440100 3b"));
        Files.writeString(odd.resolve("notes.txt"), "Tram 28");
    }

    private static byte[] jpeg(int width, int height) throws IOException {
        BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        for (int i = 0; i < width * height; i++) {
            image.setRGB(i % width, i / width, i % width < width / 2 ? 0xff0000 : 0x0000ff);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ImageIO.write(image, "jpeg", out);
        return out.toByteArray();
    }

    /** Puts an Exif segment before the picture, and noise after it. */
    private static byte[] photo(byte[] picture, int orientation, byte[] preview) {
        byte[] file = new byte[BYTES];
        new Random(1).nextBytes(file);
        return ByteBuffer.wrap(file)
                .put(hex("ffd8 ffe1 %04x 457869660000 4d4d002a00000008".formatted(64 + preview.length)))
                .put(hex("0001 0112000300000001%04x0000 0000001a".formatted(orientation)))
                .put(hex("0002 020100040000000100000038 0202000400000001%08x 00000000".formatted(preview.length)))
                .put(preview)
                .put(picture, 2, picture.length - 2)
                .array();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }
}
