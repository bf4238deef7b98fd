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
     * @param retainedBytes stored bytes of earlier versions that this one does not use, but that its readers can decrypt
     */
    public record Result(Snapshot snapshot, long addedBytes, long retainedBytes) {}

    private final Optional<PreviousVersion> previous;
    private final PackWriter packs;
    private final ContentWriter content;
    private final PageWriter entries;
    private @Nullable ZoneEntry last;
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

    /** Neither compresses nor reuses: sizes do not depend on what the files contain, and nothing deleted stays readable. */
    public static ZoneWriter fresh(PackSink sink, RandomGenerator random) {
        return new ZoneWriter(Optional.empty(), sink, random, false, Pack.MAX_DATA_BYTES);
    }

    /** Stores only what the previous version lacks. Reads all of that version before it returns. */
    public static ZoneWriter update(ZoneReader previous, PackSink sink, RandomGenerator random) throws IOException {
        return new ZoneWriter(
                Optional.of(new PreviousVersion(previous, random)), sink, random, true, Pack.MAX_DATA_BYTES);
    }

    /**
     * Adds the next entry in {@link ZoneEntry#PATH_ORDER}. Every folder needs an entry, and an update needs all entries again.
     *
     * @param in read to its end and not closed; empty for a folder
     * @throws ZoneException {@code size-changed} if the stream does not have the entry's size; {@code too-large}
     */
    public void add(ZoneEntry entry, InputStream in) throws IOException {
        if (!ZonePaths.mayFollow(last, entry.path())) {
            throw new IllegalArgumentException("entries must be added in PATH_ORDER, once, and after their folder");
        }
        beginStep();
        if (entryCount == IndexRoot.MAX_ROWS || entry.bytes() > IndexRoot.MAX_CONTENT_BYTES - contentBytes) {
            throw ZoneException.tooLarge(IndexRoot.MAX_ROWS + " files and folders, and 64 GiB");
        }
        long read = previous.isPresent()
                ? previous.get().write(in, entry.bytes(), content)
                : content.write(in, entry.bytes());
        if (read != entry.bytes() || in.read() >= 0) {
            throw new ZoneException(
                    ZoneRefusal.SIZE_CHANGED.code(),
                    "the file changed while it was read; try again when no program writes to it");
        }
        entries.add(IndexPage.encode(entry), entry.path(), entry.bytes());
        last = entry;
        entryCount++;
        contentBytes += entry.bytes();
        usable = true;
    }

    /** Completes a version that is a folder with the added entries. */
    public Result finish() throws IOException {
        return complete(false);
    }

    /** Completes a version that is the one file that was added. */
    public Result finishSingleFile() throws IOException {
        if (last == null || entryCount > 1 || last.kind() == ZoneEntry.Kind.FOLDER) {
            throw new IllegalStateException("exactly one file must have been added");
        }
        return complete(true);
    }

    private Result complete(boolean singleFile) throws IOException {
        beginStep();
        List<Extent> extents = content.finish();
        return new SnapshotBuilder(packs, previous, entries.finish(), extents).build(singleFile);
    }

    /** A step that fails leaves content without its entry, which would shift every later file. */
    private void beginStep() {
        if (!usable) {
            throw new IllegalStateException("the writer has finished or failed");
        }
        usable = false;
    }
}
