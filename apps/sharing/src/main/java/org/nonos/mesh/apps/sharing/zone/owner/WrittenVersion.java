package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Snapshot;
import org.nonos.mesh.zone.ZoneContent;

/**
 * The content that this node wrote last.
 *
 * @param replacedPacks of the version before, kept until {@code replacedUntilMillis} for those who are reading it
 */
public record WrittenVersion(
        ZoneContent content,
        int entries,
        long bytes,
        long addedBytes,
        long retainedBytes,
        List<Bytes32> replacedPacks,
        long replacedUntilMillis) {
    static final WrittenVersion EMPTY =
            new WrittenVersion(new ZoneContent(Optional.empty(), Optional.empty(), Map.of()), 0, 0, 0, 0, List.of(), 0);

    List<Bytes32> packs() {
        return content.files().map(Snapshot::packs).orElse(List.of());
    }

    /** The figures of files that were written elsewhere are unknown. */
    WrittenVersion with(ZoneContent other) {
        WrittenVersion known = other.files().equals(content.files()) ? this : EMPTY;
        return new WrittenVersion(
                other,
                known.entries,
                known.bytes,
                known.addedBytes,
                known.retainedBytes,
                replacedPacks,
                replacedUntilMillis);
    }

    /** Whether it has no content where that one had some, or under a tenth of both its entries and its bytes. */
    boolean empties(WrittenVersion before) {
        boolean writtenElsewhere = before.entries == 0
                && before.addedBytes == 0
                && before.content.files().isPresent();
        return bytes == 0
                ? before.bytes > 0 || writtenElsewhere
                : 10L * entries < before.entries && 10 * bytes < before.bytes;
    }

    void write(ByteWriter out) {
        out.var(content.encodeSecret()).u32(entries).u63(bytes).u63(addedBytes).u63(retainedBytes);
        Fields.writeList(out, replacedPacks, out::bytes32);
        out.u63(replacedUntilMillis);
    }

    static WrittenVersion read(ByteReader in) {
        return new WrittenVersion(
                RowFormat.stored(ZoneContent.decode(in.var(RowFormat.MAX_LENGTH))),
                (int) in.u32(),
                in.u63(),
                in.u63(),
                in.u63(),
                Fields.readList(in, RowFormat.MAX_LENGTH, in::bytes32),
                in.u63());
    }
}
