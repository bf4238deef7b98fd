package org.nonos.mesh.routing.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.topology.RollEntry;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * The newest line of every node that can be dialled. At most {@code limit}, and {@value #LINES_IN_GROUP} of one address
 * group: those that were known first. Where addresses are of one network only, its lines are kept by nodes whose mesh that
 * network is, and by nobody else: else a stranger could have them dial their neighbours' machines.
 *
 * <p>Durable as {@code node id 32 -> line}.
 */
public final class Roll {

    public static final String TABLE = "roll";
    public static final int LINES_IN_GROUP = 4;
    /** Slices by place, as a newcomer reads them. */
    public static final int SLICES = 256;

    private static final long NEWS_MINUTES = 10;

    /** On a roll of so many lines one ends every few minutes, so it is swept at fixed times. */
    private static final int LONG_LINES = 256;

    private static final long SWEEP_MILLIS = 600_000;

    private final Realm realm;
    private final Nodes nodes;
    private final int limit;
    private final Map<NodeId, Entry> byNode = new LinkedHashMap<>();
    private final Map<AddressGroup, Integer> groups = new HashMap<>();
    private final List<Write> changes = new ArrayList<>();
    private long firstEndMillis = Long.MAX_VALUE;
    private long sweptAtMillis = Long.MAX_VALUE;
    private int localLines;
    private long storerChanges;
    private final RollSlices slices = new RollSlices();

    private record Entry(RollLine line, Optional<AddressGroup> group, AddressScope scope, Storers.Storer storer) {

        int slice() {
            return (int) (storer.place() >>> (Long.SIZE - Byte.SIZE));
        }
    }

    /** @param nodes are told of their lines */
    public Roll(Realm realm, Nodes nodes, int limit) {
        this.realm = realm;
        this.nodes = nodes;
        this.limit = limit;
    }

    /** A row of before; one that cannot be read is passed over, and so is one that has ended. */
    public void restore(byte[] value) {
        if (RollLine.read(value) instanceof Decoded.Ok<RollLine>(RollLine line) && byNode.size() < limit) {
            put(line);
        }
    }

    /**
     * What speaks against a line, whoever signed it; empty where it is news: "roll-line-stale", "roll-line-old",
     * "roll-line-local", "roll-group-full", "roll-full".
     */
    public Optional<String> refusal(RollLine line, long nowMillis) {
        if (!line.isCurrent(nowMillis)) {
            return Optional.of("roll-line-stale");
        }
        Entry before = byNode.get(line.node());
        if (before != null && line.issuedMinute() < before.line.issuedMinute() + NEWS_MINUTES) {
            return Optional.of("roll-line-old");
        }
        Optional<AddressGroup> group = AddressGroup.of(line.endpoint());
        if (group.isEmpty() && !nodes.isLocalMesh()) {
            return Optional.of("roll-line-local");
        }
        boolean moves = before == null || !before.group.equals(group);
        if (moves
                && group.filter(it -> groups.getOrDefault(it, 0) >= LINES_IN_GROUP)
                        .isPresent()) {
            return Optional.of("roll-group-full");
        }
        return before == null && byNode.size() >= limit ? Optional.of("roll-full") : Optional.empty();
    }

    /** Takes a verified line that {@link #refusal} says nothing against. */
    public void add(RollLine line) {
        put(line);
        changes.add(Write.put(TABLE, line.node().toArray(), line.encode()));
    }

    private void put(RollLine line) {
        Entry before = byNode.get(line.node());
        remove(line.node());
        Entry entry = before != null && before.line.endpoint().equals(line.endpoint())
                ? new Entry(line, before.group, before.scope, before.storer)
                : locate(line);
        entry.group.ifPresent(it -> groups.merge(it, 1, Integer::sum));
        byNode.put(line.node(), entry);
        storerChanges += before != null && before.storer.equals(entry.storer) ? 0 : 1;
        firstEndMillis = Math.min(firstEndMillis, line.endsAtMillis());
        localLines += entry.group.isEmpty() ? 1 : 0;
        slices.add(entry.slice(), line);
        nodes.listed(line);
    }

    private Entry locate(RollLine line) {
        Optional<AddressGroup> group = AddressGroup.of(line.endpoint());
        byte[] network =
                group.map(AddressGroup::bytes).orElseGet(() -> line.node().toArray());
        Storers.Storer storer = new Storers.Storer(
                line.node(),
                Hashes.domain("place", realm.tag(), network).start(),
                Subnet.ofEndpoint(line.endpoint().text()).map(Subnet::prefix).orElse(""));
        return new Entry(line, group, AddressScope.of(line.endpoint()), storer);
    }

    private void remove(NodeId node) {
        Entry gone = byNode.remove(node);
        if (gone != null) {
            slices.remove(gone.slice(), gone.line);
            localLines -= gone.group.isEmpty() ? 1 : 0;
            gone.group.ifPresent(it -> groups.computeIfPresent(it, (group, count) -> count == 1 ? null : count - 1));
        }
    }

    /** Forgets what has ended, and what is of a network that is not the mesh's. */
    public void upkeep(long nowMillis) {
        boolean local = nodes.linked().isEmpty() || nodes.isLocalMesh();
        long endedByMillis =
                byNode.size() < LONG_LINES ? nowMillis : nowMillis - Math.floorMod(nowMillis, SWEEP_MILLIS);
        boolean due = endedByMillis >= firstEndMillis || nowMillis < sweptAtMillis || !local && localLines > 0;
        sweptAtMillis = nowMillis;
        if (!due) {
            return;
        }
        List<NodeId> over = byNode.values().stream()
                .filter(entry -> !entry.line.isCurrent(nowMillis) || entry.group.isEmpty() && !local)
                .map(entry -> entry.line.node())
                .toList();
        for (NodeId node : over) {
            remove(node);
            storerChanges++;
            nodes.unlisted(node);
            changes.add(Write.delete(TABLE, node.toArray()));
        }
        firstEndMillis = byNode.values().stream()
                .mapToLong(entry -> entry.line.endsAtMillis())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    public Optional<RollLine> find(NodeId node) {
        return Optional.ofNullable(byNode.get(node)).map(Entry::line);
    }

    /** Everybody on the roll keeps records. */
    public List<Storers.Storer> storers() {
        return byNode.values().stream().map(Entry::storer).toList();
    }

    /** Grows when a node comes, goes or moves. */
    public long storerChanges() {
        return storerChanges;
    }

    public int size() {
        return byNode.size();
    }

    /** The lines whose place begins with this byte, then the door lists whose node's id does. */
    public Stream<RollEntry> slice(int slice) {
        return Stream.concat(slices.of(slice), nodes.doors().slice(slice));
    }

    /** Of lines and door lists; 63 bits. */
    public long digest() {
        return (slices.digest() ^ nodes.doors().slices().digest()) & Long.MAX_VALUE;
    }

    /** Of one slice: the last 32 bits. */
    public int digest(int slice) {
        return (int) (slices.digest(slice) ^ nodes.doors().slices().digest(slice));
    }

    /** Whether every relay can be expected to hold this node's line and to reach its address. */
    public boolean isEnoughFor(NodeId node) {
        Entry entry = byNode.get(node);
        if (entry == null) {
            return false;
        }
        // Of a full group, others may have known another line first.
        return entry.group
                .map(group -> groups.getOrDefault(group, 0) < LINES_IN_GROUP && entry.scope == AddressScope.IPV4)
                .orElse(groups.isEmpty());
    }

    /** What is to be made durable since the last call. */
    public List<Write> changes() {
        List<Write> drained = List.copyOf(changes);
        changes.clear();
        return drained;
    }
}
