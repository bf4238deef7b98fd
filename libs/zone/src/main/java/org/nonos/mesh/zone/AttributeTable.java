package org.nonos.mesh.zone;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Where the attributes of each page of entries are. Release 0.2.0 refuses any addition to the index, so the table lies directly
 * before the root, where nothing refers to it. Its marker depends on the pack's key, so no file's content can pass for it.
 */
record AttributeTable(List<Optional<Extent>> pages) {

    private static final int MARKER_BYTES = 16;
    private static final int TRAILER_BYTES = Integer.BYTES + MARKER_BYTES;

    static AttributeTable load(Snapshot snapshot, int count, PackReader packs) throws IOException {
        Pack pack = snapshot.lastPack();
        int end = snapshot.root().offset() - TRAILER_BYTES;
        ByteReader trailer = new ByteReader(
                end < 0 ? new byte[TRAILER_BYTES] : packs.read(Extent.plain(pack.number(), end, TRAILER_BYTES)));
        long length = trailer.u32();
        if (!Arrays.equals(trailer.bytes(MARKER_BYTES), marker(pack.key()))) {
            return new AttributeTable(Collections.nCopies(count, Optional.empty()));
        }
        if (length > Math.min(end, IndexRoot.MAX_BYTES)) {
            throw ZoneException.malformed("bad-attributes", "the table of attributes has an impossible size");
        }
        return ZoneException.require(
                decode(packs.read(Extent.plain(pack.number(), end - (int) length, (int) length)), count));
    }

    static Decoded<AttributeTable> decode(byte[] bytes, int count) {
        ByteReader in = new ByteReader(bytes);
        List<Optional<Extent>> pages = new ArrayList<>();
        while (pages.size() < count && !in.failed()) {
            pages.add(in.flag() ? Optional.of(Extent.readBlock(in, Extent.MAX_BLOCK_BYTES)) : Optional.empty());
        }
        return in.finish(() -> new AttributeTable(pages));
    }

    /** No bytes if no entry has attributes. */
    byte[] encode(byte[] packKey) {
        if (locations().findAny().isEmpty()) {
            return new byte[0];
        }
        ByteWriter out = new ByteWriter();
        pages.forEach(page -> page.ifPresentOrElse(it -> out.u8(1).bytes(it.encode()), () -> out.u8(0)));
        return out.u32(out.size()).bytes(marker(packKey)).toArray();
    }

    int encodedBytes() {
        return encode(new byte[ZoneCipher.KEY_BYTES]).length;
    }

    Stream<Extent> locations() {
        return pages.stream().flatMap(Optional::stream);
    }

    private static byte[] marker(byte[] packKey) {
        return Arrays.copyOf(ZoneCipher.derive("zone-attributes", packKey), MARKER_BYTES);
    }
}
