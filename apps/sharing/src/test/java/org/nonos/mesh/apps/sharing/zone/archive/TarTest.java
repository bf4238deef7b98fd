package org.nonos.mesh.apps.sharing.zone.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretScanner;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.ZoneEntry;

class TarTest {
    private static final ZoneEntry FILE = new ZoneEntry("a", ZoneEntry.Kind.FILE, 600);

    private static byte[] write(List<ZoneEntry> entries, byte[] content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TarSink sink = new TarSink(out, 0);
        for (ZoneEntry entry : entries) {
            sink.add(entry, new ByteArrayInputStream(Arrays.copyOf(content, (int) entry.bytes())));
        }
        sink.finish();
        return out.toByteArray();
    }

    private static List<ZoneEntry> read(byte[] archive) throws IOException {
        List<ZoneEntry> entries = new ArrayList<>();
        new TarSource(
                        new ByteArrayInputStream(archive),
                        name -> new SecretScanner(new KnownSecrets(List.of(), 1), name))
                .writeTo((entry, _, content) -> {
                    assertThat(content.readAllBytes()).hasSize((int) entry.bytes());
                    entries.add(entry);
                });
        return entries;
    }

    @Test
    void kindsAndOddNamesSurvive() throws IOException {
        List<ZoneEntry> entries = List.of(
                FILE,
                new ZoneEntry("größe 日本", ZoneEntry.Kind.FOLDER, 0),
                new ZoneEntry("größe 日本/\n", ZoneEntry.Kind.FILE, 0),
                new ZoneEntry("x".repeat(255), ZoneEntry.Kind.EXECUTABLE, 70_000));
        assertThat(read(write(entries, new byte[0]))).isEqualTo(entries);
        assertThat(read(write(List.of(), new byte[0]))).isEmpty();
    }

    @Test
    void anArchiveThatIsCutBeforeItsClosingRecordsIsRefused() throws IOException {
        byte[] whole = write(List.of(FILE, new ZoneEntry("b", ZoneEntry.Kind.FILE, 1)), new byte[0]);
        for (int length = 0; length <= whole.length - 1_024; length += 128) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> read(cut), "%d bytes", length).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aZonesKeyIsNotShared() throws IOException {
        byte[] archive = write(List.of(FILE), RootKey.generate(new Random(1)).encodeSecret());
        assertThatThrownBy(() -> read(archive)).hasMessageContaining("nothing was shared");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 22, 424, 512, 2_000})
    void aFileThatIsLongerThanItsHeaderSaysIsRefused(int addedBytes) throws IOException {
        for (List<ZoneEntry> entries :
                List.of(List.of(FILE), List.of(FILE, new ZoneEntry("b", ZoneEntry.Kind.FILE, 1)))) {
            byte[] whole = write(entries, new byte[0]);
            String grown = new StringBuilder(new String(whole, StandardCharsets.ISO_8859_1))
                    .insert(512 + 600, "x".repeat(addedBytes))
                    .substring(0, whole.length);
            assertThatThrownBy(() -> read(grown.getBytes(StandardCharsets.ISO_8859_1)))
                    .hasMessageContaining("A file has changed");
        }
    }

    @Test
    void filesBehindTheClosingRecordsAreNotDroppedSilently() throws IOException {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        joined.writeBytes(write(List.of(), new byte[0]));
        joined.writeBytes(write(List.of(FILE), new byte[0]));
        assertThatThrownBy(() -> read(joined.toByteArray())).hasMessageContaining("damaged");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 120})
    void aNameThatIsNotUtf8IsRefused(int letters) throws IOException {
        String name = "?" + "é".repeat(letters);
        assertThat(read(gnu(new TarArchiveEntry(name), "UTF-8")))
                .extracting(ZoneEntry::path)
                .containsExactly(name);
        assertThatThrownBy(() -> read(gnu(new TarArchiveEntry(name), "ISO-8859-1")))
                .hasMessageContaining("not UTF-8");
    }

    @Test
    void aSparseFileThatCannotBeReadNamesTheOption() {
        TarArchiveEntry large = new TarArchiveEntry("a");
        byte[] pax = "34 GNU.sparse.realsize=3221225472\n".getBytes(UTF_8);
        TarArchiveEntry extension = new TarArchiveEntry("pax", TarConstants.LF_PAX_EXTENDED_HEADER_LC);
        extension.setSize(pax.length);
        byte[] header = new byte[512];
        extension.writeEntryHeader(header);
        ByteBuffer archive = ByteBuffer.allocate(5 * 512).put(header).put(pax);
        large.writeEntryHeader(header);
        assertThatThrownBy(() -> read(archive.put(1_024, header).array())).hasMessageContaining("without -S");
        assertThatThrownBy(() -> read(gnu(new TarArchiveEntry("a", TarConstants.LF_GNUTYPE_SPARSE), "UTF-8")))
                .hasMessageContaining("without -S");
    }

    private static byte[] gnu(TarArchiveEntry entry, String encoding) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out, encoding)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            tar.putArchiveEntry(entry);
            tar.closeArchiveEntry();
        }
        return out.toByteArray();
    }
}
