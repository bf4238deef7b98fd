package org.nonos.mesh.apps.releases.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.apps.releases.node.VirtualReports.reportsOf;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.apps.releases.label.MoveOptions;
import org.nonos.mesh.apps.releases.label.Revision;
import org.nonos.mesh.apps.releases.report.AcceptedNodes;
import org.nonos.mesh.apps.releases.report.ReportSender.Manner;
import org.nonos.mesh.apps.releases.report.ReportedLabel;
import org.nonos.mesh.apps.releases.report.RolloutSummary;
import org.nonos.mesh.apps.releases.report.RolloutSummary.Outcome;
import org.nonos.mesh.apps.releases.report.RolloutSummary.Standing;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNetwork;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.node.WithMesh;
import org.nonos.mesh.apps.sharing.zone.owner.LabelledCapsules;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.report.ReportStore;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.report.FollowerDetails;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.report.FollowerReport.State;
import org.nonos.mesh.rollout.report.ReportKey;
import org.nonos.mesh.rollout.report.ReportRemoval;
import org.nonos.mesh.rollout.report.SealedReport;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneHead;

/** The reader follows the owner's label and reports on it. */
@Tag("slow")
class ReportsTest extends WithMesh {
    private static final Bytes32 GOOD = Hashes.domain("good");
    private static final Bytes32 BAD = Hashes.domain("bad");

    private ReportedLabel label;

    @BeforeEach
    void publish() {
        point(GOOD);
        label = service().labelOf("stable.shop");
    }

    /** Heads bypass the codecs here, because verifying them is slow. */
    private void point(Bytes32 capsule) {
        mesh.encodes = false;
        owner.setLabel("shop", "stable", capsule.hex());
        mesh.encodes = true;
    }

    private ReportService service() {
        return reportsOf(owner);
    }

    private RolloutSummary status() {
        return service().status(label);
    }

    private List<Standing> standings() {
        return status().servers().stream().map(RolloutSummary.Server::standing).toList();
    }

    private FollowerReport report(String name, State state, Bytes32 wanted) {
        return new FollowerReport(
                name,
                "seed",
                state,
                Optional.of(wanted),
                Optional.of(GOOD),
                "1.0",
                owner.owned("shop").head().version(),
                "");
    }

    private Optional<String> send(String name, State state, Bytes32 wanted) {
        return reportsOf(reader)
                .sender()
                .submit(name, label, Manner.USUAL, report(name, state, wanted), OptionalLong.empty());
    }

    private Optional<String> current(String name) {
        return send(name, State.CURRENT, GOOD);
    }

    private SealedReport sealed(ZoneAddress zone, String topic, String name) {
        return new ReportKey(zone, new Label(topic))
                .seal(
                        report(name, State.CURRENT, GOOD),
                        reader.context.signer(),
                        name + "@" + reader.installation,
                        mesh.nowMillis(),
                        mesh.nowMillis() + Intervals.HOUR,
                        mesh.random);
    }

    private SealedReport sealed(String name) {
        return sealed(label.link().address(), "stable", name);
    }

    private List<Destination> takeStoresAsked() {
        List<Destination> asked = reader.sent.stream()
                .filter(it -> it.kind() == ZoneRequest.PutReport.class)
                .map(VirtualNetwork.Sent::to)
                .toList();
        reader.sent.clear();
        return asked;
    }

    @Test
    void onASlowLineOnlyAFailureGoesToAllStores() {
        reader.onSlowLine = true;

        assertThat(send("a", State.UPDATING, GOOD)).isEmpty();
        List<Destination> first = takeStoresAsked();
        assertThat(current("a")).isEmpty();
        assertThat(takeStoresAsked()).hasSize(1).isEqualTo(first);
        assertThat(standings()).containsExactly(Standing.CURRENT);

        assertThat(send("a", State.FAILED, GOOD)).isEmpty();
        assertThat(takeStoresAsked())
                .contains(new Destination.Directory(owner.id), new Destination.Directory(mirror.id));
    }

    @Test
    void onASlowLineAReportGoesOnToTheNextStore() {
        reader.onSlowLine = true;
        send("a", State.UPDATING, GOOD);
        mesh.nodes.get(((Destination.Directory) takeStoresAsked().getFirst()).node()).online = false;

        assertThat(current("a")).isEmpty();
    }

    private ReleaseService releaseBadAndGood(LabelName name) {
        MemoryCapsules store = new MemoryCapsules();
        OwnerService zones = new OwnerService(
                owner.roles, new LabelledCapsules(owner.context, owner.network, owner.roles.owned(), store));
        ReleaseService releases = new ReleaseService(owner.context, owner.roles, zones, owner.storage.keys(), store);
        for (Bytes32 capsule : List.of(BAD, GOOD)) {
            releases.setLabel(
                    "shop", name.label(), store.add(capsule, capsule.hex(), 1).hex(), MoveOptions.DEFAULT);
        }
        return releases;
    }

    @Test
    void anOwnerPausesTenTimesAsLongAsASlowReadingTook() {
        ReleaseService releases = releaseBadAndGood(new LabelName(new Label("stable"), new Petname("shop")));
        RolloutOutcomes outcomes = new RolloutOutcomes(owner.context, reportsOf(owner), releases, false);
        mesh.time.passMillis(20 * Intervals.SECOND);
        mirror.tamper = reply -> {
            mirror.tamper = UnaryOperator.identity();
            mesh.time.passMillis(6 * Intervals.SECOND);
            return reply;
        };
        outcomes.tick();

        owner.sent.clear();
        mesh.time.passMillis(55 * Intervals.SECOND);
        outcomes.tick();
        assertThat(owner.sent).noneMatch(it -> it.kind() == ZoneRequest.GetReports.class);
        mesh.time.passMillis(10 * Intervals.SECOND);
        outcomes.tick();
        assertThat(owner.sent).anyMatch(it -> it.kind() == ZoneRequest.GetReports.class);
    }

    @Test
    void anOwnerThatIsAStoreStopsReadingACompleteRolloutAndStillNoticesAFailure() {
        LabelName name = new LabelName(new Label("stable"), new Petname("shop"));
        ReleaseService releases = releaseBadAndGood(name);
        RolloutOutcomes outcomes = new RolloutOutcomes(owner.context, reportsOf(owner), releases, false);
        reportsOf(owner).reader().accepted().change(label, List.of(reader.id), List.of());
        current("a");
        mesh.time.passMillis(Intervals.MINUTE);
        outcomes.tick();
        assertThat(releases.recorded(name).outcomeOf(GOOD)).isEqualTo(Revision.Outcome.COMPLETE);

        owner.sent.clear();
        for (int turn = 0; turn < 24; turn++) {
            mesh.time.passMillis(5 * Intervals.MINUTE);
            outcomes.tick();
        }
        assertThat(owner.sent).noneMatch(it -> it.kind() == ZoneRequest.GetReports.class);

        send("a", State.FAILED, GOOD);
        mesh.time.passMillis(5 * Intervals.MINUTE);
        outcomes.tick();
        assertThat(releases.recorded(name).outcomeOf(GOOD)).isEqualTo(Revision.Outcome.UNHEALTHY);
    }

    @Test
    void aRefusalThatNobodyReadInTimeStopsAnUndoUnlessAStrangerReportedIt() {
        LabelName name = new LabelName(new Label("stable"), new Petname("shop"));
        ReleaseService releases = releaseBadAndGood(name);
        RolloutOutcomes outcomes = new RolloutOutcomes(owner.context, reportsOf(owner), releases, false);
        FollowerDetails details =
                new FollowerDetails(false, false, 0, FollowerDetails.brief(BAD), 0, List.of(), Optional.empty());
        reportsOf(reader)
                .sender()
                .submit(
                        "a",
                        label,
                        Manner.USUAL,
                        report("a", State.CURRENT, GOOD).with(details),
                        OptionalLong.empty());
        AcceptedNodes accepted = reportsOf(owner).reader().accepted();

        accepted.change(label, List.of(mirror.id), List.of());
        outcomes.refreshForUndo(name);
        assertThat(releases.recorded(name).outcomeOf(BAD)).isEqualTo(Revision.Outcome.UNKNOWN);

        accepted.change(label, List.of(reader.id), List.of(mirror.id));
        outcomes.refreshForUndo(name);
        current("a");
        outcomes.refresh(name);
        assertFails(
                ZoneFailure.Reason.KNOWN_BAD,
                () -> releases.undo(name, Optional.empty(), Optional.empty(), MoveOptions.DEFAULT));
        assertThat(releases.recorded(name).outcomeOf(GOOD)).isEqualTo(Revision.Outcome.COMPLETE);
    }

    @Test
    void aWaitingReaderWakesWithTheNextReport() {
        current("a");
        status();
        long beganMillis = mesh.nowMillis();
        service().awaitNews(label);
        assertThat(mesh.nowMillis() - beganMillis).as("without news").isGreaterThanOrEqualTo(2_000);

        long sentMillis = mesh.nowMillis() + 300;
        reader.context.executor().afterMillis(300, () -> current("b"));
        service().awaitNews(label);
        assertThat(mesh.nowMillis()).isBetween(sentMillis, sentMillis + 100);
        assertThat(standings()).hasSize(2);
    }

    @Test
    void aRolloutIsCompleteOnlyWhenEnoughServersRunThePresentCapsule() {
        assertThat(status().outcome(0)).isEqualTo(Outcome.PENDING);
        assertThat(current("a")).isEmpty();
        assertThat(status().outcome(1)).isEqualTo(Outcome.COMPLETE);
        assertThat(status().outcome(2)).isEqualTo(Outcome.PENDING);
        assertThat(reportsOf(mirror).status(label).servers())
                .extracting(RolloutSummary.Server::node)
                .containsExactly(reader.id);

        point(BAD);
        assertThat(standings()).containsExactly(Standing.BEHIND);
        assertThat(status().outcome(1)).isEqualTo(Outcome.PENDING);
    }

    @Test
    void aRefusalFailsOnlyItsOwnAttempt() {
        point(BAD);
        send("a", State.FAILED, BAD);
        assertThat(status().outcome(1)).isEqualTo(Outcome.FAILED);
        point(GOOD);
        assertThat(status().outcome(1)).isEqualTo(Outcome.PENDING);
        point(BAD);
        assertThat(status().outcome(1)).isEqualTo(Outcome.PENDING);
        send("a", State.FAILED, BAD);
        assertThat(status().outcome(1)).isEqualTo(Outcome.FAILED);
    }

    @Test
    void aSilentServerOutlastsRestartsUntilItIsForgottenAndMayComeBack() {
        owner.online = false;
        current("retired");
        mesh.advance(16 * Intervals.MINUTE);
        List.of(owner, mirror, reader).forEach(VirtualNode::restart);
        current("alive");
        assertThat(standings()).containsExactly(Standing.SILENT, Standing.CURRENT);
        assertThat(status().outcome(1)).isEqualTo(Outcome.PENDING);
        assertFails(ZoneFailure.Reason.CONFLICT, () -> service().forget(label, List.of(reader.id.shortName()), false));

        mirror.online = false;
        assertThat(service().forget(label, List.of(), true)).hasSize(1);
        List.of(owner, mirror).forEach(VirtualNode::restart);
        assertThat(standings()).containsExactly(Standing.CURRENT);
        current("retired");
        assertThat(standings()).hasSize(2);
    }

    @Test
    void aServerStaysSilentAfterTheStoresHaveDeletedItsReport() {
        current("broken");
        assertThat(standings()).containsExactly(Standing.CURRENT);
        mesh.time.passMillis(100 * Intervals.DAY);
        mesh.nodes.values().forEach(it -> it.roles.reportStore().tick());
        owner.restart();
        current("alive");

        assertThat(standings()).containsExactly(Standing.SILENT, Standing.CURRENT);
        assertThat(status().outcome(1)).isEqualTo(Outcome.PENDING);
        service().forget(label, List.of("broken"), false);
        assertThat(status().outcome(1)).isEqualTo(Outcome.COMPLETE);
    }

    @Test
    void aFollowThatEndsIsSignedOffEvenAfterARestartAndThenSendsNothing() {
        current("a");
        assertThat(standings()).hasSize(1);
        reportsOf(reader).sender().retire("a"::equals);
        reader.restart();
        mesh.advance(Intervals.SECOND);
        assertThat(standings()).isEmpty();

        reader.sent.clear();
        mesh.advance(3, Intervals.HOUR);
        assertThat(reader.sent).noneMatch(it -> it.kind() == ZoneRequest.PutReport.class);
    }

    @Test
    void aQuietFollowReportsAboutHourlyAndIsSilentOnlyOnceItHasDied() {
        current("a");
        reader.sent.clear();
        for (int minute = 1; minute <= 24 * 60; minute++) {
            mesh.time.passMillis(Intervals.MINUTE);
            current("a");
            if (minute % 100 == 0) {
                assertThat(standings()).containsExactly(Standing.CURRENT);
            }
        }
        assertThat(reader.sent)
                .filteredOn(it -> it.kind() == ZoneRequest.PutReport.class)
                .hasSizeBetween(24, 45);

        mesh.time.passMillis(3 * Intervals.HOUR + 1);
        assertThat(standings()).containsExactly(Standing.SILENT);
    }

    @ParameterizedTest
    @CsvSource({"CURRENT, true", "UPDATING, false"})
    void aLiveOrBusyFollowSendsHeartbeatsEveryFewMinutesToOneNodeOverCircuitsOfTheirOwn(State state, boolean live) {
        FollowerReport report = report("a", state, GOOD);
        reportsOf(reader).sender().submit("a", label, new Manner(false, live), report, OptionalLong.empty());
        reader.sent.clear();
        for (int minute = 0; minute < 30; minute++) {
            mesh.time.passMillis(Intervals.MINUTE);
            reportsOf(reader).sender().submit("a", label, new Manner(false, live), report, OptionalLong.empty());
        }

        assertThat(standings()).hasSize(1).doesNotContain(Standing.SILENT);
        assertThat(reader.sent)
                .hasSizeBetween(6, 10)
                .allMatch(it -> it.isolation().scope().startsWith("report/")
                        && it.isolation().vanguards().startsWith("report/"));
    }

    @Test
    void aReportThatReachesNobodySaysSoAndIsRepeated() {
        owner.online = false;
        mirror.online = false;
        assertThat(current("a").orElseThrow()).contains("No other node");
        owner.online = true;
        mesh.advance(2 * Intervals.SECOND);
        assertThat(current("a")).isEmpty();
    }

    @Test
    void aReportThatHasFailedForLongIsRepeatedAsSoonAsTheOutageEnds() {
        owner.online = false;
        mirror.online = false;
        for (int attempt = 0; attempt < 10; attempt++) {
            mesh.time.passMillis(5 * Intervals.MINUTE);
            assertThat(current("a")).isPresent();
        }
        owner.online = true;
        assertThat(current("a")).isPresent();

        reader.context.repairs().announce();
        assertThat(current("a")).isEmpty();
    }

    @Test
    void neitherAStoreNorAReaderTakesAReplay() {
        SealedReport old = sealed("a");
        mesh.advance(Intervals.SECOND);
        send("a", State.FAILED, GOOD);
        assertThat(mirror.roles.reportStore().put(old)).isEqualTo(ZoneReply.Refusal.OUTDATED);
        assertThat(standings()).containsExactly(Standing.FAILED);

        mesh.nodes.values().forEach(it -> it.tamper = _ -> new ZoneReply.Reports(List.of(old), 1, false));
        assertThat(standings()).containsExactly(Standing.FAILED);
    }

    @Test
    void aStoreRefusesAForgedReportAndARemovalThatIsNotTheOwners() {
        SealedReport report = sealed("a");
        byte[] forged = RequestCodec.encode(new ZoneRequest.PutReport(report));
        forged[forged.length / 2] ^= 1;
        ReportRemoval removal = ReportRemoval.sign(
                RootKey.generate(mesh.random).newWorkingKey(1, mesh.random),
                report.header().topic(),
                List.of(report.header().slot()),
                Long.MAX_VALUE,
                mesh.random);

        assertThat(Stream.of(
                                RequestCodec.decode(forged).asOptional().orElseThrow(),
                                new ZoneRequest.RemoveReports(
                                        owner.owned("shop").head(), removal))
                        .map(mirror.roles.responder()::answer))
                .containsOnly(ZoneReply.Refusal.INVALID);
    }

    @Test
    void aThousandServersFitAndAnOverflowIsNoSuccess() {
        ReportStore store = mirror.roles.reportStore();
        IntStream.range(0, 1_024).forEach(it -> store.put(sealed("web-" + it)));
        mirror.tamper = reply -> {
            mirror.online = false;
            return reply;
        };
        assertThat(status().outcome(1)).as("after the first page").isEqualTo(Outcome.PENDING);
        mirror.tamper = UnaryOperator.identity();
        mirror.online = true;
        assertThat(status().outcome(1_024)).isEqualTo(Outcome.COMPLETE);

        assertThat(store.put(sealed("late"))).isEqualTo(ZoneReply.Refusal.FULL);
        owner.sent.clear();
        assertThat(status().outcome(1)).isEqualTo(Outcome.OVERFLOW);
        assertThat(owner.sent).as("one request for each store").hasSize(3);

        service().forget(label, List.of("web-7"), false);
        assertThat(store.put(sealed("late"))).isEqualTo(new ZoneReply.Done());
    }

    /** Has the node report while its clock is ahead. A wrong clock breaks all links, so only the node itself stores that report. */
    private void reportWithClockAhead(VirtualNode node, long aheadMillis) {
        node.clockAheadMillis = aheadMillis;
        reportsOf(node)
                .sender()
                .submit("a", label, Manner.USUAL, report("a", State.UPDATING, GOOD), OptionalLong.empty());
        node.clockAheadMillis = 0;
    }

    @ParameterizedTest
    @ValueSource(longs = {2 * Intervals.HOUR, 400 * Intervals.DAY})
    void aServerWhoseClockWasAheadIsCurrentWithItsNextReport(long aheadMillis) {
        current("a");
        reportWithClockAhead(reader, aheadMillis);
        mesh.time.passMillis(Intervals.MINUTE);

        assertThat(current("a")).isEmpty();

        assertThat(standings()).containsExactly(Standing.CURRENT);
        assertThat(status().servers().getFirst().header().atMillis()).isLessThanOrEqualTo(mesh.nowMillis());
    }

    /** Has every node take a report while all clocks are 400 days ahead, and the owner list it. */
    private void listPostdatedReport() {
        mesh.nodes.values().forEach(node -> node.clockAheadMillis = 400 * Intervals.DAY);
        send("a", State.UPDATING, GOOD);
        assertThat(standings()).containsExactly(Standing.UPDATING);
        mesh.nodes.values().forEach(node -> node.clockAheadMillis = 0);
        mesh.nodes.values().forEach(node -> node.context.confirmedMillis());
        mesh.time.passMillis(Intervals.MINUTE);
    }

    @Test
    void aListedReportFromTheFutureIsSilentUntilItIsReplaced() {
        listPostdatedReport();
        assertThat(standings()).containsExactly(Standing.SILENT);

        assertThat(current("a")).isEmpty();

        assertThat(standings()).containsExactly(Standing.CURRENT);
    }

    @Test
    void aServerThatWasForgottenWithADateInTheFutureReturnsWithItsNextReport() {
        listPostdatedReport();
        service().forget(label, List.of("a"), false);
        assertThat(standings()).isEmpty();

        current("a");

        assertThat(standings()).containsExactly(Standing.CURRENT);
    }

    @Test
    void strangersDisplaceNobodyAndCannotUseTheRoomOfInvitedZones() {
        ReportStore store = new ReportStore(
                mirror.context,
                mirror.storage.records(),
                new ReportStore.Limits(2, 2, 3),
                zone -> Optional.of(
                        zone.equals(owner.owned("shop").hash()) ? ReportStore.Room.RESERVED : ReportStore.Room.COMMON));
        ZoneAddress first = RootKey.generate(mesh.random).address();
        ZoneAddress second = RootKey.generate(mesh.random).address();
        ZoneReply done = new ZoneReply.Done();
        SealedReport refused = sealed(second, "b", "x");

        assertThat(Stream.of("a", "b", "c").map(it -> store.put(sealed(first, it, "x"))))
                .containsExactly(done, done, ZoneReply.Refusal.FULL);
        assertThat(Stream.of(sealed(second, "a", "x"), refused, sealed("x")).map(store::put))
                .containsExactly(done, ZoneReply.Refusal.FULL, done);
        assertThat(store.get(new ZoneRequest.GetReports(refused.header().topic(), 0)))
                .isEqualTo(new ZoneReply.Reports(List.of(), 0, true));

        mesh.time.passMillis(SealedReport.RETENTION_MILLIS + 1);
        store.tick();
        assertThat(store.put(sealed(second, "b", "x"))).isEqualTo(done);
    }

    private void sendFrom(
            VirtualNode node, String name, State state, FollowerDetails details, OptionalLong nextInMillis) {
        assertThat(reportsOf(node)
                        .sender()
                        .submit(
                                name,
                                label,
                                Manner.USUAL,
                                report(name, state, GOOD).with(details),
                                nextInMillis))
                .isEmpty();
    }

    @Test
    void withAListOfNodesAStrangerNeitherCompletesNorFailsARollout() {
        service().accept(label, List.of(reader.id.onionAddress().text()), List.of());

        sendFrom(mirror, "stranger", State.CURRENT, FollowerDetails.NONE, OptionalLong.empty());
        assertThat(status().outcome(1)).isEqualTo(Outcome.PENDING);
        assertThat(status().members().missing()).containsExactly(reader.id);

        sendFrom(mirror, "stranger", State.FAILED, FollowerDetails.NONE, OptionalLong.empty());
        current("own");
        owner.restart();
        assertThat(status().outcome(1)).isEqualTo(Outcome.COMPLETE);
        assertFails(ZoneFailure.Reason.CONFLICT, () -> service().accept(label, List.of(), List.of("own")));

        service().accept(label, List.of("stranger"), List.of());
        assertThat(status().outcome(1)).isEqualTo(Outcome.FAILED);
    }

    @Test
    void threeFoldersOfOneNodeAreOneMachine() {
        List.of("a", "b", "c").forEach(this::current);

        assertThat(status().outcome(new RolloutSummary.Expected(3, 1))).isEqualTo(Outcome.COMPLETE);
        assertThat(status().outcome(new RolloutSummary.Expected(1, 2))).isEqualTo(Outcome.PENDING);
    }

    @Test
    void aCloneIsNamedAndDoesNotReplaceItsOriginal() {
        send("a", State.FAILED, GOOD);
        reader.installation++;
        reader.restart();
        current("a");
        mesh.advance(Intervals.MINUTE);

        assertThat(standings()).containsExactly(Standing.FAILED, Standing.CURRENT);
        assertThat(status().cloned()).containsExactly(reader.id);
    }

    @Test
    void aFollowOfTheLastReleaseLeavesItsOldSlotWhenItIsUpgraded() {
        reader.installation = 0;
        reader.restart();
        current("a");
        reader.installation = 1;
        reader.restart();
        current("a");
        mesh.advance(Intervals.SECOND);

        assertThat(standings()).containsExactly(Standing.CURRENT);
    }

    @Test
    void aReplicaThatStopsHoldsNothingUp() {
        FollowerDetails replica = new FollowerDetails(true, true, 0, 0, 0, List.of(), Optional.empty());
        current("a");
        sendFrom(mirror, "b", State.UPDATING, replica, OptionalLong.empty());
        assertThat(status().outcome(1)).isEqualTo(Outcome.PENDING);

        sendFrom(mirror, "b", State.UPDATING, replica, OptionalLong.of(0));

        assertThat(status().outcome(1)).isEqualTo(Outcome.COMPLETE);
        assertThat(status().outcome(2)).isEqualTo(Outcome.PENDING);
    }

    @ParameterizedTest
    @CsvSource({"old, false, PENDING", "old, true, PENDING", "new, true, FAILED", "new, false, COMPLETE"})
    void aRenewalCompletesOnlyWhenTheServerHasAcceptedIt(String seen, boolean refused, Outcome outcome) {
        mesh.encodes = false;
        owner.setLabel("shop", "stable--approvals", Hashes.domain("new").hex());
        FollowerDetails.Approvals approvals =
                new FollowerDetails.Approvals(FollowerDetails.brief(Hashes.domain(seen)), refused, 1, 1);

        sendFrom(
                reader,
                "a",
                State.CURRENT,
                new FollowerDetails(false, false, 0, 0, 0, List.of(), Optional.of(approvals)),
                OptionalLong.empty());

        assertThat(status().outcome(1)).isEqualTo(outcome);
    }

    private RolloutSummary privateStatus(Bytes32 capsule) {
        ZoneHead head = owner.owned("shop").head();
        RolloutSummary.Wanted wanted = new RolloutSummary.Wanted(capsule, head.version(), Optional.empty());
        return reportsOf(owner).reader().read(label, head.mirrors(), wanted, true);
    }

    @Test
    void aPrivateLabelInAnOpenMeshCountsOnlyTheNodesOfItsFirstCompleteRollout() {
        reportsOf(owner).reader().accepted().askWhetherMeshIsOpen(() -> true);
        current("web");
        assertThat(privateStatus(GOOD).outcome(1)).isEqualTo(Outcome.COMPLETE);

        reportsOf(mirror)
                .sender()
                .submit("laptop", label, Manner.USUAL, report("laptop", State.FAILED, GOOD), OptionalLong.empty());
        owner.restart();
        reportsOf(owner).reader().accepted().askWhetherMeshIsOpen(() -> true);
        RolloutSummary later = privateStatus(GOOD);
        assertThat(later.outcome(1)).isEqualTo(Outcome.COMPLETE);
        assertThat(later.members().ignored())
                .extracting(it -> it.report().name())
                .containsExactly("laptop");

        service().accept(label, List.of("laptop"), List.of());
        assertThat(privateStatus(GOOD).servers()).hasSize(2);
        assertThat(privateStatus(GOOD).outcome(1)).isEqualTo(Outcome.FAILED);
    }

    @Test
    void aPublicLabelInAnOpenMeshCountsOnlyAcceptedNodesAndNamesTheOthers() {
        reportsOf(owner).reader().accepted().askWhetherMeshIsOpen(() -> true);
        send("laptop", State.FAILED, GOOD);
        assertThat(status().outcome(1)).isEqualTo(RolloutSummary.Outcome.PENDING);
        assertThat(status().members().ignored())
                .extracting(it -> it.report().name())
                .containsExactly("laptop");

        service().accept(label, List.of("laptop"), List.of());
        assertThat(status().outcome(1)).isEqualTo(RolloutSummary.Outcome.FAILED);

        service().acceptAnybody(label);
        assertThat(standings()).containsExactly(Standing.FAILED);
        assertThat(service().keepersOf(label, false)).rejects(reader.context.self());
    }
}
