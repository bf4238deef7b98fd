package org.nonos.mesh.apps.hosting.service.browser;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.hosting.service.site.Site;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneReader;

/** A zone's files for one request; {@code reader} is empty if it has only labels. */
record ZoneSite(ZoneHead head, Optional<ZoneReader> reader) implements Site {

    /** The last pack holds the index, so a renewal changes nothing. */
    @Override
    public String version() {
        return head.packs().getLast().hex();
    }

    @Override
    public Optional<Instant> modified() {
        return Optional.of(Instant.ofEpochMilli(head.signedAtMillis()));
    }

    @Override
    public Optional<Entry> find(String path) throws IOException {
        return reader.isEmpty() ? Optional.empty() : reader.get().find(path).map(ZoneSite::entry);
    }

    @Override
    public InputStream open(Entry file, long offset, long length) throws IOException {
        ZoneReader files = reader.orElseThrow();
        return files.read(files.find(file.path()).orElseThrow(), offset, length);
    }

    @Override
    public Optional<List<Entry>> list(String folder, String after, int maxEntries) throws IOException {
        return Optional.of(
                reader.isEmpty()
                        ? List.of()
                        : reader.get().list(folder, after, maxEntries).stream()
                                .map(ZoneSite::entry)
                                .toList());
    }

    private static Entry entry(ZoneEntry entry) {
        return new Entry(entry.path(), entry.kind() == ZoneEntry.Kind.FOLDER, entry.bytes());
    }
}
