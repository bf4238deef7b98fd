package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.discovery.ExchangeMessage;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.topology.DoorList;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.routing.RoutingLimits;
import org.nonos.mesh.routing.topology.DoorTable;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** Laptops wake with expired door lists, while an attacker sends every server lists of ever new keys. */
@Tag("slow")
class DoorFloodTest {

    private static final int SERVERS = 24;
    private static final int LAPTOPS = 5;
    private static final int TABLE_SIZE = 128;

    private final SplittableRandom random = new SplittableRandom(TappedMesh.SEED);

    @Test
    void establishedLaptopsAreReachedThoughEveryTableIsFull() {
        TappedMesh.run(SERVERS, 0, PlantedFault.NONE, mesh -> {
            List<SimulatedNode> servers = List.copyOf(mesh.population.all());
            List<SimulatedNode> established = joinLaptops(mesh);
            mesh.time.passMillis(120_000);
            mesh.population.all().forEach(SimulatedNode::kill);
            mesh.time.passMillis(DoorList.LIFE_MILLIS);
            mesh.routingLimits = smallTables();
            servers.forEach(mesh.population::start);
            mesh.time.passMillis(180_000);

            SimulatedNode attacker = mesh.population.add(Conduct.HONEST, true);
            servers.forEach(attacker::dial);
            flood(attacker);
            mesh.time.passMillis(180_000);
            assertThat(servers)
                    .allSatisfy(server -> assertThat(server.disk(Layer.ROUTING)
                                    .rows(List.of(DoorTable.TABLE))
                                    .size())
                            .isEqualTo(TABLE_SIZE));
            established.forEach(mesh.population::start);

            mesh.time.passMillis(120_000);

            assertThat(reachedShare(mesh, servers, established)).isGreaterThanOrEqualTo(0.99);
        });
    }

    private static List<SimulatedNode> joinLaptops(TappedMesh mesh) {
        return Stream.generate(() -> mesh.population.join(Conduct.HONEST, false))
                .limit(LAPTOPS)
                .toList();
    }

    private void flood(SimulatedNode attacker) {
        for (NodeId peer : attacker.links().keySet()) {
            byte[] seed = new byte[IdentityKey.SEED_BYTES];
            random.nextBytes(seed);
            IdentityKey key = new IdentityKey(seed);
            sendRecord(attacker, peer, key);
            GossipItem list = new GossipItem(
                    GossipKind.ROLL_LINE,
                    DoorList.signed(key, attacker.clocks().wallMillis(), List.of(attacker.id()))
                            .encode());
            attacker.send(
                    List.of(peer),
                    Layer.GOSSIP,
                    GossipFrame.Push.MESSAGE,
                    GossipFrameCodec.encode(new GossipFrame.Push(List.of(list), 0)));
        }
        attacker.after(4_000_000, () -> flood(attacker));
    }

    /** The lists of known nodes displace those of unknown ones. */
    private static void sendRecord(SimulatedNode attacker, NodeId peer, IdentityKey key) {
        NodeFacts facts = SampleRecords.nodeFacts(key.nodeId())
                .realmTag(NodeFacts.tagOf(MeshSettings.REALM))
                .capabilities(Capability.bits(Capability.all()))
                .storageClass(30)
                .bandwidthClass(30)
                .build();
        byte[] record = NodeRecord.sign(facts, new Stamp(1, attacker.clocks().wallMillis(), 86_400), null, key)
                .encode();
        ExchangeMessage message = new ExchangeMessage.Records(List.of(new ExchangeMessage.Item(record, List.of())));
        attacker.send(List.of(peer), Layer.DISCOVERY, message.number(), message.encode());
    }

    /** Of circuits from each server to each laptop. */
    private static double reachedShare(TappedMesh mesh, List<SimulatedNode> servers, List<SimulatedNode> laptops) {
        List<Boolean> outcomes = new ArrayList<>();
        servers.forEach(server -> laptops.forEach(laptop -> server.program()
                .routing(new RoutingInput.AcquireSet(
                        answer -> outcomes.add(answer.isOk()),
                        List.of(laptop.id()),
                        1,
                        Set.of(),
                        FareOrder.USUAL,
                        CircuitPurpose.GENERAL,
                        ""))));
        mesh.time.passMillis(Attempts.DEADLINE_MILLIS);
        System.out.println(Collections.frequency(outcomes, true) + " of " + SERVERS * LAPTOPS + " circuits");
        return Collections.frequency(outcomes, true) / (double) (SERVERS * LAPTOPS);
    }

    private static RoutingLimits smallTables() {
        RoutingLimits usual = RoutingLimits.DEFAULT;
        return new RoutingLimits(
                TABLE_SIZE,
                usual.maxCircuits(),
                usual.maxBuilding(),
                usual.maxWaiting(),
                usual.idlePerDestination(),
                usual.acquireMillis(),
                usual.hopMillis(),
                usual.circuitLifeMillis(),
                usual.idleMillis(),
                usual.buildAttempts(),
                usual.createsPerSecondPerPeer(),
                usual.createBurstPerPeer(),
                usual.createsPerSecond(),
                usual.createBurst(),
                usual.linkStateMillis(),
                usual.linkStateLifeMillis());
    }
}
