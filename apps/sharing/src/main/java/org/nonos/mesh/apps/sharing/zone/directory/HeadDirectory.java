package org.nonos.mesh.apps.sharing.zone.directory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Schedule;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.message.HolderRecords;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.apps.sharing.zone.remote.HeadClient;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneRing;
import org.nonos.mesh.apps.sharing.zone.store.DenyList;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;
import org.nonos.mesh.zone.ZoneVersion;

/** Stores the highest head of the zones near this node on the ring, and passes it to nodes that become its directories. */
public final class HeadDirectory {
    private static final long RING_CHECK_MILLIS = 10 * Intervals.SECOND;
    private static final int MAX_OVERFLOW = 512;
    private static final int MAX_INFORMED = 32;

    private static final RowFormat<Listing> FORMAT = new RowFormat<>(
            (it, out) -> Fields.writeRecords(out.bytes(it.head().encode()), it.holders(), Holder::encode),
            in -> new Listing(RowFormat.readHead(in), Fields.readHolders(in)));

    /** What is stored of a zone. */
    public record Listing(ZoneHead head, List<Holder> holders) {}

    /**
     * @param informed the nodes that have been directories while this head was the highest, and so need no handover when they return
     * @param evictableAtMillis when a first version has expired, forgetting it can revive no other
     */
    private record Summary(ZoneId zone, Bytes32 head, List<NodeId> informed, long evictableAtMillis) {}

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final DenyList denied;
    private final int maxHeads;
    private final RowTable<Listing> table;
    private final HeadReserve reserve;
    private final Schedule schedule;
    private final Map<Bytes32, Summary> summaries = new ConcurrentHashMap<>();

    /** Heads that a full directory has refused. It still serves them, so filling it once shuts nobody out. */
    private final Map<Bytes32, Listing> overflow;

    private volatile Consumer<ZoneHead> listener = _ -> {};
    private @Nullable ZoneRing lastRing;
    private long nextRingCheckMillis = Long.MIN_VALUE;

    public HeadDirectory(
            ZoneContext context, ZoneNetwork network, RowTable.Source tables, DenyList denied, int maxHeads) {
        this.context = context;
        this.network = network;
        this.denied = denied;
        this.maxHeads = maxHeads;
        this.overflow = Collections.synchronizedMap(new BoundedMap<>(Math.min(maxHeads / 2, MAX_OVERFLOW)));
        this.table = tables.open("directory", FORMAT);
        this.reserve = new HeadReserve(tables, maxHeads);
        reserve.zones().stream()
                .filter(it -> !table.keys().contains(it))
                .toList()
                .forEach(reserve::release);
        this.schedule = new Schedule(context);
        table.keys().forEach(zone -> schedule.wake(zone, context.jitter(Intervals.MINUTE + size() * Intervals.SECOND)));
    }

    /** After each comparison with the other directories, the listener is given the zone's highest head. */
    public void reportTo(Consumer<ZoneHead> headListener) {
        listener = headListener;
    }

    public Optional<Listing> find(Bytes32 zone) {
        return table.get(zone).or(() -> Optional.ofNullable(overflow.get(zone)));
    }

    public ZoneReply put(ZoneHead head, List<Holder> holders) {
        return put(head, holders, network.ring());
    }

    private synchronized ZoneReply put(ZoneHead head, List<Holder> holders, ZoneRing ring) {
        Bytes32 zone = head.zone().hash();
        Optional<Listing> old = find(zone);
        if (denied.contains(zone)
                || !context.accepts(head)
                || (old.isEmpty() && !ring.mayBeDirectory(context.self(), head.zone()))) {
            return ZoneReply.Refusal.NO_CONSENT;
        }
        if (old.isPresent()
                && head.compareTo(old.get().head()) < 0
                && !context.isMisdated(old.get().head())) {
            return ZoneReply.Refusal.OUTDATED;
        }
        Listing listing =
                new Listing(head, merge(head, old.map(Listing::holders).orElse(List.of()), holders, ring));
        if (!table.keys().contains(zone) && !makeRoom(head, holders, ring)) {
            overflow.put(zone, listing);
            context.count(ZoneEvent.DIRECTORY_FULL);
            return ZoneReply.Refusal.FULL;
        }
        if (overflow.remove(zone) != null || !old.equals(Optional.of(listing))) {
            table.put(zone, listing);
        }
        summarize(head, ring.directories(head.zone()));
        schedule.wake(zone, context.jitter(Intervals.DAY));
        return new ZoneReply.Done();
    }

    /** Keys are free, so made-up holders displace neither named mirrors, nor known nodes, nor those that came first. */
    private List<Holder> merge(ZoneHead head, List<Holder> stored, List<Holder> added, ZoneRing ring) {
        Map<NodeId, Holder> newest = new LinkedHashMap<>();
        Stream.concat(stored.stream(), added.stream())
                .filter(HolderRecords.validFor(head, context.nowMillis()))
                .forEach(it -> newest.merge(it.holder(), it, (a, b) -> b.untilCycle() > a.untilCycle() ? b : a));
        return newest.values().stream()
                .sorted(Comparator.comparing((Holder it) -> !head.mirrors().contains(it.holder()))
                        .thenComparing(it -> !ring.knows(it.holder())))
                .limit(HolderRecords.MAX_PER_ZONE)
                .toList();
    }

    private void summarize(ZoneHead head, List<NodeId> directories) {
        List<NodeId> informed = Stream.concat(directories.stream(), informedOf(head).stream())
                .distinct()
                .limit(MAX_INFORMED)
                .toList();
        summaries.put(
                head.zone().hash(),
                new Summary(
                        head.zone(),
                        head.hash(),
                        informed,
                        head.version().equals(ZoneVersion.FIRST) ? head.expiresAtMillis() : Long.MAX_VALUE));
    }

    private List<NodeId> informedOf(ZoneHead head) {
        Summary summary = summaries.get(head.zone().hash());
        return summary != null && summary.head().equals(head.hash()) ? summary.informed() : List.of();
    }

    private boolean makeRoom(ZoneHead head, List<Holder> holders, ZoneRing ring) {
        List<NodeId> vouching = holders.stream()
                .filter(HolderRecords.vouchesFor(head, context.nowMillis()))
                .map(Holder::holder)
                .toList();
        return !isFull()
                || (evictOne() && !isFull())
                || reserve.take(head.zone().hash(), vouching, ring);
    }

    private boolean evictOne() {
        long now = context.confirmedMillis();
        Optional<Summary> expired = summaries.values().stream()
                .filter(it -> it.evictableAtMillis() <= now)
                .findFirst();
        expired.ifPresent(it -> remove(it.zone().hash()));
        return expired.isPresent();
    }

    public synchronized void remove(Bytes32 zone) {
        table.remove(zone);
        reserve.release(zone);
        summaries.remove(zone);
        overflow.remove(zone);
    }

    public int size() {
        return table.keys().size();
    }

    public boolean isFull() {
        return size() - reserve.zones().size() >= maxHeads;
    }

    /** From one thread. */
    public void tick() {
        if (!summaries.isEmpty() && context.steadyMillis() >= nextRingCheckMillis) {
            nextRingCheckMillis = context.steadyMillis() + RING_CHECK_MILLIS;
            ZoneRing ring = network.ring();
            if (!ring.equals(lastRing)) {
                lastRing = ring;
                summaries.forEach((zone, it) -> {
                    if (!it.informed().containsAll(ring.directories(it.zone()))) {
                        schedule.wake(zone, 0);
                    }
                });
            }
        }
        schedule.runDue(this::visit);
    }

    private long visit(Bytes32 zone) {
        Optional<Listing> listing = unlessObsolete(zone);
        if (listing.isEmpty()) {
            return Schedule.NEVER;
        }
        HeadClient client = new HeadClient(context, network, Isolation.PUBLIC);
        List<NodeId> directories =
                network.ring().directories(listing.get().head().zone());
        List<NodeId> newcomers = new ArrayList<>(directories);
        newcomers.removeAll(informedOf(listing.get().head()));
        HeadAnswers answers =
                client.sample(listing.get().head(), newcomers.isEmpty() ? directories : newcomers, List.of());
        ZoneHead head = answers.above(listing.get().head()).orElse(listing.get().head());
        put(head, List.of());
        listener.accept(head);
        if (!head.equals(listing.get().head()) && !answers.directories().equals(directories)) {
            // The other directories may lack it too.
            return 0;
        }
        List<NodeId> lacking = answers.lacking(head);
        Set<NodeId> stored = client.put(
                head,
                listing.get().holders(),
                lacking.stream().filter(answers.reached()::contains).toList(),
                List.of());
        boolean mostHaveIt =
                2 * (lacking.size() - stored.size()) < answers.directories().size();
        return schedule.delayAfter(zone, mostHaveIt, Intervals.DAY);
    }

    private synchronized Optional<Listing> unlessObsolete(Bytes32 zone) {
        Optional<Listing> listing = table.get(zone).filter(it -> !context.isObsolete(it.head()));
        if (listing.isEmpty()) {
            remove(zone);
        }
        return listing;
    }
}
