package org.nonos.mesh.zone;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.BitSet;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/** The content of the previous version's files that an update may replace, searchable by piece. */
final class PieceIndex {

    private static final int MIN_AVERAGE_PIECE_BYTES = 8_192;

    private final FileIndex index;
    private final Chunker chunker;
    private final PieceTable pieces;

    /** Finds the content tag of a previous file by the hash of its pieces. */
    private final PieceTable tags;

    private final long indexedBytes;
    private long expectedPosition;
    private boolean inPlace;
    private long matchingTag;

    /** @param kept the numbers of the entries that are not read */
    PieceIndex(FileIndex index, BitSet kept, long keptBytes, RandomGenerator random) throws IOException {
        this.index = index;
        this.indexedBytes = IndexRoot.end(index.root.entryPages()) - keptBytes;
        // More content gets larger pieces, which leaves half of the table for the last piece of each file.
        this.chunker = new Chunker((int) Math.max(MIN_AVERAGE_PIECE_BYTES, indexedBytes / (PieceTable.MAX_PIECES / 2)));
        this.pieces = new PieceTable(
                indexedBytes / chunker.minBytes() + index.root.entryCount() - kept.cardinality(), random);
        this.tags = new PieceTable(index.root.entryCount() - kept.cardinality(), random);
        for (EntryCursor each = new EntryCursor(index); indexedBytes > 0 && each.hasEntry(); ) {
            boolean skipped = kept.get(each.number());
            EntryCursor.Stored file = each.take();
            if (!skipped) {
                pieces.skipTo(file.start());
                chunker.split(
                        new ContentStream(index, file.start(), file.entry().bytes()),
                        file.entry().bytes(),
                        pieces::add);
                byte[] hash = pieces.endFile();
                if (file.entry().bytes() > 0) {
                    tags.put(hash, 0, hash.length, file.attributes().contentTag());
                }
            }
        }
    }

    /**
     * Like {@link ContentWriter#write}, but refers to the pieces that are already stored.
     *
     * @param earlierStart where the previous version has the file of this path, if it does
     */
    long write(InputStream in, long length, long earlierStart, ContentWriter content) throws IOException {
        inPlace = indexedBytes > 0;
        if (indexedBytes == 0) {
            return content.write(in, length);
        }
        expectedPosition = earlierStart;
        pieces.expect(earlierStart);
        long read = chunker.split(in, length, (buffer, offset, count) -> {
            OptionalLong found = pieces.find(buffer, offset, count);
            inPlace &= found.isPresent() && found.getAsLong() == expectedPosition;
            expectedPosition += count;
            if (found.isEmpty()) {
                content.write(new ByteArrayInputStream(buffer, offset, count), count);
            } else {
                content.reuse(index, found.getAsLong(), count);
            }
        });
        byte[] hash = pieces.endFile();
        matchingTag = tags.find(hash, 0, hash.length).orElse(0);
        return read;
    }

    /** Whether the last {@link #write} found all of its bytes in a row from its {@code earlierStart}. */
    boolean wasInPlace() {
        return inPlace;
    }

    /** Returns the tag of a previous file, under any path, that has the content of the last {@link #write}, or 0 if there is none. */
    long matchingTag() {
        return matchingTag;
    }
}
