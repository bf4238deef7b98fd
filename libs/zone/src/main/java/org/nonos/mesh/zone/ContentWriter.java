package org.nonos.mesh.zone;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** Builds the extents of a version from reused extents and from new bytes, which it joins into blocks. */
final class ContentWriter {

    /** Stands for the open block, whose place is known only when it is written. */
    private static final int OPEN_BLOCK = -1;

    private final PackWriter packs;
    private final byte[] block = new byte[Extent.MAX_BLOCK_BYTES];
    private final List<Extent> extents = new ArrayList<>();
    private final List<Extent> pending = new ArrayList<>();
    private int filled;

    ContentWriter(PackWriter packs) {
        this.packs = packs;
    }

    /** Stores up to {@code length} bytes, and returns how many the stream had. */
    long write(InputStream in, long length) throws IOException {
        long total = 0;
        while (total < length) {
            int count = in.readNBytes(block, filled, (int) Math.min(length - total, block.length - filled));
            if (count == 0) {
                break;
            }
            add(Extent.plain(OPEN_BLOCK, filled, count));
            total += count;
            filled += count;
            if (filled == block.length) {
                flush();
            }
        }
        return total;
    }

    /** Refers to a range of another version's content. */
    void reuse(FileIndex index, long start, long length) throws IOException {
        for (long done = 0; done < length; ) {
            Extent extent = index.extentAt(start + done, length - done);
            add(extent);
            done += extent.length();
        }
    }

    void add(Extent extent) throws ZoneException {
        extent.appendTo(pending);
        if (extents.size() + pending.size() > IndexRoot.MAX_ROWS) {
            throw new ZoneException(
                    ZoneRefusal.TOO_FRAGMENTED.code(),
                    "the update has too many separate changes; share it again with --fresh");
        }
    }

    List<Extent> finish() throws IOException {
        flush();
        return extents;
    }

    private void flush() throws IOException {
        if (filled > 0) {
            Extent written = packs.write(block, filled);
            pending.replaceAll(it -> it.pack() == OPEN_BLOCK ? written.slice(it.offset(), it.length()) : it);
            filled = 0;
        }
        pending.forEach(extent -> extent.appendTo(extents));
        pending.clear();
    }
}
