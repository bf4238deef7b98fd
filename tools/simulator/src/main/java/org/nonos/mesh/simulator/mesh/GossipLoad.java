package org.nonos.mesh.simulator.mesh;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nonos.mesh.gossip.GossipCore;
import org.nonos.mesh.gossip.GossipEffect;
import org.nonos.mesh.gossip.GossipInput;
import org.nonos.mesh.gossip.GossipLimits;
import org.nonos.mesh.gossip.ItemVerdict;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedHost;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;

/**
 * A few gossip cores that are given all the items which reach a storer of a far larger mesh. What a node sends depends on
 * its links and on the rate of items, not on how many nodes lie beyond its peers. Every item counts as valid.
 */
final class GossipLoad {

    static final int CORES = 48;
    static final int LINKS = 16;

    private static final long DAY_MICROS = 86_400_000_000L;
    private static final long SETTLING_MILLIS = 600_000;

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random;
    private final Map<NodeId, Peer> peers = new LinkedHashMap<>();
    private final Traffic traffic = new Traffic();
    private long made;
    private long delivered;

    /** Items of one kind that reach a node, at random moments. */
    record Source(GossipKind kind, double perDay, Supplier<byte[]> payload) {}

    /** @param deliveredShare of all items to all cores */
    record Figures(double itemsPerSecond, double bytesPerSecond, double deliveredShare) {}

    /** All of them keep the keys that begin with {@code radius} zero bits. */
    GossipLoad(int radius, SplittableRandom random) {
        this.random = random;
        List<Peer> all = Stream.generate(Peer::new).limit(CORES).toList();
        all.forEach(peer -> peers.put(peer.id, peer));
        Storers storers = new Storers(
                radius,
                all.stream().map(peer -> new Storers.Storer(peer.id, 0, "")).toList());
        for (int links = 0; links < CORES * LINKS / 2; ) {
            Peer one = all.get(links % CORES);
            Peer other = all.get(random.nextInt(CORES));
            if (one != other && !one.wires.containsKey(other.id)) {
                long delayMicros = random.nextLong(5_000, 85_000);
                one.link(other, delayMicros);
                other.link(one, delayMicros);
                links++;
            }
        }
        all.forEach(peer -> peer.loop.tell(new GossipInput.StorersChanged(storers)));
    }

    Figures run(List<Source> sources, long millis) {
        sources.forEach(source -> plan(source, millis));
        time.passMillis(millis + SETTLING_MILLIS);
        return new Figures(
                1e3 * made / millis,
                1e3 * traffic.bytesOf(Layer.GOSSIP) / CORES / millis,
                (double) delivered / CORES / Math.max(1, made));
    }

    private void plan(Source source, long untilMillis) {
        time.after(Math.round(DAY_MICROS / source.perDay() * random.nextExponential()), () -> {
            if (time.nowMillis() < untilMillis) {
                made++;
                List.copyOf(peers.values())
                        .get(random.nextInt(CORES))
                        .loop
                        .tell(new GossipInput.Publish(
                                new GossipItem(source.kind(), source.payload().get()), _ -> true));
                plan(source, untilMillis);
            }
        });
    }

    private final class Peer {
        private final NodeId id =
                NodeId.of(ByteBuffer.allocate(32).putLong(random.nextLong()).array());
        private final Map<NodeId, SimulatedWire> wires = new HashMap<>();
        private final SimulatedLoop<GossipInput, GossipEffect> loop = new SimulatedLoop<>(
                new GossipCore(
                        GossipLimits.defaults(), item -> item.kind() == GossipKind.RECEIPT ? 1 : 0, random.nextLong()),
                new SimulatedDisk(0),
                new SimulatedHost(time, 0).start(),
                this::carryOut);

        private void link(Peer other, long delayMicros) {
            wires.put(other.id, new SimulatedWire(time, () -> delayMicros));
            loop.tell(new GossipInput.LinkUp(other.id, 2 * delayMicros));
        }

        private void carryOut(GossipEffect effect) {
            switch (effect) {
                case GossipEffect.Send(NodeId to, var frame) -> {
                    byte[] payload = GossipFrameCodec.encode(frame);
                    traffic.sent(Layer.GOSSIP, frame.message(), (long) payload.length + SimulatedLink.OVERHEAD_BYTES);
                    Objects.requireNonNull(wires.get(to))
                            .send(
                                    payload.length,
                                    () -> Objects.requireNonNull(peers.get(to))
                                            .loop
                                            .tell(new GossipInput.FrameIn(id, frame.message(), payload)));
                }
                case GossipEffect.Verify it ->
                    loop.schedule(
                            new GossipInput.Verdicts(
                                    it.batch(),
                                    Collections.nCopies(it.tasks().size(), new ItemVerdict.Valid(Optional.empty()))),
                            1);
                case GossipEffect.Wake(long delayMillis) -> loop.schedule(new GossipInput.Tick(), delayMillis);
                case GossipEffect.Deliver _ -> delivered++;
                default -> {
                    // No other layer runs.
                }
            }
        }
    }
}
