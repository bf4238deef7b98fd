package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.Roll;

/**
 * Reads the roll from peers, and lets them read it: after a start from three, of different introducers where there are
 * such, then from one an hour, so that halves of a mesh that were apart know each other's nodes. All who read on one day
 * begin with the same slice, so newcomers who know a part of the roll know the same part.
 */
final class RollReader {

    private static final int PEERS = 3;
    private static final int MAX_ASKING = 1_024;
    private static final long ANSWER_MILLIS = 10_000;
    private static final long AGAIN_MILLIS = 3_600_000;
    private static final long DAY_MILLIS = 86_400_000;
    /** Who knows so many relays need not know all before it draws from them. */
    private static final int ENOUGH_LINES = 4_096;

    private final Nodes nodes;
    private final Roll roll;
    private final RandomGenerator random;
    private final TokenBuckets<NodeId> answers = new TokenBuckets<>(2, 64, MAX_ASKING);
    private final Map<NodeId, Reading> readings = new HashMap<>();
    private final Set<NodeId> asked = new HashSet<>();
    private int finished;
    private boolean whole;
    private long againAtMillis;

    private static final class Reading {
        private int next;
        private int left = Roll.SLICES;
        private long askedAtMillis;
    }

    RollReader(Nodes nodes, Roll roll, RandomGenerator random) {
        this.nodes = nodes;
        this.roll = roll;
        this.random = random;
    }

    /** As many as were to be read have been, or as many as there are. */
    boolean isWhole() {
        return whole || roll.size() >= ENOUGH_LINES;
    }

    void tick(Clocks clocks, Effects<RoutingEffect> out) {
        long nowMillis = clocks.steadyMillis();
        readings.entrySet().removeIf(reading -> nowMillis - reading.getValue().askedAtMillis > ANSWER_MILLIS);
        if (finished >= PEERS && nowMillis >= againAtMillis) {
            asked.clear();
            finished = PEERS - 1;
        }
        while (finished + readings.size() < PEERS && begin(clocks, out)) {
            // One more.
        }
    }

    long dueAtMillis() {
        long due = Long.MAX_VALUE;
        for (Reading reading : readings.values()) {
            due = Math.min(due, reading.askedAtMillis + ANSWER_MILLIS);
        }
        return due;
    }

    private boolean begin(Clocks clocks, Effects<RoutingEffect> out) {
        List<Relay> open = new ArrayList<>(nodes.linked().stream()
                .filter(peer -> peer.dials() && !asked.contains(peer.id()))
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
        Reading reading = new Reading();
        reading.next = firstSlice(clocks.wallMillis());
        readings.put(peer.id(), reading);
        asked.add(peer.id());
        ask(peer.id(), reading, clocks.steadyMillis(), out);
        return true;
    }

    private NodeId introducer(NodeId peer) {
        return nodes.find(peer).flatMap(Relay::introducer).orElse(peer);
    }

    private static int firstSlice(long nowMillis) {
        long day = Math.max(0, nowMillis) / DAY_MILLIS;
        return Hashes.domain("first-slice", new ByteWriter(8).u63(day).toArray())
                .at(0);
    }

    private static void ask(NodeId peer, Reading reading, long steadyMillis, Effects<RoutingEffect> out) {
        reading.askedAtMillis = steadyMillis;
        out.add(new RoutingEffect.Send(peer, new RollMessage.Ask(reading.next)));
    }

    /** Whether this peer was asked for these slices; then the next are. */
    boolean heard(NodeId peer, RollMessage.Slices slices, Clocks clocks, Effects<RoutingEffect> out) {
        Reading reading = readings.get(peer);
        if (reading == null || reading.next != slices.first()) {
            return false;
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
        }
        return true;
    }

    void answer(NodeId peer, RollMessage.Ask ask, Clocks clocks, Effects<RoutingEffect> out) {
        if (!answers.take(peer, clocks.steadyMillis())) {
            out.add(new RoutingEffect.Refused("roll-rate"));
            return;
        }
        List<byte[]> lines = new ArrayList<>();
        int slices = 0;
        while (slices < Roll.SLICES) {
            List<RollLine> slice = roll.slice((ask.first() + slices) % Roll.SLICES);
            if (slices > 0 && lines.size() + slice.size() > RollMessage.Slices.MOST_LINES) {
                break;
            }
            // Of a roll so long that one slice does not fit, a part is told; gossip brings the rest in time.
            slice.stream().limit(RollMessage.Slices.MOST_LINES).forEach(line -> lines.add(line.encode()));
            slices++;
        }
        out.add(new RoutingEffect.Send(peer, new RollMessage.Slices(ask.first(), slices, lines)));
    }

    void linkDown(NodeId peer) {
        readings.remove(peer);
        asked.remove(peer);
    }
}
