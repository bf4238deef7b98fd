package org.nonos.mesh.zone;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** What an update can reuse. It is learnt by reading the previous version once, so the owner keeps no other state. */
final class PreviousVersion {

    private static final int MIN_AVERAGE_PIECE_BYTES = 8_192;

    final FileIndex index;
    private final Chunker chunker;
    private final PieceTable pieces;
    private final Map<Bytes32, Extent> pages = new HashMap<>();
    private long position;
    private boolean contentChanged;

    PreviousVersion(ZoneReader reader, RandomGenerator random) throws IOException {
        this.index = reader.index;
        // Larger zones get larger pieces, which leaves half of the table for the last piece of each file.
        int averageBytes = (int) Math.max(MIN_AVERAGE_PIECE_BYTES, reader.contentBytes() / (PieceTable.MAX_PIECES / 2));
        this.chunker = new Chunker(averageBytes);
        this.pieces = new PieceTable(reader.entryCount() + reader.contentBytes() / chunker.minBytes(), random);
        InputStream content = new ContentStream(index, 0, reader.contentBytes());
        reader.walk("", entry -> chunker.split(content, entry.bytes(), pieces::add));
        for (IndexPage page : index.root.pages().toList()) {
            pages.put(Hashes.sha256(index.packs.read(page.location())), page.location());
        }
    }

    /** Like {@link ContentWriter#write}, but refers to the pieces that are already stored. */
    long write(InputStream in, long length, ContentWriter content) throws IOException {
        return chunker.split(in, length, (buffer, offset, count) -> {
            OptionalLong found = pieces.find(buffer, offset, count);
            contentChanged |= found.orElse(-1) != position;
            position += count;
            if (found.isEmpty()) {
                content.write(new ByteArrayInputStream(buffer, offset, count), count);
                return;
            }
            for (int done = 0; done < count; ) {
                Extent extent = index.extentAt(found.getAsLong() + done, count - done);
                content.add(extent);
                done += extent.length();
            }
        });
    }

    Optional<Extent> findPage(byte[] page) {
        return Optional.ofNullable(pages.get(Hashes.sha256(page)));
    }

    /** Whether these entries, with the content written so far, are the previous version again. */
    boolean isUnchanged(boolean singleFile, List<IndexPage> entryPages) {
        return !contentChanged && singleFile == index.root.singleFile() && entryPages.equals(index.root.entryPages());
    }
}
