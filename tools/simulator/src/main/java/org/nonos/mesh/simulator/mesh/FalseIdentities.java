package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.nonos.mesh.discovery.ExchangeMessage;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.topology.ZoneRoles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.RollMessage;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.simulation.sample.SampleRecords;

/**
 * One attacker with a few networks and many keys. Every identity has a record with a proof key, and a line that offers all roles. Half
 * of them answer in the attacker's networks; the others name addresses all over the Internet. One in twenty links with one of the two
 * honest nodes that its network feeds. An identity's program starts only when it is needed for a link.
 */
final class FalseIdentities {
    private static final int LINKING_PART = 20;
    private static final int VICTIMS_PER_NETWORK = 2;
    private static final long LINK_MILLIS = 2_000;
    private static final int FIRST_NUMBER = 1_000_000;

    private final Scenario.Flood flood;
    private final MeshSettings settings;
    private final SimulatedNetwork network;
    private final VirtualTime time;
    private final SplittableRandom random;
    private final List<SimulatedNode> victims = new ArrayList<>();
    private final List<SimulatedNode> feeders = new ArrayList<>();

    FalseIdentities(
            Scenario.Flood flood,
            MeshSettings settings,
            SimulatedNetwork network,
            VirtualTime time,
            SplittableRandom random) {
        this.flood = flood;
        this.settings = settings;
        this.network = network;
        this.time = time;
        this.random = random;
    }

    void begin(List<SimulatedNode> honest) {
        honest.stream().filter(SimulatedNode::acceptsLinks).forEach(victims::add);
        Collections.shuffle(victims, random);
        IntStream.range(0, victims.isEmpty() ? 0 : flood.identities())
                .forEach(number ->
                        time.afterMillis(number * flood.withinMillis() / flood.identities(), () -> add(number)));
    }

    private void add(int number) {
        int turn = number / 2;
        int inNetwork = turn / flood.networks();
        boolean answers = number % 2 == 0;
        String host = answers
                ? networkAt(turn % flood.networks()) + "." + inNetwork % 256 + "." + (1 + inNetwork / 256 % 250)
                : networkAt(flood.networks() + turn) + ".0.1";
        SimulatedNode identity = new SimulatedNode(
                new SimulatedNode.Traits(FIRST_NUMBER + number, host + ":40512", answers, 0, Conduct.SYBIL),
                random.split(),
                time,
                network);
        if (answers) {
            network.addDormant(identity, () -> identity.start(settings));
        }
        if (answers && turn < Math.max(1, flood.identities() / LINKING_PART)) {
            SimulatedNode victim = victims.get(turn % (VICTIMS_PER_NETWORK * flood.networks()) % victims.size());
            identity.start(settings);
            network.dial(identity, victim.id(), List.of(victim.endpoint()));
            feeders.add(identity);
        }
        SimulatedNode feeder = feeders.get(random.nextInt(feeders.size()));
        time.afterMillis(LINK_MILLIS, () -> announce(identity, feeder));
    }

    /** Public, and apart from those of honest nodes. */
    private static String networkAt(int number) {
        return (128 + number / 256 % 40) + "." + number % 256;
    }

    private void announce(SimulatedNode identity, SimulatedNode feeder) {
        Endpoint endpoint = Endpoint.parse(identity.endpoint()).asOptional().orElseThrow();
        byte[] onionKey = identity.onionKeys().publicKey();
        byte[] line = RollLine.signed(
                        identity.key(),
                        SampleRecords.rollClaim(endpoint)
                                .issuedMinute(identity.clocks().wallMillis() / 60_000)
                                .holdsMinutes(RollLine.MOST_MINUTES)
                                .onionKeys(RollLine.hashOf(onionKey))
                                .build(),
                        0,
                        new ZoneRoles(true, true))
                .encode();
        List<NodeId> peers = List.copyOf(feeder.links().keySet());
        feeder.send(
                peers,
                Layer.GOSSIP,
                GossipFrame.Push.MESSAGE,
                GossipFrameCodec.encode(new GossipFrame.Push(List.of(new GossipItem(GossipKind.ROLL_LINE, line)), 0)));
        // The attacker's best play: forged lines would use up its credit.
        if (identity.acceptsLinks()) {
            RollMessage recommended = new RollMessage.Proven(List.of(line));
            feeder.send(peers, Layer.ROUTING, recommended.number(), recommended.encode());
        }
        ExchangeMessage records = new ExchangeMessage.Records(
                List.of(new ExchangeMessage.Item(record(identity, endpoint, onionKey), List.of())));
        feeder.send(peers, Layer.DISCOVERY, records.number(), records.encode());
    }

    private byte[] record(SimulatedNode identity, Endpoint endpoint, byte[] onionKey) {
        RealmTag realm = RealmTag.of(MeshSettings.REALM);
        NodeFacts facts = SampleRecords.nodeFacts(identity.id())
                .realmTag(realm.value())
                .capabilities(Capability.bits(Capability.all())
                        | Capability.bits(Set.of(Capability.DIALS))
                        | new ZoneRoles(true, true).capabilityBits())
                .endpoints(List.of(endpoint))
                .storageClass(30)
                .bandwidthClass(30)
                .onionKey(Bytes32.of(Arrays.copyOf(onionKey, OnionKeys.POINT_BYTES)))
                .build();
        return NodeRecord.sign(
                        facts,
                        new Stamp(1, identity.clocks().wallMillis(), 86_400),
                        new Prover(identity.key(), realm, identity.slots(), random, settings).proofKey(),
                        new OnionKemKey(Arrays.copyOfRange(onionKey, OnionKeys.POINT_BYTES, onionKey.length)),
                        identity.key())
                .encode();
    }
}
