package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.ctl.file.Archive;
import org.nonos.mesh.rollout.follow.ArchiveNames;

/** A folder as one capsule: an {@link Archive}, known by the ending of the capsule's name. It is packed as it is read. */
public final class FolderCapsule extends BlockInputStream {

    public static final String ENDING = ArchiveNames.FOLDER_ENDING;

    /** From this length on, entries get ZIP64 fields that {@link #length} does not count. */
    static final long ZIP64_BYTES = 0xffff_ffffL;

    private static final int ZIP64_ENTRIES = 0xffff;
    private static final int ENTRY_HEADERS_BYTES = 30 + 46;
    private static final int END_BYTES = 22;
    private static final int ZIP64_END_BYTES = 56 + 20;

    private final ScannedFolder folder;
    private final PackedLinks links;
    private final Set<String> ownerOnly;
    private final Iterator<String> names;
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final ReleaseCache cache;
    private final Optional<DeltaOutput> delta;
    private final ZipArchiveOutputStream zip;
    private final byte[] block = new byte[BLOCK_BYTES];
    private InputStream packed = InputStream.nullInputStream();
    private @Nullable InputStream entry;
    private boolean finished;

    /** Packs a folder whose links all become plain copies. */
    public FolderCapsule(ScannedFolder folder) {
        this(folder, PackedLinks.none(), Set.of(), ReleaseCache.none(), false);
    }

    /**
     * @param ownerOnly holds the files that only their owner may read once they are unpacked
     * @param asDelta whether the stream leaves out the files that the cache knows; see {@link DeltaOutput}
     */
    FolderCapsule(ScannedFolder folder, PackedLinks links, Set<String> ownerOnly, ReleaseCache cache, boolean asDelta) {
        this.ownerOnly = ownerOnly;
        this.cache = cache;
        this.delta = Optional.of(new DeltaOutput(written)).filter(_ -> asDelta);
        this.zip = new ZipArchiveOutputStream(delta.isPresent() ? delta.get() : written);
        this.folder = folder;
        this.links = links;
        Stream<String> sorted = Stream.of(
                        folder.folders(),
                        folder.files().keySet(),
                        links.stored().keySet())
                .flatMap(Set::stream)
                .sorted();
        this.names = Stream.concat(links.guard().stream(), sorted).iterator();
    }

    /** Returns the length of the capsule with these folders, files and links. It is exact below {@link #ZIP64_BYTES}. */
    static <F> long length(Set<String> folders, Map<String, F> files, ToLongFunction<F> bytes, PackedLinks links) {
        List<String> names = new ArrayList<>(links.guard());
        folders.forEach(name -> names.add(name + "/"));
        names.addAll(files.keySet());
        names.addAll(links.stored().keySet());
        return names.stream()
                        .mapToLong(name -> ENTRY_HEADERS_BYTES + 2L * name.getBytes(UTF_8).length)
                        .sum()
                + files.values().stream().mapToLong(bytes).sum()
                + links.stored().values().stream()
                        .mapToLong(target -> target.getBytes(UTF_8).length)
                        .sum()
                + links.markerBytes()
                + END_BYTES
                + (names.size() >= ZIP64_ENTRIES ? ZIP64_END_BYTES : 0);
    }

    @Override
    int readBlock(byte[] bytes, int offset, int length) throws IOException {
        if (packed.available() == 0) {
            while (!finished && written.size() < BLOCK_BYTES) {
                packNext();
            }
            packed = new ByteArrayInputStream(written.toByteArray());
            written.reset();
        }
        return packed.read(bytes, offset, length);
    }

    private void packNext() throws IOException {
        if (entry != null) {
            int got = entry.read(block);
            if (got < 0) {
                entry.close();
                entry = null;
                zip.closeArchiveEntry();
            } else {
                zip.write(block, 0, got);
            }
        } else if (names.hasNext()) {
            begin(names.next());
        } else {
            zip.close();
            finished = true;
        }
    }

    private void begin(String name) throws IOException {
        String stored = links.stored().get(name);
        if (stored != null) {
            zip.putArchiveEntry(Archive.link(name, stored.getBytes(UTF_8)));
            entry = new ByteArrayInputStream(stored.getBytes(UTF_8));
            return;
        }
        ScannedFile file = folder.files().get(name);
        ZipArchiveEntry header = file == null
                ? Archive.entry(name.endsWith("/") ? name : name + "/", 0, true)
                : Archive.entry(name, file.version().bytes(), (file.version().mode() & 0111) != 0);
        if (ownerOnly.contains(name)) {
            header.setUnixMode((header.getUnixMode() & ~0077) | ZipMember.OWNER_ONLY_MARK);
        }
        header.setCrc(file == null ? 0 : file.crc());
        if (links.guard().contains(name) && zip.getBytesWritten() == 0) {
            // The writer would give equal entries one position, so the first gets the text flag, which folders ignore.
            header.setInternalAttributes(1);
        }
        links.targetAt(name).ifPresent(target -> Archive.mark(header, target));
        Optional<ReleaseCache.Place> place = delta.flatMap(_ -> cache.placeOf(name));
        if (file != null && place.isPresent()) {
            file.version().requireUnchanged();
            header.setCompressedSize(file.version().bytes());
            zip.addRawArchiveEntry(header, standInFor(name, file, place.get()));
            return;
        }
        zip.putArchiveEntry(header);
        if (file != null) {
            cache.packed(name, new ReleaseCache.Place(zip.getBytesWritten(), file.crc()));
            if (delta.isPresent()) {
                delta.get().send(file.version().bytes());
            }
        }
        entry = file == null ? InputStream.nullInputStream() : file.open();
    }

    /** Returns a stream that is as long as the file. Its first read comes after the file's header has been written, and begins the copy. */
    private InputStream standInFor(String name, ScannedFile file, ReleaseCache.Place place) {
        return new BlockInputStream() {
            private long left = -1;

            @Override
            int readBlock(byte[] bytes, int offset, int length) throws IOException {
                if (left < 0) {
                    left = file.version().bytes();
                    cache.packed(name, new ReleaseCache.Place(zip.getBytesWritten(), file.crc()));
                    delta.orElseThrow().copy(place.offset(), left);
                }
                int count = (int) Math.min(length, left);
                left -= count;
                return count == 0 ? -1 : count;
            }
        };
    }

    /** Returns how many bytes of the capsule have been packed, including those that a delta leaves out. */
    long packedBytes() {
        return zip.getBytesWritten();
    }

    @Override
    public void close() throws IOException {
        if (entry != null) {
            entry.close();
        }
    }
}
