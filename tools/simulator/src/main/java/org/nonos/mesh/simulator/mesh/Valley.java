package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.nonos.mesh.discovery.DiscoveryLimits;
import org.nonos.mesh.gateway.radio.OwnBeacon;
import org.nonos.mesh.gateway.radio.RNode;
import org.nonos.mesh.gateway.radio.RadioEffect;
import org.nonos.mesh.gateway.radio.Receiver;
import org.nonos.mesh.gateway.radio.Region;
import org.nonos.mesh.gateway.radio.Transmitter;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.simulation.VirtualTime;

/**
 * Whole nodes that all hear each other on one LoRa channel and are switched on in the same second. Five at a time share a village's
 * network, in which they know nothing of each other until they hear a beacon. Frames that overlap are lost to everybody, nobody listens
 * before sending, and a tenth of the rest is lost at each receiver.
 */
final class Valley {

    private static final String PORT = "lora0";
    private static final int VILLAGE_NODES = 5;
    private static final double LOSS = 0.1;
    private static final long LOOK_MILLIS = 250;
    private static final long WINDOW_MILLIS = 600_000;

    /** The radio does not depend on proof cycles, and simulating them is most of the work. */
    private static final ProofCycles CYCLES = ProofCycles.ofSeconds(3_600);

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random;
    private final SimulatedNetwork network;
    private final RNode modem;
    private final List<Station> stations = new ArrayList<>();
    private final List<Transmission> air = new ArrayList<>();
    private long allKnownMillis = -1;

    /** @param heard the receiver's stations, which change only with a frame */
    private record Station(SimulatedNode node, Receiver receiver, Transmitter transmitter, List<NodeId> heard) {}

    private record Transmission(long fromMillis, long toMillis) {}

    /**
     * @param allKnownMillis when each had heard all others; -1 if never
     * @param busiestShare of the channel, in any ten minutes
     * @param unlinked nodes that lack a link to one of their village
     */
    record Outcome(long allKnownMillis, double busiestShare, double meanShare, int frames, long unlinked) {}

    Valley(int spreadingFactor, long seed) {
        this.random = new SplittableRandom(seed);
        this.network = new SimulatedNetwork(time, random.split(), 0);
        this.modem = new RNode(Region.EU868, spreadingFactor, 14);
        network.partition((a, b) -> a.number() / VILLAGE_NODES == b.number() / VILLAGE_NODES);
    }

    Outcome run(int count, long millis) {
        MeshSettings settings = new MeshSettings(
                CYCLES,
                0,
                PlantedFault.NONE,
                Cryptography.STAND_IN,
                RadiusRule.ALWAYS_ZERO,
                DiscoveryLimits.DEFAULTS.maxRecords());
        return settings.cryptography().within(() -> {
            IntStream.range(0, count).forEach(number -> add(number, settings));
            time.passMillis(millis);
            long busiest = air.stream()
                    .mapToLong(first -> busyMillis(first.fromMillis, first.fromMillis + WINDOW_MILLIS))
                    .max()
                    .orElse(0);
            long unlinked = stations.stream()
                    .filter(one -> stations.stream()
                            .anyMatch(other -> !one.equals(other)
                                    && one.node.reaches(other.node)
                                    && !one.node.isLinked(other.node.id())))
                    .count();
            return new Outcome(
                    allKnownMillis,
                    (double) busiest / WINDOW_MILLIS,
                    (double) busyMillis(0, millis) / millis,
                    air.size(),
                    unlinked);
        });
    }

    /** Overlapping frames count twice. */
    private long busyMillis(long fromMillis, long toMillis) {
        return air.stream()
                .mapToLong(it -> Math.max(0, Math.min(toMillis, it.toMillis) - Math.max(fromMillis, it.fromMillis)))
                .sum();
    }

    private void add(int number, MeshSettings settings) {
        SimulatedNode node = new SimulatedNode(
                new SimulatedNode.Traits(number, true, 0, Conduct.HONEST), random.split(), time, network);
        network.add(node);
        node.start(settings);
        OwnBeacon own = new OwnBeacon(
                MeshSettings.REALM,
                node.key(),
                Endpoint.parse(node.endpoint()).asOptional().stream().toList(),
                0);
        Station station = new Station(
                node,
                new Receiver(MeshSettings.REALM, node.id()),
                new Transmitter(modem, Region.EU868, own, new byte[0], random.split(), 0),
                new ArrayList<>());
        stations.add(station);
        time.afterMillis(random.nextLong(1_000), () -> look(station));
    }

    private void look(Station station) {
        station.transmitter.next(station.heard, station.node.clocks()).ifPresent(frame -> {
            Transmission sent =
                    new Transmission(time.nowMillis(), time.nowMillis() + modem.airMicros(frame.length) / 1_000);
            air.add(sent);
            time.afterMillis(sent.toMillis - sent.fromMillis, () -> arrive(station, sent, frame));
        });
        time.afterMillis(LOOK_MILLIS, () -> look(station));
    }

    private void arrive(Station from, Transmission sent, byte[] frame) {
        if (busyMillis(sent.fromMillis, sent.toMillis) > sent.toMillis - sent.fromMillis) {
            return;
        }
        for (Station to : stations) {
            if (!to.equals(from) && random.nextDouble() >= LOSS) {
                to.receiver.hear(PORT, frame, to.node.clocks(), effect -> carryOut(to, effect));
                to.heard.clear();
                to.heard.addAll(to.receiver.stations().on(PORT));
            }
        }
        if (allKnownMillis < 0
                && stations.stream().allMatch(it -> it.receiver.stations().all().size() == stations.size() - 1)) {
            allKnownMillis = time.nowMillis();
        }
    }

    private void carryOut(Station station, RadioEffect effect) {
        switch (effect) {
            case RadioEffect.News _ -> station.transmitter.news();
            case RadioEffect.Dial(NodeId peer, List<String> endpoints) -> network.dial(station.node, peer, endpoints);
            default -> throw new IllegalStateException("honest beacons led to " + effect);
        }
    }
}
