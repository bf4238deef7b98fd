package org.nonos.mesh.gateway.zone.archive;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.zone.ZoneEntry;

class ZipSinkTest {

    private static void write(int files, int pathChars, long declaredBytes) throws IOException {
        ZipSink zip = new ZipSink(OutputStream.nullOutputStream(), "files", 0, _ -> {});
        for (int i = 0; i < files; i++) {
            zip.add(
                    new ZoneEntry("x".repeat(pathChars) + i, ZoneEntry.Kind.FILE, declaredBytes),
                    InputStream.nullInputStream());
        }
        zip.finish();
    }

    @Test
    void aFullZoneFitsUnlessItsPathsWouldFillTheMemory() throws IOException {
        write(100_000, 100, 0);
        assertThatThrownBy(() -> write(10_000, 4_000, 0)).hasMessageContaining("use mesh get");
    }

    @Test
    void contentThatEndsEarlyIsNotPadded() {
        assertThatThrownBy(() -> write(1, 1, 1)).isInstanceOf(EOFException.class);
    }
}
