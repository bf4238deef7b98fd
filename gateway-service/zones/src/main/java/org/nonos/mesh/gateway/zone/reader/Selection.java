package org.nonos.mesh.gateway.zone.reader;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import org.nonos.mesh.gateway.zone.EntrySink;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneReader;

/**
 * The file or folder that a path means in one version.
 *
 * @param file empty for a folder
 * @param entries 1 for a file; otherwise all that the folder contains
 */
public record Selection(String path, Optional<ZoneEntry> file, int entries, long bytes) {

    static Selection of(ZoneReader reader, String path) throws IOException {
        if (path.isEmpty() && !reader.isSingleFile()) {
            return new Selection(path, Optional.empty(), reader.entryCount(), reader.contentBytes());
        }
        List<ZoneEntry> found = new ArrayList<>();
        if (path.isEmpty()) {
            reader.walk(path, found::add);
        } else {
            found.add(reader.find(path).orElseThrow(Selection::noSuchFile));
        }
        ZoneEntry entry = found.getFirst();
        if (entry.kind() != ZoneEntry.Kind.FOLDER) {
            return new Selection(entry.path(), Optional.of(entry), 1, entry.bytes());
        }
        LongSummaryStatistics sizes = new LongSummaryStatistics();
        reader.walk(path, it -> sizes.accept(it.bytes()));
        return new Selection(path, Optional.empty(), (int) sizes.getCount(), sizes.getSum());
    }

    static ZoneFailure noSuchFile() {
        return new ZoneFailure(
                ZoneFailure.Reason.NO_SUCH_FILE,
                "The zone has no such file or folder; check the path, where capitals matter.");
    }

    /** Leaves out the first {@code from} entries, and {@code offset} bytes of the next. Paths are relative to the selection. */
    public void copy(ZoneReader reader, int from, long offset, EntrySink sink) throws IOException {
        int prefixChars = file.isPresent() || path.isEmpty() ? path.lastIndexOf('/') + 1 : path.length() + 1;
        ZoneReader.Visitor copier = new ZoneReader.Visitor() {
            private int index;
            private long leftBytes = bytes;
            private InputStream content = InputStream.nullInputStream();

            @Override
            public void visit(ZoneEntry entry) throws IOException {
                long skipped = index == from ? offset : 0;
                if (skipped > entry.bytes()) {
                    throw new ZoneFailure(
                            ZoneFailure.Reason.BAD_INPUT, "The offset lies beyond the end of that entry.");
                }
                if (index == from) {
                    content = reader.readJoined(entry, skipped, leftBytes - skipped);
                }
                if (index++ >= from) {
                    sink.add(
                            new ZoneEntry(entry.path().substring(prefixChars), entry.kind(), entry.bytes() - skipped),
                            content);
                }
                leftBytes -= entry.bytes();
            }
        };
        if (file.isPresent()) {
            copier.visit(file.get());
        } else {
            reader.walk(path, copier);
        }
    }

    @Override
    public String toString() {
        return "Selection[" + entries + " entries]";
    }
}
