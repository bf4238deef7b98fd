package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The browser's reader looks for an Exif preview in files that a stranger may have written. */
@Tag("slow")
class BrowserPreviewTest {
    /** The lines are the segments' headers, three little-endian directories, and the preview. */
    private final byte[] photo = HexFormat.of().parseHex("""
            ffd8 ffe000040000 ffe10070 457869660000 49492a0008000000
            0200 120103000100000006000000 698704000100000026000000 44000000
            0200 02a0040001000000a00f0000 03a0030001000000b80b0000 00000000
            0200 010204000100000062000000 020204000100000006000000 00000000
            ffd8cafeffd9
            """.replaceAll("\\s", ""));

    @Test
    void thePreviewGetsThePhotosOrientationAndUprightSize() throws IOException {
        assertThat(BrowserReader.ask("preview", photo))
                .startsWith("3000x4000 ffd8ffe1")
                .contains("01120003000000010006")
                .endsWith("cafeffd9");
    }

    @Test
    void aPreviewBeyondItsSegmentIsNotRead() throws IOException {
        photo[11]--;
        assertThat(BrowserReader.ask("preview", photo)).isEqualTo("none");
    }

    @Test
    void damagedMetadataNeverThrows() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            byte[] damaged = Arrays.copyOf(photo, Math.min(round + 1, photo.length));
            random.ints(round % 4, 0, damaged.length).forEach(at -> damaged[at] = (byte) random.nextInt());
            assertThat(BrowserReader.ask("preview", damaged))
                    .as("seed 1, round %d", round)
                    .matches("none|\\d+x\\d+ ffd8.*");
        }
    }
}
