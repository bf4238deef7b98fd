package org.nonos.mesh.apps.releases.file;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.releases.signal.SignalInbox;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.apps.sharing.zone.remote.HeadClient;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.DescriptorRing;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.signal.CarrierSignals;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneHead;

/**
 * Tells the other nodes of a site about the heads that files have brought here. It signals that this node can be asked, and gives the head
 * to the zone's directories that it can reach. A node that was off must hear of the file too, so this is repeated for new neighbours, until
 * ordinary lookups would find the head or a later one.
 */
public final class CarrierAnnouncer {

    /** Lookups take a carrier from its signal, so the next signal must come within the life of the last. */
    private static final long LIFE_MILLIS = 100 * Intervals.MINUTE;

    /** Gossip drops a record that it has seen, so successive rounds use this many different lives, which are a minute apart. */
    private static final int LIVES = 16;

    private static final long REPEAT_MILLIS = 80 * Intervals.MINUTE;

    /** A link that keeps breaking must not cause a signal each time. */
    private static final Backoff NEIGHBOUR_PAUSES = new Backoff(2 * Intervals.SECOND, 10 * Intervals.MINUTE);

    /** A lookup asks this many of the nodes that have signalled. */
    private static final int MAX_CARRIERS = 4;

    /** Gives the announcer the node's links and its gossip. */
    public interface Neighbours {

        Set<NodeId> linked();

        /** Gossips the record from this node, and returns false if that has failed. */
        boolean gossip(Holder signal);
    }

    /** Holds how far the announcing of one zone has come. Its lock guards all but the set of directories. */
    private static final class Progress {
        final Set<NodeId> informed = ConcurrentHashMap.newKeySet();
        Set<NodeId> told = Set.of();
        long signalledAtMillis;
        long pauseMillis;
        volatile boolean settled;
    }

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final NodeRoles roles;
    private final ReceivedLabels labels;
    private final Neighbours neighbours;
    private final ProofCycles cycles;
    private final Map<Bytes32, Progress> zones = new ConcurrentHashMap<>();
    private final AtomicLong rounds = new AtomicLong();

    public CarrierAnnouncer(
            ZoneContext context,
            ZoneNetwork network,
            NodeRoles roles,
            ReceivedLabels labels,
            Neighbours neighbours,
            ProofCycles cycles) {
        this.context = context;
        this.network = network;
        this.roles = roles;
        this.labels = labels;
        this.neighbours = neighbours;
        this.cycles = cycles;
        labels.all().forEach(it -> zones.put(it.zone(), new Progress()));
    }

    /** Returns the other nodes that have lately signalled that they carry a head of this zone, the latest first. */
    public static List<NodeId> carriersOf(ZoneAddress zone, SignalInbox inbox, NodeId self) {
        CarrierSignals signals = CarrierSignals.of(zone);
        return inbox.after(0).reversed().stream()
                .flatMap(it -> signals.carrierIn(it.record()).stream())
                .filter(it -> !it.equals(self))
                .distinct()
                .limit(MAX_CARRIERS)
                .toList();
    }

    /** Begins anew with a zone whose file has just arrived. */
    void announceSoon(Bytes32 zone) {
        Progress progress = new Progress();
        zones.put(zone, progress);
        context.executor().execute(() -> advance(zone, progress));
    }

    /** One thread calls this every few seconds. It waits for no other node. */
    public void tick() {
        zones.forEach(this::advance);
    }

    private void advance(Bytes32 zone, Progress progress) {
        synchronized (progress) {
            Set<NodeId> linked = neighbours.linked();
            long sinceMillis = context.steadyMillis() - progress.signalledAtMillis;
            progress.told = progress.told.stream().filter(linked::contains).collect(Collectors.toSet());
            boolean forNeighbour = !progress.told.containsAll(linked)
                    && (progress.pauseMillis == 0 || sinceMillis >= progress.pauseMillis);
            if (!forNeighbour && (linked.isEmpty() || sinceMillis < REPEAT_MILLIS)) {
                return;
            }
            Optional<ZoneHead> head =
                    roles.resolver().carried().listed(zone).filter(it -> !progress.settled && isCurrent(it));
            if (head.isEmpty()) {
                zones.remove(zone, progress);
            } else if (signal(head.get())) {
                progress.told = linked;
                progress.signalledAtMillis = context.steadyMillis();
                progress.pauseMillis = NEIGHBOUR_PAUSES.after(
                        sinceMillis > NEIGHBOUR_PAUSES.after(progress.pauseMillis) + Intervals.MINUTE
                                ? 0
                                : progress.pauseMillis);
                if (forNeighbour) {
                    context.executor().execute(() -> inform(head.get(), progress));
                }
            }
        }
    }

    private boolean isCurrent(ZoneHead head) {
        return head.isLive(context.nowMillis())
                && new HeadCheck(context, roles)
                        .known(head.zone().hash())
                        .filter(it -> it.compareTo(head) > 0)
                        .isEmpty();
    }

    /** Offers are in no tree, so a neighbour that was off needs them again too. */
    private boolean signal(ZoneHead head) {
        long nowMillis = context.nowMillis();
        long untilCycle = cycles.cycleAt(
                nowMillis + LIFE_MILLIS + Math.floorMod(rounds.getAndIncrement(), LIVES) * Intervals.MINUTE);
        labels.offeredNames(head.zone().hash())
                .forEach(it ->
                        neighbours.gossip(Holder.sign(it, cycles.cycleAt(nowMillis), untilCycle, context.signer())));
        return labels.all()
                .filter(it -> it.zone().equals(head.zone().hash()))
                .map(ReceivedLabels.Row::signals)
                .distinct()
                .allMatch(it -> neighbours.gossip(it.carrier(context.self(), untilCycle))
                        && neighbours.gossip(it.carried(head.version(), untilCycle)));
    }

    private void inform(ZoneHead head, Progress progress) {
        List<NodeId> directories = network.ring().directories(head.zone()).stream()
                .filter(it -> !progress.informed.contains(it))
                .toList();
        HeadClient client = new HeadClient(context, network, Isolation.PUBLIC);
        HeadAnswers answers = client.sample(head, directories, List.of());
        List<NodeId> lacking = answers.lacking(head);
        directories.stream().filter(it -> !lacking.contains(it)).forEach(progress.informed::add);
        progress.informed.addAll(client.put(
                head,
                List.of(),
                lacking.stream().filter(answers.reached()::contains).toList(),
                List.of()));
        if (answers.above(head).isPresent() || 2 * progress.informed.size() > DescriptorRing.DIRECTORIES) {
            progress.settled = true;
        }
    }
}
