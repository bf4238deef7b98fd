package org.nonos.mesh.routing.topology;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.DoorList;
import org.nonos.mesh.protocol.topology.EstablishedNodes;
import org.nonos.mesh.protocol.topology.RollEntry;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The newest door list of each node. At most {@code limit}: lists cost nothing to make, so in a full table the half
 * that was known first stays. In the other half a list that has just been signed replaces another, and that of a known node an unknown one's.
 * The lists of established nodes, which are at most half, always get in and stay.
 *
 * <p>Durable as {@code node id 32 -> list}.
 */
public final class DoorTable {

    public static final String TABLE = "doors";

    /** Older lists come from reading rolls, and full tables would trade those without end. */
    private static final long FRESH_MILLIS = 420_000;

    private final int limit;
    private final Predicate<NodeId> known;
    private final Map<NodeId, DoorList> byNode = new LinkedHashMap<>();
    private final RollSlices slices = new RollSlices();
    private final Map<NodeId, Write> changes = new LinkedHashMap<>();
    private EstablishedNodes established = EstablishedNodes.NONE;
    private long oldestMillis = Long.MAX_VALUE;
    private long sweptAtMillis = Long.MAX_VALUE;

    DoorTable(int limit, Predicate<NodeId> known) {
        this.limit = limit;
        this.known = known;
    }

    void reserveFor(EstablishedNodes next) {
        established = next;
    }

    /** A row of before; one that cannot be read is passed over. */
    public void restore(byte[] value) {
        if (RollEntry.read(value) instanceof Decoded.Ok<RollEntry>(DoorList list) && byNode.size() < limit) {
            put(list);
        }
    }

    /** Empty where a list is news, whoever signed it; else "door-list-stale", "door-list-old", "doors-full". */
    public Optional<String> refusal(DoorList list, long nowMillis) {
        if (!list.isCurrent(nowMillis)) {
            return Optional.of("door-list-stale");
        }
        DoorList before = byNode.get(list.node());
        if (before != null) {
            return list.issuedMillis() > before.issuedMillis() ? Optional.empty() : Optional.of("door-list-old");
        }
        boolean room = byNode.size() < limit
                || established.contains(list.node())
                || nowMillis - list.issuedMillis() < FRESH_MILLIS
                || known.test(list.node()) && unknown().isPresent();
        return room ? Optional.empty() : Optional.of("doors-full");
    }

    private Optional<DoorList> unknown() {
        return evictable().filter(list -> !known.test(list.node())).findFirst();
    }

    private Stream<DoorList> evictable() {
        return strangers().skip(strangers().count() / 2);
    }

    private Stream<DoorList> strangers() {
        return byNode.values().stream().filter(list -> !established.contains(list.node()));
    }

    /** Takes a verified list that {@link #refusal} says nothing against. */
    public void add(DoorList list) {
        if (byNode.size() >= limit && !byNode.containsKey(list.node())) {
            unknown().or(() -> evictable().findFirst()).ifPresent(this::remove);
        }
        put(list);
        changes.put(list.node(), Write.put(TABLE, list.node().toArray(), list.encode()));
    }

    private void put(DoorList list) {
        Optional.ofNullable(byNode.put(list.node(), list)).ifPresent(old -> slices.remove(sliceOf(old), old));
        slices.add(sliceOf(list), list);
        oldestMillis = Math.min(oldestMillis, list.issuedMillis());
    }

    private void remove(DoorList list) {
        byNode.remove(list.node());
        slices.remove(sliceOf(list), list);
        changes.put(list.node(), Write.delete(TABLE, list.node().toArray()));
    }

    /** Forgets what has ended. */
    public void upkeep(Clocks clocks) {
        long nowMillis = clocks.believedMillis();
        if (oldestMillis <= nowMillis - DoorList.LIFE_MILLIS || nowMillis < sweptAtMillis) {
            List.copyOf(byNode.values()).stream()
                    .filter(list -> clocks.outlives(list::isCurrent))
                    .forEach(this::remove);
            oldestMillis = byNode.values().stream()
                    .mapToLong(DoorList::issuedMillis)
                    .min()
                    .orElse(Long.MAX_VALUE);
        }
        sweptAtMillis = nowMillis;
    }

    /** Returns the nodes that have a list. */
    public Stream<NodeId> owners() {
        return byNode.keySet().stream();
    }

    public Optional<DoorList> find(NodeId node) {
        return Optional.ofNullable(byNode.get(node));
    }

    private static int sliceOf(DoorList list) {
        return list.node().key().at(0);
    }

    /** Those of established nodes first, then those of known ones. */
    Stream<RollEntry> slice(int slice) {
        return slices.of(slice)
                .sorted(Comparator.comparingInt((RollEntry list) -> established.rankOf(list.node()))
                        .thenComparing(list -> !known.test(list.node())));
    }

    RollSlices slices() {
        return slices;
    }

    /** What is to be made durable since the last call. */
    public List<Write> changes() {
        List<Write> drained = List.copyOf(changes.values());
        changes.clear();
        return drained;
    }
}
