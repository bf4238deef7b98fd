package org.nonos.mesh.routing.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.topology.RollEntry;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * The newest line of every node that can be dialled. At most {@code limit}, and {@value #LINES_IN_GROUP} of one address
 * group: those that were known first, unless the address of a later one is <em>proven</em>: it has
 * passed this node's check. It is <em>verified</em> while witnesses confirm that.
 * Where addresses are of one network only, its lines are kept by nodes whose mesh that
 * network is, and by nobody else: else a stranger could have them dial their neighbours' machines.
 *
 * <p>Durable as {@code node id 32 -> line}.
 */
public final class Roll {

    public static final String TABLE = "roll";
    public static final int LINES_IN_GROUP = 4;
    /** Further nodes of a network would only divide its share. */
    public static final int MAX_PROVEN_IN_NETWORK = 16;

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
    private final Map<AddressGroup, List<RollLine>> groups = new HashMap<>();
    private final ProvenAddresses addresses;
    private final List<Write> changes = new ArrayList<>();
    private long firstEndMillis = Long.MAX_VALUE;
    private long sweptAtMillis = Long.MAX_VALUE;
    private int localLines;
    private int provenLines;
    private final Map<Optional<String>, Integer> provenByNetwork = new HashMap<>();
    private Predicate<RollLine> confirmed = _ -> false;
    private long storerChanges;
    private long verifiedChanges;
    private final RollSlices slices = new RollSlices();

    private record Entry(
            RollLine line,
            Optional<AddressGroup> group,
            AddressScope scope,
            Storers.Storer storer,
            boolean proven,
            boolean verified) {

        Optional<Storers.Storer> verifiedStorer() {
            return verified ? Optional.of(storer) : Optional.empty();
        }

        int slice() {
            return (int) (storer.place() >>> (Long.SIZE - Byte.SIZE));
        }
    }

    /** @param nodes are told of their lines */
    public Roll(Realm realm, Nodes nodes, int limit) {
        this.realm = realm;
        this.nodes = nodes;
        this.limit = limit;
        this.addresses = new ProvenAddresses(2 * limit, changes::add);
    }

    /** A row of {@link ProvenAddresses#TABLE}. */
    public void restoreCheck(byte[] key, byte[] value) {
        addresses.restore(key, value);
        NodeId.decode(key).asOptional().flatMap(this::find).ifPresent(this::put);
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
        if (isProven(line) && canMakeRoom(line)) {
            return Optional.empty();
        }
        if (othersInGroup(line).count() >= LINES_IN_GROUP) {
            return Optional.of("roll-group-full");
        }
        return lacksRoom(line) ? Optional.of("roll-full") : Optional.empty();
    }

    private Stream<RollLine> othersInGroup(RollLine line) {
        return AddressGroup.of(line.endpoint()).map(groups::get).orElse(List.of()).stream()
                .filter(other -> !other.node().equals(line.node()));
    }

    private boolean lacksRoom(RollLine line) {
        return byNode.size() >= limit && !byNode.containsKey(line.node());
    }

    private boolean canMakeRoom(RollLine line) {
        return othersInGroup(line).filter(this::isProven).count() < LINES_IN_GROUP
                && (!lacksRoom(line) || provenLines < byNode.size());
    }

    private void makeRoom(RollLine line) {
        Stream<RollLine> rivals = othersInGroup(line).count() >= LINES_IN_GROUP
                ? othersInGroup(line)
                : lacksRoom(line) ? lines() : Stream.of();
        rivals.filter(other -> !isProven(other))
                .reduce((_, later) -> later)
                .map(RollLine::node)
                .ifPresent(this::drop);
    }

    /** Whether its address has proved its key, and counts among those of its network. This node believes its own line. */
    public boolean isProven(RollLine line) {
        Entry held = byNode.get(line.node());
        return held != null && held.line.endpoint().equals(line.endpoint()) ? held.proven : provenSinceMillis(line) > 0;
    }

    private long provenSinceMillis(RollLine line) {
        if (line.node().equals(nodes.own().id())) {
            return line.endpoint().isLocal() ? 0 : 1;
        }
        long sinceMillis = addresses.sinceMillis(line);
        return sinceMillis > 0 && hasRoomInNetwork(line) ? sinceMillis : 0;
    }

    /** Those that witnesses have get room beyond the limit, so that nodes come to agree on a large network. */
    private boolean hasRoomInNetwork(RollLine line) {
        int inNetwork = provenInNetworkOf(line.endpoint());
        Entry held = byNode.get(line.node());
        return (held != null && held.proven && held.line.endpoint().equals(line.endpoint()))
                || inNetwork < MAX_PROVEN_IN_NETWORK
                || (inNetwork < 2 * MAX_PROVEN_IN_NETWORK && confirmed.test(line));
    }

    /** Whether a check of this line is due and could change anything. It need not be on the roll. */
    public boolean wantsCheck(RollLine line, long nowMillis) {
        return !(addresses.isFresh(line, nowMillis) && byNode.containsKey(line.node()) && isProven(line))
                && !line.node().equals(nodes.own().id())
                && !line.endpoint().isLocal()
                && line.isCurrent(nowMillis)
                && newest(line).endpoint().equals(line.endpoint())
                && hasRoomInNetwork(line)
                && canMakeRoom(line);
    }

    private RollLine newest(RollLine line) {
        return find(line.node())
                .filter(held -> line.issuedMinute() < held.issuedMinute() + NEWS_MINUTES)
                .orElse(line);
    }

    /** Takes a signed line whose address has just proved its key; true if it was not proven before. */
    public boolean passedCheck(RollLine line, long nowMillis) {
        if (!wantsCheck(line, nowMillis)) {
            return false;
        }
        boolean news = !byNode.containsKey(line.node()) || !isProven(line);
        addresses.passed(line, nowMillis);
        add(newest(line));
        return news;
    }

    /** The line stays, so that rolls agree. */
    public void failedCheck(RollLine line) {
        addresses.failed(line);
        find(line.node()).ifPresent(this::put);
    }

    /** What the witnesses say now. */
    public void confirm(Predicate<RollLine> byWitnesses) {
        confirmed = byWitnesses;
        byNode.values().stream()
                .filter(entry -> entry.proven && entry.verified != confirmed.test(entry.line))
                .map(Entry::line)
                .toList()
                .forEach(this::put);
    }

    /** Whether or not witnesses confirm them. */
    public VerifiedNodes proven() {
        return new VerifiedNodes(byNode.values().stream()
                .filter(Entry::proven)
                .map(Entry::storer)
                .collect(Collectors.toMap(Storers.Storer::node, Storers.Storer::network)));
    }

    public Stream<RollLine> lines() {
        return byNode.values().stream().map(Entry::line);
    }

    /** Takes a signed line that {@link #refusal} says nothing against. */
    public void add(RollLine line) {
        makeRoom(line);
        put(line);
        changes.add(Write.put(TABLE, line.node().toArray(), line.encode()));
    }

    private void put(RollLine line) {
        Entry before = byNode.get(line.node());
        long sinceMillis = provenSinceMillis(line);
        boolean verified = sinceMillis > 0 && confirmed.test(line);
        remove(line.node());
        Entry entry = before != null && before.line.endpoint().equals(line.endpoint())
                ? new Entry(line, before.group, before.scope, before.storer, sinceMillis > 0, verified)
                : locate(line, sinceMillis > 0, verified);
        countProven(entry, 1);
        Optional<Storers.Storer> verifiedBefore = Optional.ofNullable(before).flatMap(Entry::verifiedStorer);
        verifiedChanges += verifiedBefore.equals(entry.verifiedStorer()) ? 0 : 1;
        entry.group.ifPresent(
                it -> groups.computeIfAbsent(it, _ -> new ArrayList<>(1)).add(line));
        byNode.put(line.node(), entry);
        storerChanges += before != null && before.storer.equals(entry.storer) ? 0 : 1;
        firstEndMillis = Math.min(firstEndMillis, line.endsAtMillis());
        localLines += entry.group.isEmpty() ? 1 : 0;
        slices.add(entry.slice(), line);
        nodes.listed(line, verified ? sinceMillis : 0);
    }

    private void countProven(Entry entry, int by) {
        if (entry.proven) {
            provenLines += by;
            provenByNetwork.merge(
                    entry.line.endpoint().publicNetwork(),
                    by,
                    (before, added) -> before + added == 0 ? null : before + added);
        }
    }

    private int provenInNetworkOf(Endpoint address) {
        return provenByNetwork.getOrDefault(address.publicNetwork(), 0);
    }

    private Entry locate(RollLine line, boolean proven, boolean verified) {
        Optional<AddressGroup> group = AddressGroup.of(line.endpoint());
        byte[] network =
                group.map(AddressGroup::bytes).orElseGet(() -> line.node().toArray());
        Storers.Storer storer = new Storers.Storer(
                line.node(),
                Hashes.domain("place", realm.tag(), network).start(),
                Subnet.ofEndpoint(line.endpoint().text()).map(Subnet::prefix).orElse(""));
        return new Entry(line, group, AddressScope.of(line.endpoint()), storer, proven, verified);
    }

    private void remove(NodeId node) {
        Entry gone = byNode.remove(node);
        if (gone != null) {
            slices.remove(gone.slice(), gone.line);
            localLines -= gone.group.isEmpty() ? 1 : 0;
            gone.group.ifPresent(it -> groups.computeIfPresent(
                    it, (_, lines) -> lines.remove(gone.line) && lines.isEmpty() ? null : lines));
            countProven(gone, -1);
        }
    }

    /** Forgets what has ended, and what is of a network that is not the mesh's. */
    public void upkeep(Clocks clocks) {
        long nowMillis = clocks.believedMillis();
        boolean local = nodes.linked().isEmpty() || nodes.isLocalMesh();
        long endedByMillis =
                byNode.size() < LONG_LINES ? nowMillis : nowMillis - Math.floorMod(nowMillis, SWEEP_MILLIS);
        boolean due = endedByMillis >= firstEndMillis || nowMillis < sweptAtMillis || !local && localLines > 0;
        sweptAtMillis = nowMillis;
        if (!due) {
            return;
        }
        List<NodeId> over = byNode.values().stream()
                .filter(entry -> clocks.outlives(entry.line::isCurrent) || entry.group.isEmpty() && !local)
                .map(entry -> entry.line.node())
                .toList();
        over.forEach(this::drop);
        firstEndMillis = byNode.values().stream()
                .mapToLong(entry -> entry.line.endsAtMillis())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private void drop(NodeId node) {
        verifiedChanges += find(node).filter(this::isProven).isPresent() ? 1 : 0;
        remove(node);
        storerChanges++;
        nodes.unlisted(node);
        changes.add(Write.delete(TABLE, node.toArray()));
    }

    public Optional<RollLine> find(NodeId node) {
        return Optional.ofNullable(byNode.get(node)).map(Entry::line);
    }

    /** Everybody on the roll keeps records. */
    public List<Storers.Storer> storers(boolean verifiedOnly) {
        return byNode.values().stream()
                .filter(entry -> entry.verified || !verifiedOnly)
                .filter(entry -> !nodes.absent().contains(entry.line.node()))
                .map(Entry::storer)
                .toList();
    }

    /** Grows when a node comes, goes or moves. */
    public long storerChanges(boolean verifiedOnly) {
        return (verifiedOnly ? verifiedChanges : storerChanges) + nodes.absenceChanges();
    }

    /** Its size as far as generating keys cannot inflate it. */
    public int effectiveSize() {
        return nodes.checksCount() ? nodes.verifiedNetworks() : size();
    }

    /** Likewise, but entries count until the first checks are done: a newcomer takes a minute to verify a long roll. */
    public int presumedSize() {
        return nodes.checksAreComplete() ? effectiveSize() : size();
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
        if (entry == null
                || (size() >= limit && provenInNetworkOf(entry.line.endpoint()) >= MAX_PROVEN_IN_NETWORK - 1)) {
            return false;
        }
        // Of a full group, others may have known another line first.
        return entry.group
                .map(group -> groups.getOrDefault(group, List.of()).size() < LINES_IN_GROUP
                        && entry.scope == AddressScope.IPV4)
                .orElse(groups.isEmpty());
    }

    /** What is to be made durable since the last call. */
    public List<Write> changes() {
        List<Write> drained = List.copyOf(changes);
        changes.clear();
        return drained;
    }
}
