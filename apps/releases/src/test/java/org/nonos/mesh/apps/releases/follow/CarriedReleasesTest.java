package org.nonos.mesh.apps.releases.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.releases.file.CarrierAnnouncer;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.store.CarriedHeads;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.rollout.signal.CarrierSignals;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneVersion;

/** The follower and the carrier are a site that reaches none of the zone's directories. */
@Tag("slow")
class CarriedReleasesTest extends WithSignals {

    private VirtualNode carrier;

    private void followAndCutOff(String entry) {
        follow(entry);
        CarrierListener listener = new CarrierListener(
                new AllFollows(table, new FolderTable(table, _ -> table.parts().labels(), (_, _) -> {
                    throw new AssertionError("No folder is followed.");
                })));
        table.inbox().subscribe(listener::wake);
        node.roles.resolver().askCarriers(zone -> CarrierAnnouncer.carriersOf(zone, table.inbox(), node.id));
        owner.partition = 1;
        List<VirtualNode> others = Stream.generate(mesh::add).limit(8).toList();
        mesh.discover();
        List<NodeId> directories =
                mesh.ring(0).directories(owner.owned("shop").address().id());
        carrier = others.stream()
                .filter(it -> !directories.contains(it.id))
                .findFirst()
                .orElseThrow();
        carrier.roles.responder().showCarried(carrier.roles.resolver().carried()::listed);
        mesh.nodes
                .values()
                .forEach(it -> it.online = List.of(owner, carrier, node).contains(it));
    }

    /** The owner is alone, so her own signals reach nobody. */
    @Override
    public boolean gossip(Holder record) {
        return true;
    }

    private ZoneVersion bring(int number, VirtualNode to, boolean listed) {
        point(number);
        ZoneHead head = owner.owned("shop").published();
        to.roles.resolver().carried().put(new CarriedHeads.Carried(head, mesh.nowMillis(), listed));
        return head.version();
    }

    private void signal(ZoneVersion version) {
        CarrierSignals signals = CarrierSignals.of(owner.owned("shop").address());
        long untilCycle = CYCLES.cycleAt(mesh.nowMillis()) + 100;
        deliver(signals.carrier(carrier.id, untilCycle));
        deliver(signals.carried(version, untilCycle));
    }

    @Test
    void aFollowTakesTheHeadFromACarrierThatIsNoDirectory() {
        followAndCutOff("seed stable.shop");
        for (int number : List.of(2, 3, 1)) {
            signal(bring(number, carrier, true));
            run(3);
            assertThat(running()).isEqualTo(capsule(number));
        }
    }

    @Test
    void aCarrierThatIsNotListedShowsNothing() {
        followAndCutOff("seed stable.shop");
        signal(bring(2, carrier, false));
        run(10);

        assertThat(running()).isEqualTo(capsule(1));
    }

    @Test
    void aFloodOfFalseSignalsCostsAFewLookups() {
        followAndCutOff("seed stable.shop");
        int before = requests();
        signal(new ZoneVersion(1, 100));
        run(600);
        int ofOneSignal = requests() - before;

        for (int minute = 1; minute <= 120; minute++) {
            signal(new ZoneVersion(1, 100 + minute));
            run(60);
        }

        // The pauses double from two minutes on, so at most seven further signals are heeded.
        assertThat(ofOneSignal).isPositive();
        assertThat(requests() - before).isLessThanOrEqualTo(8 * ofOneSignal);
    }

    @Test
    void aLoneNodeSwitchesAfterADelayOfDays() {
        followAndCutOff("seed stable.shop delay=3d");
        bring(2, node, true);
        table.check(NAME);
        run(1);
        assertThat(running()).isEqualTo(capsule(1));

        mesh.advance(3 * Intervals.DAY);
        run(5);
        assertThat(running()).isEqualTo(capsule(2));
    }
}
