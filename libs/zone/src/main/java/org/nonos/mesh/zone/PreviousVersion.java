package org.nonos.mesh.zone;

import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** What an update can reuse. It is learnt from the previous version itself, so the owner keeps no other state. */
final class PreviousVersion {

    final FileIndex index;
    final String folderName;
    private final RandomGenerator random;
    private final Map<Bytes32, Extent> pages = new HashMap<>();
    private final BitSet kept = new BitSet();

    /** Holds the numbers of the entries whose paths the update has no file for. */
    private final BitSet gone = new BitSet();

    private final EntryCursor marking;
    private final EntryCursor merging;
    private String lastKept = "";
    private long keptBytes;
    private @Nullable PieceIndex pieces;

    PreviousVersion(ZoneReader reader, RandomGenerator random) throws IOException {
        this.index = reader.index;
        this.folderName = reader.folderName();
        this.random = random;
        this.marking = new EntryCursor(index);
        this.merging = new EntryCursor(index);
        for (Extent page : index.pageLocations().toList()) {
            pages.put(Hashes.sha256(index.packs.read(page)), page);
        }
    }

    void keep(String first, String last) throws IOException {
        if (ZonePaths.compare(lastKept, first) >= 0 || ZonePaths.compare(first, last) > 0) {
            throw new IllegalArgumentException("ranges must be kept in PATH_ORDER, and must not overlap");
        }
        lastKept = last;
        while (marking.isBefore(first)) {
            marking.take();
        }
        while (marking.isBefore(last) || marking.isAt(last)) {
            kept.set(marking.number());
            keptBytes += marking.take().entry().bytes();
        }
    }

    /** The first call reads all content that is not kept. */
    PieceIndex pieces() throws IOException {
        if (pieces == null) {
            pieces = new PieceIndex(index, kept, keptBytes, random);
        }
        return pieces;
    }

    /** The next entry that is kept, unless it comes after the limit. */
    Optional<EntryCursor.Stored> nextKept(Optional<String> limit) throws IOException {
        while (limit.isEmpty() ? merging.hasEntry() : merging.isBefore(limit.get())) {
            boolean wanted = kept.get(merging.number());
            gone.set(merging.number(), !wanted);
            EntryCursor.Stored stored = merging.take();
            if (wanted) {
                return Optional.of(stored);
            }
        }
        return Optional.empty();
    }

    /** The entry that this one replaces, once {@link #nextKept} has given all before it. */
    Optional<EntryCursor.Stored> replace(ZoneEntry entry) throws IOException {
        if (!merging.isAt(entry.path())) {
            return Optional.empty();
        }
        gone.set(merging.number(), entry.kind() == ZoneEntry.Kind.FOLDER);
        return Optional.of(merging.take());
    }

    /** Returns whether the finished update removes a file. A file whose whole content lives on under another path was only moved. */
    boolean losesFile(PackCoverage update) throws IOException {
        for (EntryCursor each = new EntryCursor(index); each.number() < gone.length(); ) {
            boolean missing = gone.get(each.number());
            EntryCursor.Stored old = each.take();
            if (missing && old.entry().kind() != ZoneEntry.Kind.FOLDER && !livesOn(old, update)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the numbers of the packs with content that the finished update no longer has. */
    Set<Integer> packsWithReplacedBytes(PackCoverage update) throws IOException {
        Set<Integer> numbers = new HashSet<>();
        for (long at = 0; at < contentBytes(); ) {
            Extent extent = index.extentAt(at, contentBytes() - at);
            if (!update.covers(extent)) {
                numbers.add(extent.pack());
            }
            at += extent.length();
        }
        return numbers;
    }

    long contentBytes() {
        return IndexRoot.end(index.root.entryPages());
    }

    private boolean livesOn(EntryCursor.Stored file, PackCoverage update) throws IOException {
        long bytes = file.entry().bytes();
        for (long done = 0; done < bytes; ) {
            Extent extent = index.extentAt(file.start() + done, bytes - done);
            if (!update.covers(extent)) {
                return false;
            }
            done += extent.length();
        }
        // An empty file may have had content in an earlier version.
        return bytes > 0;
    }

    Optional<Extent> findPage(byte[] page) {
        return Optional.ofNullable(pages.get(Hashes.sha256(page)));
    }
}
