package org.nonos.mesh.zone;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/** Says where the attributes of each page of entries are. It is the {@link Annex} directly before the root. */
record AttributeTable(List<Optional<Extent>> pages) {

    static AttributeTable load(Snapshot snapshot, int count, PackReader packs) throws IOException {
        Optional<Extent> body =
                Annex.ATTRIBUTES.find(snapshot.lastPack(), snapshot.root().offset(), packs);
        return body.isEmpty()
                ? new AttributeTable(Collections.nCopies(count, Optional.empty()))
                : ZoneException.require(decode(packs.read(body.get()), count));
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
    byte[] encode() {
        if (locations().findAny().isEmpty()) {
            return new byte[0];
        }
        ByteWriter out = new ByteWriter();
        pages.forEach(page -> page.ifPresentOrElse(it -> out.u8(1).bytes(it.encode()), () -> out.u8(0)));
        return out.toArray();
    }

    Stream<Extent> locations() {
        return pages.stream().flatMap(Optional::stream);
    }
}
