package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.Roll;

/**
 * Reads the roll from peers: after a start from three, of different introducers where there are
 * such, then from one an hour, and from those whose roll differs ({@link RollDifferences}). All who read on one day
 * begin with the same slice, so newcomers who know a part of the roll know the same part.
 */
final class RollReader {

    private static final int PEERS = 3;

    private static final long ANSWER_MILLIS = 10_000;
    private static final long AGAIN_MILLIS = 3_600_000;
    private static final long DAY_MILLIS = 86_400_000;
    /** Who knows so many relays need not know all before it draws from them. */
    private static final int ENOUGH_LINES = 4_096;

    /** From so many lines on, the digests of all slices are much shorter than the roll. */
    private static final int DIGESTS_FROM_LINES = 32;

    private final Nodes nodes;
    private final Roll roll;
    private final RandomGenerator random;

    private final Map<NodeId, Reading> readings = new HashMap<>();
    private final Set<NodeId> asked = new HashSet<>();
    private final RollDifferences differences;
    private int finished;
    private boolean whole;
    private long againAtMillis;

    private static final class Reading {
        private int next;
        private int left = Roll.SLICES;
        private long askedAtMillis;
        private int entries;
        private int news;
    }

    RollReader(Nodes nodes, Roll roll, RandomGenerator random) {
        this.nodes = nodes;
        this.roll = roll;
        this.random = random;
        this.differences = new RollDifferences(nodes, roll);
    }

    /** As many as were to be read have been, or as many as there are. */
    boolean isWhole() {
        return whole || roll.size() >= ENOUGH_LINES;
    }

    /** The first readings are under way. */
    boolean isAtFirst() {
        return !whole && !readings.isEmpty();
    }

    void tick(Clocks clocks, Effects<RoutingEffect> out) {
        long nowMillis = clocks.steadyMillis();
        readings.entrySet().removeIf(reading -> nowMillis - reading.getValue().askedAtMillis > ANSWER_MILLIS);
        // Where the last of the first readings fell silent, those before it count.
        whole |= finished > 0 && readings.isEmpty();
        if (finished >= PEERS && nowMillis >= againAtMillis) {
            asked.clear();
            finished = PEERS - 1;
        }
        while (finished + readings.size() < PEERS && begin(clocks, out)) {
            // One more.
        }
        if (readings.size() < PEERS) {
            differences
                    .next(nowMillis)
                    .filter(peer -> !readings.containsKey(peer))
                    .ifPresent(peer -> read(peer, clocks, out));
        }
        if (whole) {
            differences.tell(nowMillis, out);
        }
    }

    long dueAtMillis() {
        long due = differences.dueAtMillis();
        for (Reading reading : readings.values()) {
            due = Math.min(due, reading.askedAtMillis + ANSWER_MILLIS);
        }
        return due;
    }

    private boolean begin(Clocks clocks, Effects<RoutingEffect> out) {
        List<Relay> open = new ArrayList<>(nodes.linked().stream()
                .filter(peer -> peer.isHop() && !asked.contains(peer.id()))
                .toList());
        if (open.isEmpty()) {
            return false;
        }
        Set<NodeId> introducers = new HashSet<>();
        readings.keySet().forEach(peer -> introducers.add(introducer(peer)));
        Collections.shuffle(open, random);
        Relay peer = open.stream()
                .min(Comparator.comparing(node -> introducers.contains(introducer(node.id()))))
                .orElseThrow();
        read(peer.id(), clocks, out);
        return true;
    }

    private void read(NodeId peer, Clocks clocks, Effects<RoutingEffect> out) {
        Reading reading = new Reading();
        reading.next = firstSlice(clocks.wallMillis());
        readings.put(peer, reading);
        asked.add(peer);
        if (roll.size() >= DIGESTS_FROM_LINES) {
            out.add(new RoutingEffect.Send(
                    peer,
                    new RollMessage.SliceDigests(IntStream.range(0, Roll.SLICES)
                            .mapToObj(roll::digest)
                            .toList())));
        }
        ask(peer, reading, clocks.steadyMillis(), out);
    }

    private NodeId introducer(NodeId peer) {
        return nodes.find(peer).flatMap(Relay::introducer).orElse(peer);
    }

    private static int firstSlice(long nowMillis) {
        long day = Math.max(0, nowMillis) / DAY_MILLIS;
        return Hashes.domain("first-slice", new ByteWriter(8).u63(day).toArray())
                .at(0);
    }

    private void ask(NodeId peer, Reading reading, long steadyMillis, Effects<RoutingEffect> out) {
        reading.askedAtMillis = steadyMillis;
        out.add(new RoutingEffect.Send(peer, new RollMessage.Ask(reading.next, roll.digest())));
    }

    void heard(NodeId peer, RollMessage.Digest digest) {
        differences.heard(peer, digest.digest());
    }

    /** @param take is given each entry if this peer was asked for these slices, and says whether gossip had missed it */
    void heard(
            NodeId peer, RollMessage.Slices slices, Predicate<byte[]> take, Clocks clocks, Effects<RoutingEffect> out) {
        Reading reading = readings.get(peer);
        if (reading == null || reading.next != slices.first()) {
            return;
        }
        for (byte[] entry : slices.lines()) {
            reading.entries++;
            reading.news += take.test(entry) ? 1 : 0;
        }
        reading.left -= slices.slices();
        reading.next = (slices.first() + slices.slices()) % Roll.SLICES;
        if (reading.left > 0) {
            ask(peer, reading, clocks.steadyMillis(), out);
        } else {
            readings.remove(peer);
            finished++;
            whole |= finished >= PEERS || readings.isEmpty();
            againAtMillis = clocks.steadyMillis() + AGAIN_MILLIS;
            differences.read(reading.entries, reading.news, clocks.steadyMillis());
        }
    }

    void linkDown(NodeId peer) {
        readings.remove(peer);
        asked.remove(peer);
        differences.linkDown(peer);
    }
}
