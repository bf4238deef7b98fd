package org.nonos.mesh.gateway.zone.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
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
                .writeTo((entry, content) -> {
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
}
