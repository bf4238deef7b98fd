package org.nonos.mesh.apps.sharing.zone.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.zone.FileAttributes;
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
    @Tag("slow")
    void aFullZoneFitsUnlessItsPathsWouldFillTheMemory() throws IOException {
        write(100_000, 100, 0);
        assertThatThrownBy(() -> write(10_000, 4_000, 0)).hasMessageContaining("use mesh get");
    }

    @Test
    void contentThatEndsEarlyIsNotPadded() {
        assertThatThrownBy(() -> write(1, 1, 1)).isInstanceOf(EOFException.class);
    }

    @Test
    void modesAndTimesSurvive() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ZipSink sink = new ZipSink(out, "é", 0, _ -> {});
        sink.add(
                new ZoneEntry("a", ZoneEntry.Kind.FILE, 1),
                FileAttributes.of(0600, 1_550_000_001),
                new ByteArrayInputStream(new byte[] {7}));
        sink.add(new ZoneEntry("b", ZoneEntry.Kind.EXECUTABLE, 0), InputStream.nullInputStream());
        sink.finish();

        try (ZipFile zip = ZipFile.builder().setByteArray(out.toByteArray()).get()) {
            assertThat(Collections.list(zip.getEntries()))
                    .extracting(ZipArchiveEntry::getUnixMode)
                    .containsExactly(040755, 0100600, 0100755);
            assertThat(zip.getEntry("é/a").getTime()).isEqualTo(1_550_000_001_000L);
            assertThat(zip.getInputStream(zip.getEntry("é/a"))).hasBinaryContent(new byte[] {7});
        }
    }

    @Test
    void anyDiskHoldsItsNamesAndTheChangedOnesAreListed() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ZipSink sink = new ZipSink(out, "top", 0, _ -> {});
        for (String name : List.of("README", "Readme")) {
            sink.add(new ZoneEntry(name, ZoneEntry.Kind.FILE, 0), InputStream.nullInputStream());
        }
        sink.finish();

        try (ZipFile zip = ZipFile.builder().setByteArray(out.toByteArray()).get()) {
            assertThat(Collections.list(zip.getEntries()))
                    .map(ZipArchiveEntry::getName)
                    .containsExactly("top/", "top/README", "top/Readme~809983c5", "top/RENAMED.txt");
            assertThat(zip.getInputStream(zip.getEntry("top/RENAMED.txt")))
                    .asString(UTF_8)
                    .endsWith("Readme -> Readme~809983c5\r\n");
        }
    }
}
