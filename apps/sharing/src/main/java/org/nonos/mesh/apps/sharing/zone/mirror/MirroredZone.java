package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/**
 * What a mirror has promised for one zone.
 *
 * @param head the highest whose packs were complete; it stays after they are deleted, so that a replay revives nothing
 * @param pending a higher one whose packs are arriving; nobody is told of it
 * @param untilMillis the end of a temporary copy; {@link #PERMANENT} for others; 0 once the zone has ended
 */
public record MirroredZone(
        Bytes32 grant,
        Optional<ZoneHead> head,
        Optional<ZoneHead> pending,
        long untilMillis,
        Map<Bytes32, StoredPack> packs) {
    static final long PERMANENT = Long.MAX_VALUE;
    static final RowFormat<MirroredZone> FORMAT = new RowFormat<>(MirroredZone::write, MirroredZone::read);

    /** @param deleteAtMillis {@link #PERMANENT} unless it was replaced or withdrawn; a pending version that lists it suspends the deletion */
    public record StoredPack(int chunks, long deleteAtMillis) {}

    static MirroredZone deleted(Bytes32 grant, Optional<ZoneHead> head) {
        return new MirroredZone(grant, head, Optional.empty(), 0, Map.of());
    }

    public ZoneHead highest() {
        return pending.or(() -> head).orElseThrow();
    }

    /** Returns the head that a lookup may name as known. A node could claim to have a pending head that it was only told the hash of. */
    ZoneHead shown() {
        return head.orElseGet(this::highest);
    }

    public boolean isActive() {
        return untilMillis > 0;
    }

    /** What counts against the quota. */
    public long bytes() {
        return (isActive() ? ZoneHead.BYTES : 0) + chunks() * PackChunk.BYTES;
    }

    long chunks() {
        return packs.values().stream().mapToLong(StoredPack::chunks).sum();
    }

    /** 0 for a pack that is not promised. */
    int chunksOf(Bytes32 pack) {
        StoredPack stored = packs.get(pack);
        return stored == null ? 0 : stored.chunks();
    }

    /** Whether readers can get the packs of {@link #head} here. */
    boolean serves(PackStore store) {
        return isActive()
                && head.filter(it -> packs.keySet().containsAll(it.packs()) && store.hasAll(it))
                        .isPresent();
    }

    /** Whether it has packs of a withdrawn zone, which are not served. */
    boolean isWithheld() {
        return !packs.isEmpty() && head.filter(ZoneHead::isWithdrawn).isPresent();
    }

    /** The withdrawal may be a thief's, so the packs stay a week, in which a rotation brings them back. */
    MirroredZone withheld(ZoneHead withdrawal, long nowMillis) {
        Map<Bytes32, StoredPack> all = new HashMap<>(abandoned().packs);
        all.replaceAll((_, it) ->
                new StoredPack(it.chunks(), Math.min(it.deleteAtMillis(), nowMillis + 7 * Intervals.DAY)));
        return new MirroredZone(grant, Optional.of(withdrawal), Optional.empty(), 0, all);
    }

    MirroredZone under(Bytes32 otherGrant) {
        return new MirroredZone(otherGrant, head, pending, untilMillis, packs);
    }

    /** Replaces an earlier pending version. Packs that are here already keep their dates, in case this version is abandoned too. */
    MirroredZone expecting(ZoneHead next, Map<Bytes32, Integer> chunks, long until) {
        Map<Bytes32, StoredPack> all = new HashMap<>(abandoned().packs);
        chunks.forEach((pack, count) -> all.putIfAbsent(pack, new StoredPack(count, PERMANENT)));
        return new MirroredZone(grant, head, Optional.of(next), Math.max(until, untilMillis), all);
    }

    /** The pending version becomes the head; replaced packs stay a day for those who are reading them. */
    MirroredZone completed(long nowMillis) {
        Map<Bytes32, StoredPack> all = new HashMap<>(packs);
        all.replaceAll((pack, it) -> highest().packs().contains(pack)
                ? new StoredPack(it.chunks(), PERMANENT)
                : new StoredPack(it.chunks(), Math.min(it.deleteAtMillis(), nowMillis + Intervals.DAY)));
        return new MirroredZone(grant, Optional.of(highest()), Optional.empty(), untilMillis, all);
    }

    /** Drops the pending version. A zone that had ended before it came has ended again. */
    MirroredZone abandoned() {
        List<Bytes32> listed = head.map(ZoneHead::packs).orElse(List.of());
        Map<Bytes32, StoredPack> rest = new HashMap<>(packs);
        rest.entrySet().removeIf(it -> it.getValue().deleteAtMillis() == PERMANENT && !listed.contains(it.getKey()));
        boolean wasStored = head.filter(it -> !it.isWithdrawn()).isPresent()
                && rest.keySet().containsAll(listed);
        return new MirroredZone(grant, head, Optional.empty(), wasStored ? untilMillis : 0, rest);
    }

    MirroredZone withoutReplaced(long beforeMillis) {
        Map<Bytes32, StoredPack> rest = new HashMap<>(packs);
        List<Bytes32> needed = pending.map(ZoneHead::packs).orElse(List.of());
        rest.entrySet().removeIf(it -> it.getValue().deleteAtMillis() < beforeMillis && !needed.contains(it.getKey()));
        return new MirroredZone(grant, head, pending, untilMillis, rest);
    }

    private void write(ByteWriter out) {
        Fields.writeRecords(out.bytes32(grant), head.stream().toList(), ZoneHead::encode);
        Fields.writeRecords(out, pending.stream().toList(), ZoneHead::encode);
        Fields.writeList(
                out.u63(untilMillis),
                packs.entrySet(),
                it -> out.bytes32(it.getKey())
                        .u16(it.getValue().chunks())
                        .u63(it.getValue().deleteAtMillis()));
    }

    private static MirroredZone read(ByteReader in) {
        return new MirroredZone(
                in.bytes32(),
                readHead(in),
                readHead(in),
                in.u63(),
                Fields.readList(
                                in,
                                RowFormat.MAX_LENGTH,
                                () -> Map.entry(in.bytes32(), new StoredPack(in.u16(), in.u63())))
                        .stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private static Optional<ZoneHead> readHead(ByteReader in) {
        return Fields.readRecords(in, 1, ZoneHead.BYTES, ZoneHead::decodeStored).stream()
                .findFirst();
    }
}
