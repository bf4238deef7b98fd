package org.nonos.mesh.apps.sharing.zone.reader;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.EntrySink;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.zone.FileAttributes;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneReader;

/**
 * The file or folder that a path means in one version.
 *
 * @param file empty for a folder
 * @param entries 1 for a file; otherwise all that the folder contains
 * @param folderName is the owner's name for the whole shared folder, and is empty for any part of it
 */
public record Selection(String path, Optional<ZoneEntry> file, int entries, long bytes, String folderName) {

    public Selection(String path, Optional<ZoneEntry> file, int entries, long bytes) {
        this(path, file, entries, bytes, "");
    }

    static Selection of(ZoneReader reader, String path) throws IOException {
        if (path.isEmpty() && !reader.isSingleFile()) {
            return new Selection(
                    path, Optional.empty(), reader.entryCount(), reader.contentBytes(), reader.folderName());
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
                "The zone has no such file or folder; check the path, which is case-sensitive.");
    }

    /** Takes an entry whose path is relative to the selection. */
    @FunctionalInterface
    public interface Lister {
        void visit(ZoneEntry entry, FileAttributes attributes, long contentTag) throws IOException;
    }

    /** Fetches no content. */
    public void list(ZoneReader reader, Lister lister) throws IOException {
        walk(reader, entry -> lister.visit(relative(entry, 0), reader.attributes(entry), reader.contentTag(entry)));
    }

    /** Leaves out the first {@code from} entries, and {@code offset} bytes of the next. Paths are relative to the selection. */
    public void copy(ZoneReader reader, int from, long offset, EntrySink sink) throws IOException {
        copy(reader, Optional.empty(), from, offset, sink);
    }

    /** @param only the numbers of the wanted entries, as {@link #list} counts them; {@code from} counts only those */
    public void copy(ZoneReader reader, Optional<BitSet> only, int from, long offset, EntrySink sink)
            throws IOException {
        walk(reader, new ZoneReader.Visitor() {
            private int number;
            private int index;
            private long passedBytes;
            private InputStream content = InputStream.nullInputStream();

            @Override
            public void visit(ZoneEntry entry) throws IOException {
                if (only.isPresent() && !only.get().get(number++)) {
                    return;
                }
                long skipped = index == from ? offset : 0;
                if (skipped > entry.bytes()) {
                    throw new ZoneFailure(
                            ZoneFailure.Reason.BAD_INPUT, "The offset lies beyond the end of that entry.");
                }
                if (index == 0) {
                    content = only.isPresent() && file.isEmpty()
                            ? reader.readSelected(path, only.get())
                            : reader.readJoined(entry, 0, bytes);
                }
                if (index == from) {
                    content.skipNBytes(passedBytes + skipped);
                }
                if (index++ >= from) {
                    sink.add(relative(entry, skipped), reader.attributes(entry), content);
                }
                passedBytes += entry.bytes();
            }
        });
    }

    private ZoneEntry relative(ZoneEntry entry, long skippedBytes) {
        int prefixChars = file.isPresent() || path.isEmpty() ? path.lastIndexOf('/') + 1 : path.length() + 1;
        return new ZoneEntry(entry.path().substring(prefixChars), entry.kind(), entry.bytes() - skippedBytes);
    }

    private void walk(ZoneReader reader, ZoneReader.Visitor visitor) throws IOException {
        if (file.isPresent()) {
            visitor.visit(file.get());
        } else {
            reader.walk(path, visitor);
        }
    }

    @Override
    public String toString() {
        return "Selection[" + entries + " entries]";
    }
}
