package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.RootKey;

/**
 * Everything that one share will change. It is kept apart from the zone until the share's commit point, so a cancellation only has
 * to delete it. It is stored on disk, and a node that restarts commits it.
 *
 * @param next the zone as it will be, with its signed head
 * @param root the root key, if the zone is new
 * @param purges whether the commit deletes the history
 * @param lastChunk the chunk without which no mirror can complete the version. It is empty if the version has no new pack, and
 *     after a restart; the share is then committed before any mirror is asked
 */
record StagedShare(
        OwnedZone next,
        Optional<RootKey> root,
        ZoneSource source,
        ZoneNotes notes,
        MirrorChoice choice,
        boolean purges,
        Optional<ChunkId> lastChunk) {

    static final RowFormat<StagedShare> FORMAT = new RowFormat<>(StagedShare::write, StagedShare::read);

    Bytes32 zone() {
        return next.hash();
    }

    private void write(ByteWriter out) {
        Fields.writeList(out, root.stream().toList(), key -> out.var(key.encodeSecret()));
        ZoneSource.FORMAT.writer().accept(source, out);
        ZoneNotes.FORMAT.writer().accept(notes, out);
        choice.write(out);
        out.u8(purges ? 1 : 0);
        OwnedZone.FORMAT.writer().accept(next, out);
    }

    private static StagedShare read(ByteReader in) {
        Optional<RootKey> root =
                Fields.readList(in, 1, () -> RowFormat.stored(RootKey.decode(in.var(RowFormat.MAX_LENGTH)))).stream()
                        .findFirst();
        ZoneSource source = ZoneSource.FORMAT.reader().apply(in);
        ZoneNotes notes = ZoneNotes.FORMAT.reader().apply(in);
        MirrorChoice choice = MirrorChoice.read(in);
        boolean purges = in.flag();
        return new StagedShare(
                OwnedZone.FORMAT.reader().apply(in), root, source, notes, choice, purges, Optional.empty());
    }

    @Override
    public String toString() {
        return "StagedShare[]";
    }
}
