package org.nonos.mesh.zone;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Lists and reads the files of one version, fetching only the chunks that it needs. It blocks as its {@link PackSource} does,
 * and neither it nor its streams are thread-safe.
 *
 * <p>The index is untrusted and is checked as it is read, so any method that reads may throw a {@link ZoneException}.
 */
public final class ZoneReader {

    /** May read files during the walk. */
    @FunctionalInterface
    public interface Visitor {
        void visit(ZoneEntry entry) throws IOException;
    }

    final FileIndex index;

    /** Reads the root of the index. */
    public ZoneReader(Snapshot snapshot, PackSource source) throws IOException {
        this.index = new FileIndex(snapshot, source);
    }

    private ZoneReader(FileIndex index) {
        this.index = index;
    }

    /** A reader for another thread, which shares this one's index and caches only 256 KiB of content. This method is thread-safe. */
    public ZoneReader fork(PackSource source) {
        return new ZoneReader(new FileIndex(index, source));
    }

    /** Whether one file was shared, as opposed to a folder, which may also contain just one. */
    public boolean isSingleFile() {
        return index.root.singleFile();
    }

    /** Returns the name of the shared folder, or the empty text if none was recorded. It is as untrusted as any file's name. */
    public String folderName() throws IOException {
        return FolderName.load(index.snapshot, index.packs);
    }

    /** The number of files and folders. No walk yields more. */
    public int entryCount() {
        return index.root.entryCount();
    }

    /** The size of all files together. It can far exceed that of the packs, so compare it with the free disk space. */
    public long contentBytes() {
        return IndexRoot.end(index.root.entryPages());
    }

    public Optional<ZoneEntry> find(String path) throws IOException {
        return ZonePaths.isValid(path) ? index.find(path).map(IndexPage.Row::value) : Optional.empty();
    }

    /**
     * Visits everything below a folder in {@link ZoneEntry#PATH_ORDER}: no path twice, and each after its parent.
     *
     * @param folder empty for the whole zone
     */
    public void walk(String folder, Visitor visitor) throws IOException {
        String prefix = folder.isEmpty() ? "" : folder + "/";
        for (int page = Math.max(0, index.pageOf(prefix));
                page < index.root.entryPages().size();
                page++) {
            for (IndexPage.Row<ZoneEntry> row : index.entries(page)) {
                if (row.value().path().startsWith(prefix)) {
                    visitor.visit(row.value());
                } else if (ZonePaths.compare(row.value().path(), prefix) > 0) {
                    return;
                }
            }
        }
    }

    /**
     * A folder's own entries in order. What its subfolders contain is not fetched.
     *
     * @param after the name that precedes the first; empty to begin at the start
     */
    public List<ZoneEntry> list(String folder, String after, int maxEntries) throws IOException {
        String prefix = folder.isEmpty() ? "" : folder + "/";
        List<ZoneEntry> found = new ArrayList<>();
        while (found.size() < maxEntries) {
            // The character that follows the slash in path order, and so all that a folder contains.
            Optional<ZoneEntry> next = index.ceiling(
                    (found.isEmpty() ? prefix + after : found.getLast().path()) + (char) 1);
            if (next.isEmpty() || !next.get().path().startsWith(prefix)) {
                break;
            }
            found.add(next.get());
        }
        return found;
    }

    /** Of an entry of this version. */
    public FileAttributes attributes(ZoneEntry entry) throws IOException {
        return attributeRow(entry).attributes();
    }

    /** A random number that a file of this path has in another version of the zone only if its content is the same; 0 if unknown. */
    public long contentTag(ZoneEntry entry) throws IOException {
        return attributeRow(entry).contentTag();
    }

    private AttributeRow attributeRow(ZoneEntry entry) throws IOException {
        position(entry, 0, 0);
        return index.attributesOf(entry.path());
    }

    /** Streams a range that lies within a file of this version. */
    public InputStream read(ZoneEntry file, long offset, long length) throws IOException {
        return new ContentStream(index, position(file, offset, length), length);
    }

    /** Like {@link #read}, but continues into the files that follow in path order, and so prefetches across them. */
    public InputStream readJoined(ZoneEntry first, long offset, long length) throws IOException {
        long start = position(first, offset, 0);
        Objects.checkFromIndexSize(start, length, contentBytes());
        return new ContentStream(index, start, length);
    }

    /**
     * Joins some of the files below a folder, and prefetches across them.
     *
     * @param numbers of the entries, counted from 0 as {@link #walk} visits them
     */
    public InputStream readSelected(String folder, BitSet numbers) throws IOException {
        List<ContentStream.Range> ranges = new ArrayList<>();
        AtomicInteger number = new AtomicInteger();
        walk(folder, entry -> {
            if (numbers.get(number.getAndIncrement())) {
                long start = position(entry, 0, 0);
                boolean continues = !ranges.isEmpty()
                        && ranges.getLast().start() + ranges.getLast().length() == start;
                long before = continues ? ranges.removeLast().length() : 0;
                ranges.add(new ContentStream.Range(start - before, before + entry.bytes()));
            }
        });
        return new ContentStream(index, ranges);
    }

    /** The chunks of content that {@link #read} needs for this range, by capsule id, so that a transfer can fetch ahead. */
    public Map<Bytes32, BitSet> chunksOf(ZoneEntry file, long offset, long length) throws IOException {
        Map<Bytes32, BitSet> chunks = new LinkedHashMap<>();
        long start = position(file, offset, length);
        for (long done = 0; done < length; ) {
            Extent extent = index.extentAt(start + done, length - done);
            chunks.computeIfAbsent(index.packs.packOf(extent).capsuleId(), id -> new BitSet())
                    .set(extent.offset() / Pack.CHUNK_BYTES, Math.ceilDiv(extent.end(), Pack.CHUNK_BYTES));
            done += extent.length();
        }
        return chunks;
    }

    private long position(ZoneEntry file, long offset, long length) throws IOException {
        Objects.checkFromIndexSize(offset, length, file.bytes());
        IndexPage.Row<ZoneEntry> row = index.find(file.path())
                .filter(it -> it.value().equals(file))
                .orElseThrow(() -> new IllegalArgumentException("the entry is not in this version"));
        return row.start() + offset;
    }
}
