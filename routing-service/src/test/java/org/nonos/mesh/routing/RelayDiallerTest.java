package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Roll;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** A private address on the roll may have come from anywhere, once the node has a distant peer. */
class RelayDiallerTest {

    private static final Endpoint PRIVATE = new Endpoint("192.168.77.50", 9_100);

    private final Nodes nodes = new Nodes(id(0), 100);

    @Test
    void aPrivateEntryIsDialledWithinOneNetworkOrIfDiscoveryKnowsItToBeNear() {
        RollLine.Claim claim = SampleRecords.rollClaim(PRIVATE)
                .issuedMinute(30_000_000)
                .onionKeys(RollLine.hashOf(new byte[1]))
                .build();
        nodes.linkUp(id(1), "192.168.77.2:40511");
        nodes.linkUp(id(2), "192.168.77.3:40511");
        new Roll(new Realm("test"), nodes, 100).add(RollLine.signed(MiniMesh.key(9), claim));
        assertThat(isDialled()).isTrue();

        nodes.linkUp(id(3), "198.51.100.1:40511");
        assertThat(isDialled()).isFalse();
        assertThat(nodes.find(id(9)).orElseThrow().endpoints()).isEmpty();

        nodes.record(id(9), new byte[1], List.of(PRIVATE.text()));
        assertThat(isDialled()).isTrue();
    }

    @Test
    void aSlowNodeWaitsLongerForADialAndProbesNoFurtherRelays() {
        RollLine.Claim claim = SampleRecords.rollClaim(PRIVATE)
                .issuedMinute(30_000_000)
                .onionKeys(RollLine.hashOf(new byte[1]))
                .build();
        nodes.linkUp(id(1), "192.168.77.2:40511");
        Roll roll = new Roll(new Realm("test"), nodes, 100);
        IntStream.range(9, 49).forEach(node -> roll.add(RollLine.signed(MiniMesh.key(node), claim)));
        BuildPace pace = new BuildPace(RoutingLimits.DEFAULT);
        RelayDialler dialler = new RelayDialler(nodes, pace);
        RelayProbes probes = new RelayProbes(nodes, dialler, pace, new Random(1));
        List<RoutingEffect> effects = new ArrayList<>();
        pace.delayed(3_000, 0);

        dialler.wanted(id(9), 0, effects::add);
        dialler.tick(7_999, effects::add);
        assertThat(effects).doesNotContain(new RoutingEffect.RefuseLink(id(9)));
        dialler.tick(8_000, effects::add);
        assertThat(effects).contains(new RoutingEffect.RefuseLink(id(9)));

        effects.clear();
        probes.dialFailed(id(9), 8_000, effects::add);
        assertThat(effects).isEmpty();
        probes.dialFailed(id(10), 60_000, effects::add);
        assertThat(effects).filteredOn(RoutingEffect.Dial.class::isInstance).hasSize(2);
    }

    private boolean isDialled() {
        List<RoutingEffect> effects = new ArrayList<>();
        new RelayDialler(nodes, new BuildPace(RoutingLimits.DEFAULT)).wanted(id(9), 0, effects::add);
        return effects.contains(new RoutingEffect.Dial(id(9), List.of(PRIVATE.text())));
    }
}
