package org.nonos.mesh.zone;

import java.util.List;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * A run of {@code length} bytes in a pack. They are stored as they are at {@code offset}, or lie {@code skip} bytes into the
 * deflated block that begins there.
 *
 * @param deflatedBytes the block's stored size; 0 without compression, and then the next two are 0 too
 * @param inflatedBytes the block's original size
 */
record Extent(int pack, int offset, int length, int deflatedBytes, int inflatedBytes, int skip) {

    /** The limit for blocks of content and for index pages. */
    static final int MAX_BLOCK_BYTES = 65_536;

    static Extent plain(int pack, int offset, int length) {
        return new Extent(pack, offset, length, 0, 0, 0);
    }

    static Extent read(ByteReader in, int maxInflatedBytes) {
        int pack = in.u8();
        long offset = in.u32();
        long length = in.u32();
        long deflated = in.u32();
        long inflated = deflated == 0 ? 0 : in.u32();
        long skip = deflated == 0 ? 0 : in.u32();
        if (length == 0 || offset + (deflated == 0 ? length : deflated) > Pack.MAX_DATA_BYTES) {
            in.fail("bad-extent", "an extent is empty or lies outside any pack");
        }
        if (deflated > 0 && (inflated > maxInflatedBytes || deflated >= inflated || skip + length > inflated)) {
            in.fail("bad-extent", "a block is too large, or an extent lies outside its block");
        }
        return new Extent(pack, (int) offset, (int) length, (int) deflated, (int) inflated, (int) skip);
    }

    /** For an extent that will be read into memory at once. */
    static Extent readBlock(ByteReader in, int maxBytes) {
        Extent extent = read(in, maxBytes);
        if (extent.length > maxBytes) {
            in.fail("bad-extent", "a part of the index has more than " + maxBytes + " bytes");
        }
        return extent;
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter(21).u8(pack).u32(offset).u32(length).u32(deflatedBytes);
        return (isDeflated() ? out.u32(inflatedBytes).u32(skip) : out).toArray();
    }

    boolean isDeflated() {
        return deflatedBytes > 0;
    }

    /** The offset in the pack after the last byte that has to be read. */
    int end() {
        return offset + (isDeflated() ? deflatedBytes : length);
    }

    Extent slice(int from, int count) {
        return isDeflated()
                ? new Extent(pack, offset, count, deflatedBytes, inflatedBytes, skip + from)
                : plain(pack, offset + from, count);
    }

    /** Appends this extent, or lengthens the last one if this continues it. */
    void appendTo(List<Extent> extents) {
        Extent last = extents.isEmpty() ? null : extents.getLast();
        if (last != null && last.slice(last.length, length).equals(this)) {
            extents.set(extents.size() - 1, last.slice(0, last.length + length));
        } else {
            extents.add(this);
        }
    }
}
