package org.nonos.mesh.zone;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Streams the files of one version into packs. It blocks as its streams and its {@link PackSink} do, and is not thread-safe.
 * After an {@code IOException} it cannot be used again, and the caller discards the packs that it wrote.
 */
public final class ZoneWriter {

    /**
     * @param snapshot the previous one if nothing changed
     * @param addedBytes the size of the new packs
     * @param retainedBytes stored bytes of earlier versions that this one does not use, but that its readers can decrypt; they
     *     hold earlier lists of files, and there are none after an update that removes a file
     */
    public record Result(Snapshot snapshot, long addedBytes, long retainedBytes) {}

    private final Optional<PreviousVersion> previous;
    private final PackWriter packs;
    private final ContentWriter content;
    private final PageWriter entries;
    private final RandomGenerator random;
    private @Nullable ZoneEntry last;
    private String folderName;
    private int unchangedCount;
    private int entryCount;
    private long contentBytes;
    private boolean usable = true;

    ZoneWriter(
            Optional<PreviousVersion> previous,
            PackSink sink,
            RandomGenerator random,
            boolean compress,
            int maxPackBytes) {
        this.previous = previous;
        this.random = random;
        this.folderName = previous.map(it -> it.folderName).orElse("");
        this.packs = new PackWriter(
                sink,
                random,
                compress,
                maxPackBytes,
                previous.map(it -> it.index.allPacks()).orElse(List.of()));
        this.content = new ContentWriter(packs);
        this.entries = new PageWriter(packs, page -> previous.flatMap(it -> it.findPage(page)));
    }

    /** Compresses, and reuses nothing: for a first version, or when the previous packs are lost. */
    public static ZoneWriter create(PackSink sink, RandomGenerator random) {
        return new ZoneWriter(Optional.empty(), sink, random, true, Pack.MAX_DATA_BYTES);
    }

    /** Neither compresses nor reuses: sizes do not depend on what the files contain, and no earlier version stays readable. */
    public static ZoneWriter fresh(PackSink sink, RandomGenerator random) {
        return new ZoneWriter(Optional.empty(), sink, random, false, Pack.MAX_DATA_BYTES);
    }

    /** Stores only what the previous version lacks. Reads all of that version before it returns. */
    public static ZoneWriter update(ZoneReader previous, PackSink sink, RandomGenerator random) throws IOException {
        ZoneWriter writer = amend(previous, sink, random);
        writer.previous.orElseThrow().pieces();
        return writer;
    }

    /** Like {@link #update}, but reads no file that it is told to {@link #keep}, and so does not notice a copy of one. */
    public static ZoneWriter amend(ZoneReader previous, PackSink sink, RandomGenerator random) throws IOException {
        return new ZoneWriter(
                Optional.of(new PreviousVersion(previous, random)), sink, random, true, Pack.MAX_DATA_BYTES);
    }

    /** Divides the content into small packs, so that a later edit rewrites little. Call it before the first {@link #add}. */
    public void expect(long addedBytes) {
        packs.sizePacksFor(
                addedBytes + previous.map(PreviousVersion::contentBytes).orElse(0L));
    }

    /**
     * Carries over the previous version's entries from one path to another, inclusive, if there are any. All ranges come before the
     * first {@link #add}, in {@link ZoneEntry#PATH_ORDER}. An added entry replaces a kept one of its path.
     */
    public void keep(String firstPath, String lastPath) throws IOException {
        if (entryCount > 0) {
            throw new IllegalArgumentException("ranges must be kept before entries are added");
        }
        beginStep();
        if (previous.isPresent()) {
            previous.get().keep(firstPath, lastPath);
        }
        usable = true;
    }

    /**
     * Adds the next entry in {@link ZoneEntry#PATH_ORDER}. Every folder needs an entry, and an update needs all entries again
     * that it does not {@link #keep}.
     *
     * @param in read to its end and not closed; empty for a folder
     * @throws ZoneException {@code size-changed} if the stream does not have the entry's size; {@code too-large}
     */
    public void add(ZoneEntry entry, InputStream in) throws IOException {
        write(entry, AttributeRow.NONE, in);
    }

    /** Like {@link #add(ZoneEntry, InputStream)}; a file also gets a {@link ZoneReader#contentTag}. */
    public void add(ZoneEntry entry, FileAttributes attributes, InputStream in) throws IOException {
        write(
                entry,
                new AttributeRow(attributes, entry.kind() == ZoneEntry.Kind.FOLDER ? 0 : random.nextLong() | 1),
                in);
    }

    private void write(ZoneEntry entry, AttributeRow drawn, InputStream in) throws IOException {
        carryOver(Optional.of(entry.path()));
        requireOrder(entry);
        beginStep();
        requireRoom(entry);
        Optional<EntryCursor.Stored> same = writeContent(entry, in);
        // A renamed file keeps its tag, so that a follower can move its copy instead of downloading it.
        long movedTag = previous.isPresent() && entry.bytes() > 0
                ? previous.get().pieces().matchingTag()
                : 0;
        long tag = same.map(it -> it.attributes().contentTag()).orElse(movedTag);
        AttributeRow row = tag != 0 && drawn.contentTag() != 0 ? new AttributeRow(drawn.attributes(), tag) : drawn;
        if (same.filter(it -> it.entry().equals(entry) && it.attributes().equals(row))
                .isPresent()) {
            unchangedCount++;
        }
        list(entry, row);
        usable = true;
    }

    /** Returns the previous entry of that path if it has the same content. */
    private Optional<EntryCursor.Stored> writeContent(ZoneEntry entry, InputStream in) throws IOException {
        Optional<EntryCursor.Stored> old = previous.isPresent() ? previous.get().replace(entry) : Optional.empty();
        PieceIndex pieces =
                previous.isPresent() && entry.bytes() > 0 ? previous.get().pieces() : null;
        long read = pieces == null
                ? content.write(in, entry.bytes())
                : pieces.write(
                        in, entry.bytes(), old.map(EntryCursor.Stored::start).orElse(-1L), content);
        if (read != entry.bytes() || in.read() >= 0) {
            throw new ZoneException(
                    ZoneRefusal.SIZE_CHANGED.code(),
                    "the file changed while it was read; try again when no program writes to it");
        }
        return old.filter(it -> it.entry().bytes() == read && (pieces == null || pieces.wasInPlace()));
    }

    /** Lists the kept entries before the limit, or all that are left. */
    private void carryOver(Optional<String> limit) throws IOException {
        beginStep();
        while (previous.isPresent()
                && previous.get().nextKept(limit).orElse(null)
                        instanceof EntryCursor.Stored(ZoneEntry entry, long start, AttributeRow row)) {
            requireOrder(entry);
            requireRoom(entry);
            content.reuse(previous.get().index, start, entry.bytes());
            list(entry, row);
            unchangedCount++;
        }
        usable = true;
    }

    private void requireOrder(ZoneEntry entry) {
        if (!ZonePaths.mayFollow(last, entry.path())) {
            throw new IllegalArgumentException("entries must be added in PATH_ORDER, once, and after their folder");
        }
    }

    private void requireRoom(ZoneEntry entry) throws ZoneException {
        if (entryCount == IndexRoot.MAX_ROWS || entry.bytes() > IndexRoot.MAX_CONTENT_BYTES - contentBytes) {
            throw ZoneException.tooLarge(IndexRoot.MAX_ROWS + " files and folders, and 64 GiB");
        }
    }

    private void list(ZoneEntry entry, AttributeRow row) throws IOException {
        entries.add(IndexPage.encode(entry), entry.path(), entry.bytes(), row);
        last = entry;
        entryCount++;
        contentBytes += entry.bytes();
    }

    /**
     * Records the shared folder's name for its readers. Without this call, an update keeps the previous name.
     *
     * @param name slashes and backslashes become underscores; if it is then no valid path of up to 1,024 bytes, the folder has no name
     */
    public void nameFolder(String name) {
        folderName = FolderName.storable(name);
    }

    /** Whether the kept and added entries are exactly one file. Ask only after the last {@link #add}. */
    public boolean hasSingleFile() throws IOException {
        carryOver(Optional.empty());
        return last != null && entryCount == 1 && last.kind() != ZoneEntry.Kind.FOLDER;
    }

    /** Completes a version that is a folder with the added entries. */
    public Result finish() throws IOException {
        return complete(false);
    }

    /** Completes a version that is the one file that was added. */
    public Result finishSingleFile() throws IOException {
        if (!hasSingleFile()) {
            throw new IllegalStateException("exactly one file must have been added");
        }
        return complete(true);
    }

    private Result complete(boolean singleFile) throws IOException {
        carryOver(Optional.empty());
        beginStep();
        List<Extent> extents = content.finish();
        SnapshotBuilder builder =
                new SnapshotBuilder(packs, previous, entries.finish(), entries.attributeTable(), extents);
        String name = singleFile ? "" : folderName;
        Optional<FileIndex> same = previous.filter(it -> it.folderName.equals(name))
                .map(it -> it.index)
                .filter(it -> unchangedCount == entryCount
                        && it.root.entryCount() == entryCount
                        && it.root.singleFile() == singleFile);
        return same.isPresent() ? builder.unchanged(same.get()) : builder.build(singleFile, name);
    }

    /** A step that fails leaves content without its entry, which would shift every later file. */
    private void beginStep() {
        if (!usable) {
            throw new IllegalStateException("the writer has finished or failed");
        }
        usable = false;
    }
}
