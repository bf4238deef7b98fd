package org.nonos.mesh.apps.releases.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.nonos.mesh.apps.releases.node.VirtualReports.reportsOf;
import static org.nonos.mesh.rollout.RolloutStatus.Phase.CURRENT;
import static org.nonos.mesh.rollout.RolloutStatus.Phase.FAILED;
import static org.nonos.mesh.rollout.RolloutStatus.Phase.FETCHING;
import static org.nonos.mesh.rollout.RolloutStatus.Phase.WAITING;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.releases.report.RolloutSummary;
import org.nonos.mesh.apps.sharing.zone.InlineExecutor;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.node.VirtualMesh;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.Sighting;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.zone.ZoneLink;

/** Follows real zones in virtual time. The tests call the steps that the two threads of a follow would. */
class RolloutTest {

    private static final Bytes32 ONE = capsule(1);
    private static final Bytes32 TWO = capsule(2);
    private static final Bytes32 THREE = capsule(3);
    private static final String KEY = "groth16:" + "a".repeat(64) + "@1,2";
    private static final String MISTYPED_KEY = "groth16:" + "a".repeat(64) + "@2,1";

    private final FakeHost host = new FakeHost();
    private VirtualMesh mesh;
    private VirtualNode owner;
    private VirtualNode node;
    private FollowSpec spec;
    private FollowTable table;
    private NodeFollow follow;
    private boolean forOneCommand;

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
                context,
                new ZoneLabels(reportsOf(node)),
                host,
                node.storage.keys(),
                new FollowTable.Settings(List.of(declared), false, forOneCommand));
    }

    private void boot(String options) {
        spec = spec("start stable.shop " + options);
        restart(spec);
        follow = table.require(spec.name()).follow();
    }

    /** Gives the follow's command, as an operator would. */
    private void put(String entry, boolean dropRequirement) {
        spec = spec(entry);
        table.put(spec, dropRequirement);
        follow = table.require(spec.name()).follow();
    }

    private RolloutStatus status() {
        return follow.status().rollout();
    }

    /** Does all the work that is due, and returns the time until there is more. */
    private long work() {
        long idleMillis = 0;
        while (idleMillis == 0) {
            idleMillis = follow.driver().advance();
        }
        return idleMillis;
    }

    /** Does the two steps in which a node that has just started judges and serves its stored version. */
    private void resume() {
        follow.driver().advance();
        follow.driver().advance();
    }

    private void follow(String options) {
        boot(options);
        round();
    }

    private void round() {
        follow.watch(true);
        work();
    }

    private void rollOut(Bytes32 capsule) {
        point(capsule);
        round();
    }

    private void pass(long millis) {
        mesh.advance(millis);
        work();
    }

    private void assertServes(Bytes32 capsule, RolloutStatus.Phase phase) {
        assertThat(host.served.values()).containsExactly(capsule);
        assertThat(status().phase()).isEqualTo(phase);
        assertThat(status().state().running().map(Release::capsule)).contains(capsule);
    }

    @Test
    void onlyThePreviousVersionIsKeptAndGoingBackFetchesNothing() {
        follow("");
        rollOut(TWO);
        rollOut(THREE);
        rollOut(TWO);

        assertServes(TWO, CURRENT);
        assertThat(host.fetched).containsExactly(ONE, TWO, THREE);
        assertThat(host.copies).containsExactlyInAnyOrder(TWO, THREE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fetch", "check", "probe", "serve"})
    void aFailedStepKeepsTheOldVersionAlsoAfterARestart(String step) {
        follow("");
        host.failAt(step, TWO, RolloutFailure.Kind.REFUSED);
        rollOut(TWO);
        assertServes(ONE, FAILED);
        assertThat(status().problem().orElseThrow()).hasMessageContaining(step);

        host.beforeStep = _ -> {};
        boot("");
        resume();
        assertServes(ONE, FETCHING);
        round();
        assertServes(TWO, CURRENT);
    }

    @Test
    void aNodeThatIsStillStartingServesItsVersionBeforeItFetchesTheNext() {
        follow("");
        point(TWO);
        boot("");
        host.beforeStep = step -> {
            if (step.startsWith("check")) {
                throw new RolloutFailure(
                        RolloutFailure.Kind.TRANSIENT, ErrorCodes.LAYER_UNAVAILABLE, "The layer is starting.");
            }
        };
        round();
        assertThat(host.fetched).containsExactly(ONE);

        host.beforeStep = _ -> {};
        mesh.advance(2 * Intervals.SECOND);
        resume();
        assertServes(ONE, FETCHING);
        round();
        assertServes(TWO, CURRENT);
    }

    @Test
    void aSiteIsSilentOnceItsNodeHasEnded() {
        follow("listed report");
        FollowReporter reporter = new FollowReporter(node.context, reportsOf(node), () -> "web", _ -> {});
        ReportService reports = reportsOf(owner);
        reporter.tick(table.statuses());
        assertThat(reports.status(reports.labelOf("stable.shop")).count(RolloutSummary.Standing.CURRENT))
                .isOne();

        reporter.end(table.statuses(), Stream.empty());
        reporter.tick(table.statuses());
        assertThat(reports.status(reports.labelOf("stable.shop")).count(RolloutSummary.Standing.SILENT))
                .isOne();
    }

    @Test
    void aNodeThatStopsDuringTheLastReportsEndsQuietly() {
        FollowReporter reporter = new FollowReporter(node.context, reportsOf(node), () -> "web", _ -> {});
        // The test's executor runs the task on the caller's thread, so the caller fails as it does when its wait is
        // interrupted.
        Runnable interrupted = () -> {
            throw ZoneFailure.interrupted();
        };
        assertThatCode(() -> reporter.end(List.of(), Stream.of(interrupted))).doesNotThrowAnyException();
    }

    @Test
    void aKillAtAnyPointOfASwitchLeavesAWholeVersionAndNoStrayCopy() {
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
            resume();
            assertThat(host.served.values())
                    .as("killed after %d steps", steps)
                    .singleElement()
                    .isIn(next, wasShown ? next : old)
                    .isIn(host.copies);
            round();
            table.sweep();
            assertServes(next, CURRENT);
            assertThat(host.copies).containsExactlyInAnyOrder(old, next);
        }
        assertThat(steps).isGreaterThan(8);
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
        Sighting old = follow.watch(false).sighting();
        behind.partition = 1;
        mesh.discover();
        rollOut(TWO);

        node.partition = 1;
        assertThat(new ZoneLabels(reportsOf(behind))
                        .lookUp(spec, false)
                        .sighting()
                        .capsule())
                .contains(ONE);
        follow("");
        follow.driver().report(new RolloutInput.Sighted(old));
        work();

        assertServes(TWO, CURRENT);
        assertThat(status().lookupProblem()).isPresent();
    }

    @Test
    void aPartitionedNodeKeepsItsVersionSaysItsAgeAndCatchesUp() {
        follow("");
        node.online = false;
        rollOut(TWO);
        assertThat(status().stale()).isFalse();
        pass(3 * Intervals.HOUR);
        round();
        assertServes(ONE, CURRENT);
        assertThat(status().stale()).isTrue();
        assertThat(status().ageMillis() / Intervals.HOUR).isEqualTo(3);

        node.online = true;
        round();
        assertServes(TWO, CURRENT);
        assertThat(status().stale()).isFalse();
    }

    @Test
    void anExpiredLabelStopsNothingAndStartsNothing() {
        follow("delay=1h");
        rollOut(TWO);
        owner.online = false;
        pass(status().state().seen().expiresAtMillis() - mesh.nowMillis() + Intervals.DAY);

        assertThat(host.served.values()).containsExactly(ONE);
        assertThat(status().stale()).isTrue();
        assertThat(status().lookupProblem().orElseThrow()).hasMessageContaining("expired");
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
            delays.add(status().state().backlog().waiting().getLast().dueAtMillis() - mesh.nowMillis());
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
            if (step.equals("probe " + TWO.hex())) {
                point(THREE);
                follow.watch(false);
            }
        };
        rollOut(TWO);

        assertServes(THREE, CURRENT);
        assertThat(status().state().previous().map(Release::capsule)).contains(ONE);
    }

    @Test
    void aFaultOfTheNetworkIsRetriedAndReportedOnlyIfItLasts() {
        follow("");
        host.failAt("fetch", TWO, RolloutFailure.Kind.TRANSIENT);
        rollOut(TWO);
        assertServes(ONE, FETCHING);
        for (int attempt = 0; attempt < 3; attempt++) {
            pass(work());
        }
        assertServes(ONE, FAILED);

        host.beforeStep = _ -> {};
        pass(work());
        assertServes(TWO, CURRENT);
    }

    @Test
    void aRevokedProofStopsTheRunningVersionAtTheNextStart() {
        host.proofs.put(ONE, KEY);
        follow("require=" + KEY);
        assertServes(ONE, CURRENT);

        host.proofs.clear();
        node.online = false;
        boot("require=" + KEY);
        work();

        assertThat(host.served).isEmpty();
        assertThat(status().phase()).isEqualTo(FAILED);
        assertThat(status().suspended().map(Release::capsule)).contains(ONE);
    }

    @Test
    void aRequirementStaysUntilItIsDroppedOnPurpose() {
        host.proofs.put(ONE, KEY);
        restart();
        put("start stable.shop require=" + KEY, false);
        round();
        rollOut(TWO);

        put("start stable.shop live", false);
        round();
        assertServes(ONE, FAILED);
        assertThat(follow.spec().terms().required()).containsExactly(KEY);

        put("start stable.shop", true);
        round();
        assertServes(TWO, CURRENT);
        assertThat(host.log).contains("stable.shop no longer requires a proof");
    }

    @Test
    void aRequirementOutlivesAStopOfItsFollow() {
        restart();
        put("seed stable.shop require=" + KEY, false);
        table.remove(spec.name());
        restart();

        put("start stable.shop", false);
        round();
        assertThat(follow.spec().terms().required()).containsExactly(KEY);
        assertThat(host.served).isEmpty();

        table.remove(spec.name());
        put("start stable.shop", true);
        table.remove(spec.name());
        put("start stable.shop", false);
        round();
        assertServes(ONE, CURRENT);
    }

    @Test
    void anEntryInheritsTheRequirementOfACommandUntilItNamesItsOwn() {
        restart();
        put("start stable.shop require=" + KEY, false);

        for (int start = 0; start < 2; start++) {
            boot("");
            round();
            assertThat(follow.spec().terms().required()).containsExactly(KEY);
        }

        boot("require=" + KEY);
        round();
        boot("");
        assertThat(follow.spec().terms().required()).isEmpty();
    }

    @Test
    void aCommandKeepsTheRequirementOfAFollowThatTheSettingsNoLongerDeclare() {
        boot("require=" + KEY);
        round();
        restart();

        put("start stable.shop", false);

        assertThat(follow.spec().terms().required()).containsExactly(KEY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "seed"})
    void aMistypedRequirementSuspendsTheGoodVersionWithoutForgettingIt(String action) {
        host.proofs.put(ONE, KEY);
        restart();
        put(action + " stable.shop listed require=" + KEY, false);
        round();
        rollOut(TWO);

        put(action + " stable.shop listed require=" + MISTYPED_KEY, false);
        assertThat(host.served).isEmpty();
        round();
        assertThat(host.served).isEmpty();
        assertThat(host.offered).isEmpty();

        put(action + " stable.shop listed require=" + KEY, false);
        round();
        assertThat(status().accepted().map(Release::capsule)).contains(ONE);
        assertThat(host.offered).containsExactly(ONE);
        assertThat(host.fetched).containsExactly(ONE);
    }

    @Test
    void anExpiringLabelIsReportedWeeksAheadAndItsFollowCanStillBeGivenAgain() {
        restart();
        put("start stable.shop", false);
        round();
        RolloutState.Seen seen = status().state().seen();
        assertThat(RolloutStatus.expiresSoon(
                        seen.signedAtMillis(), seen.expiresAtMillis(), mesh.nowMillis() + 7 * Intervals.DAY))
                .isFalse();
        assertThat(RolloutStatus.expiresSoon(
                        seen.signedAtMillis(), seen.expiresAtMillis(), seen.expiresAtMillis() - 28 * Intervals.DAY))
                .isTrue();

        owner.online = false;
        pass(100 * Intervals.DAY);
        put("start stable.shop delay=1h", false);
        work();

        assertServes(ONE, CURRENT);
        assertThat(status().stale()).isTrue();
    }

    @Test
    void aNodeForOneCommandLeavesADeclaredFollowAlone() {
        follow("delay=1h");
        rollOut(TWO);

        forOneCommand = true;
        restart();
        table.start();
        assertThat(table.statuses()).hasSize(1);
        forOneCommand = false;
        follow("delay=1h");

        assertServes(ONE, WAITING);
    }

    @Test
    void eachSwitchAndEachRefusalLeavesOneLogLine() {
        follow("");
        host.failAt("probe", TWO, RolloutFailure.Kind.REFUSED);
        rollOut(TWO);
        for (int retry = 0; retry < 5; retry++) {
            pass(20 * Intervals.MINUTE);
        }
        rollOut(THREE);

        assertThat(host.log)
                .satisfiesExactly(
                        it -> assertThat(it)
                                .startsWith("stable.shop has switched to capsule "
                                        + ONE.hex().substring(0, 8)),
                        it -> assertThat(it).contains("does not run", TWO.hex().substring(0, 8), "probe failed"),
                        it -> assertThat(it)
                                .contains("has switched from", THREE.hex().substring(0, 8)));
    }

    @Test
    void aLostCopyIsFetchedAgain() {
        follow("");
        host.copies.clear();
        pass(Intervals.MINUTE);

        assertThat(host.copies).containsExactly(ONE);
    }

    @Test
    void aRemovedEntryReleasesOnlyWhatNobodyElseNeeds() {
        host.pinned.add(ONE);
        follow("");
        rollOut(TWO);
        rollOut(THREE);
        FollowSpec seed = spec("seed stable.other");
        table.put(seed, false);
        follow = table.require(seed.name()).follow();
        work();
        restart();
        table.sweep();
        assertThat(host.served).isEmpty();
        assertThat(table.statuses()).map(FollowStatus::spec).containsExactly(seed);
        assertThat(host.copies).containsExactlyInAnyOrder(ONE, THREE);

        table.remove(seed.name());
        assertThat(host.copies).containsExactly(ONE);
    }

    @Test
    void aRecheckOfAQuietLabelIsOneRequest() {
        follow("");
        List<ZoneRequest> requests = new ArrayList<>();
        node.beforeRequest = requests::add;
        round();

        assertThat(requests).hasSize(1);
    }

    private static FollowSpec withoutLink(String entry) {
        return FollowSyntax.entry(List.of(entry.split(" ")));
    }

    private Optional<Bytes32> wantedAfterCheck(FollowSpec of) {
        table.check(of.name());
        return table.status(of.name()).rollout().state().wanted().map(Release::capsule);
    }

    @Test
    void newOptionsWithoutALinkKeepTheFollowAtItsZone() {
        restart();
        put("start stable.shop", false);
        node.setLabel("shop", "stable", THREE.hex());

        table.put(withoutLink("start stable.shop listen=8081"), false);
        restart();
        point(TWO);

        assertThat(wantedAfterCheck(spec)).contains(TWO);
    }

    @Test
    void aFollowOutlivesTheOneFromWhichItGotItsLink() {
        owner.setLabel("shop", "canary", TWO.hex());
        FollowSpec canary = withoutLink("seed canary.shop");
        restart();
        put("start stable.shop", false);
        node.roles.resolver().fallBackTo(table::linkOf);
        table.put(canary, false);

        table.remove(spec.name());
        restart();
        owner.setLabel("shop", "canary", THREE.hex());

        assertThat(wantedAfterCheck(canary)).contains(THREE);
    }

    @Test
    void aFollowByPetnameTakesNoLinkFromAnotherFollow() {
        owner.setLabel("other", "canary", TWO.hex());
        FollowSpec canary = withoutLink("seed canary.shop");
        restart();
        put("start stable.shop", false);
        node.roles.addName(
                canary.name().zone(), ZoneLink.to(owner.owned("other").address()), false);

        assertThat(table.put(canary, false).spec().link()).isEmpty();
        assertThat(wantedAfterCheck(canary)).contains(TWO);
    }
}
