package org.nonos.mesh.gateway.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.gateway.follow.FollowStatus.Phase.CURRENT;
import static org.nonos.mesh.gateway.follow.FollowStatus.Phase.FAILED;
import static org.nonos.mesh.gateway.follow.FollowStatus.Phase.FETCHING;
import static org.nonos.mesh.gateway.follow.FollowStatus.Phase.WAITING;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gateway.zone.InlineExecutor;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.message.ZoneRequest;
import org.nonos.mesh.gateway.zone.node.VirtualMesh;
import org.nonos.mesh.gateway.zone.node.VirtualNode;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.zone.ZoneLink;

/** Follows real zones in virtual time. The tests call the steps that the two threads of a follow would. */
class RolloutTest {

    private static final Bytes32 ONE = capsule(1);
    private static final Bytes32 TWO = capsule(2);
    private static final Bytes32 THREE = capsule(3);

    private final FakeHost host = new FakeHost();
    private VirtualMesh mesh;
    private VirtualNode owner;
    private VirtualNode node;
    private FollowSpec spec;
    private FollowTable table;
    private Rollout rollout;

    private static Bytes32 capsule(int number) {
        return Hashes.sha256(new byte[] {(byte) number});
    }

    @BeforeEach
    void publishTheFirstVersion(@TempDir Path folder) {
        mesh = new VirtualMesh(folder, 1);
        mesh.encodes = false;
        owner = mesh.add();
        mesh.add();
        node = mesh.visitor();
        point(ONE);
    }

    private void point(Bytes32 capsule) {
        owner.setLabel("shop", "stable", capsule.hex());
        mesh.advance(Intervals.SECOND);
    }

    private FollowSpec spec(String entry) {
        String link = ZoneLink.to(owner.owned("shop").address()).secretText();
        return FollowSyntax.list(List.of(entry + " link=" + link), it -> it).getFirst();
    }

    private void restart(FollowSpec... declared) {
        node.restart();
        host.served.clear();
        ZoneContext context = new ZoneContext(
                new IdentityKey(new byte[IdentityKey.SEED_BYTES]),
                new Realm("zones"),
                () -> mesh.nowMillis() + node.clockAheadMillis,
                mesh::nowMillis,
                new Random(1),
                new InlineExecutor(new VirtualTime()),
                _ -> {});
        table = new FollowTable(
                context, new ZoneLabels(node.roles), host, node.storage.keys(), List.of(declared), false);
    }

    private void boot(String options) {
        spec = spec("start stable.shop " + options);
        restart(spec);
        rollout = table.require(spec.name()).rollout();
    }

    private void follow(String options) {
        boot(options);
        round();
    }

    private void round() {
        rollout.lookUp(true);
        rollout.advance();
    }

    private void rollOut(Bytes32 capsule) {
        point(capsule);
        round();
    }

    private void pass(long millis) {
        mesh.advance(millis);
        rollout.advance();
    }

    private void assertServes(Bytes32 capsule, FollowStatus.Phase phase) {
        assertThat(host.served.values()).containsExactly(capsule);
        assertThat(rollout.status().phase()).isEqualTo(phase);
        assertThat(rollout.state().running().map(Release::capsule)).contains(capsule);
    }

    @Test
    void onlyThePreviousVersionStaysPinnedAndGoingBackFetchesNothing() {
        follow("listed");
        rollOut(TWO);
        rollOut(THREE);
        rollOut(TWO);

        assertServes(TWO, CURRENT);
        assertThat(host.fetched).containsExactly(ONE, TWO, THREE);
        assertThat(host.pinned()).containsExactlyInAnyOrder(TWO, THREE);
        assertThat(host.copyOf(ONE)).isEqualTo(CapsuleHost.Copy.MISSING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fetch", "check", "probe", "serve"})
    void aFailedStepKeepsTheOldVersionAlsoAfterARestart(String step) {
        follow("");
        host.failAt(step, true);
        rollOut(TWO);
        assertServes(ONE, FAILED);
        assertThat(rollout.status().problem().orElseThrow()).hasMessageContaining(step);

        host.beforeStep = _ -> {};
        boot("");
        assertServes(ONE, FETCHING);
        round();
        assertServes(TWO, CURRENT);
    }

    @Test
    void aKillAtAnyPointOfASwitchLeavesAWholeVersionAndNoStrayPin() {
        follow("");
        rollOut(TWO);
        int steps = 0;
        for (boolean killed = true; killed; steps++) {
            Bytes32 old = capsule(steps + 2);
            Bytes32 next = capsule(steps + 3);
            point(next);
            killed = roundKilledAfter(steps);
            boolean wasShown = host.served.containsValue(next);

            boot("");
            assertThat(host.served.values())
                    .as("killed after %d steps", steps)
                    .singleElement()
                    .isIn(next, wasShown ? next : old)
                    .isIn(host.pinned());
            round();
            table.sweep();
            assertServes(next, CURRENT);
            assertThat(host.pinned()).containsExactlyInAnyOrder(old, next);
        }
        assertThat(steps).isGreaterThan(10);
    }

    /** Every write to the disk and every call of the host is a step. */
    private boolean roundKilledAfter(int steps) {
        node.writesUntilKilled = steps;
        host.beforeStep = _ -> {
            if (--node.writesUntilKilled < 0) {
                throw new VirtualNode.Killed();
            }
        };
        try {
            round();
            return false;
        } catch (VirtualNode.Killed _) {
            return true;
        } finally {
            host.beforeStep = _ -> {};
        }
    }

    @Test
    void anOldHeadIsRefused() {
        VirtualNode behind = mesh.add();
        point(ONE);
        follow("");
        LabelSource.Sighting old = rollout.lookUp(false);
        behind.partition = 1;
        mesh.discover();
        rollOut(TWO);

        node.partition = 1;
        assertThat(new ZoneLabels(behind.roles).lookUp(spec, false).capsule()).contains(ONE);
        follow("");
        rollout.saw(old);
        rollout.advance();

        assertServes(TWO, CURRENT);
        assertThat(rollout.status().lookupProblem()).isPresent();
    }

    @Test
    void aPartitionedNodeKeepsItsVersionSaysItsAgeAndCatchesUp() {
        follow("");
        node.online = false;
        rollOut(TWO);
        assertThat(rollout.status().stale()).isFalse();
        pass(3 * Intervals.HOUR);
        round();
        assertServes(ONE, CURRENT);
        assertThat(rollout.status().stale()).isTrue();
        assertThat(rollout.status().ageMillis() / Intervals.HOUR).isEqualTo(3);

        node.online = true;
        round();
        assertServes(TWO, CURRENT);
        assertThat(rollout.status().stale()).isFalse();
    }

    @Test
    void anExpiredLabelStopsNothingAndStartsNothing() {
        follow("delay=1h");
        rollOut(TWO);
        owner.online = false;
        pass(rollout.state().seen().expiresAtMillis() - mesh.nowMillis() + Intervals.DAY);

        assertThat(host.served.values()).containsExactly(ONE);
        assertThat(rollout.status().stale()).isTrue();
        assertThat(rollout.status().lookupProblem().orElseThrow()).contains("expired");
    }

    @Test
    void aDelayOutlastsARestartAndARenewal() {
        follow("delay=10m");
        rollOut(TWO);
        pass(9 * Intervals.MINUTE);
        point(TWO);
        follow("delay=10m");
        assertServes(ONE, WAITING);

        pass(Intervals.MINUTE);
        assertServes(TWO, CURRENT);
    }

    @Test
    void eachVersionDrawsItsOwnDelayAndAShorterSettingCutsIt() {
        follow("delay=1m..10m");
        List<Long> delays = new ArrayList<>();
        for (int number = 2; number < 6; number++) {
            rollOut(capsule(number));
            delays.add(rollout.state().switchAtMillis() - mesh.nowMillis());
        }
        assertThat(delays)
                .doesNotHaveDuplicates()
                .allMatch(it -> it >= Intervals.MINUTE && it <= 10 * Intervals.MINUTE);

        follow("");
        assertServes(capsule(5), CURRENT);
    }

    @Test
    void aVersionThatIsTakenBackDuringItsDelayNeverRuns() {
        follow("delay=10m");
        rollOut(TWO);
        point(ONE);
        pass(10 * Intervals.MINUTE);

        assertServes(ONE, CURRENT);
    }

    @Test
    void aVersionThatIsReplacedDuringItsProbeNeverRuns() {
        follow("");
        host.beforeStep = step -> {
            if (step.equals("probe")) {
                point(THREE);
                rollout.lookUp(false);
            }
        };
        rollOut(TWO);
        assertServes(ONE, FETCHING);

        rollout.advance();
        assertServes(THREE, CURRENT);
    }

    @Test
    void aFaultOfTheNetworkIsRetriedAndReportedOnlyIfItLasts() {
        follow("");
        host.failAt("fetch", false);
        rollOut(TWO);
        assertServes(ONE, FETCHING);
        for (int attempt = 0; attempt < 3; attempt++) {
            pass(rollout.advance());
        }
        assertServes(ONE, FAILED);

        host.beforeStep = _ -> {};
        pass(rollout.advance());
        assertServes(TWO, CURRENT);
    }

    @Test
    void theRunningVersionMustMeetNewTerms() {
        follow("allow=clock");
        follow("allow=clock,random");
        assertServes(ONE, CURRENT);

        host.failAt("check", true);
        boot("");
        assertThat(host.served).isEmpty();
        round();
        assertThat(host.served).isEmpty();
        assertThat(rollout.status().phase()).isEqualTo(FAILED);
    }

    @Test
    void aLostCopyIsFetchedAgain() {
        follow("");
        host.copies.clear();
        rollout.advance();

        assertThat(host.pinned()).containsExactly(ONE);
    }

    @Test
    void aRemovedEntryReleasesOnlyWhatNobodyElseNeeds() {
        host.copies.put(ONE, CapsuleHost.Copy.PINNED);
        follow("");
        rollOut(TWO);
        rollOut(THREE);
        FollowSpec seed = spec("seed stable.other");
        table.put(seed);

        restart();
        table.sweep();
        assertThat(host.served).isEmpty();
        assertThat(table.statuses()).map(it -> it.state().spec()).containsExactly(seed);
        assertThat(host.pinned()).containsExactlyInAnyOrder(ONE, THREE);

        table.remove(seed.name());
        assertThat(host.pinned()).containsExactly(ONE);
    }

    @Test
    void aRecheckOfAQuietLabelIsOneRequest() {
        follow("");
        List<ZoneRequest> requests = new ArrayList<>();
        node.beforeRequest = requests::add;
        round();

        assertThat(requests).hasSize(1);
    }
}
