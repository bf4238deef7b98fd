package org.nonos.mesh.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutCore;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutPolicy;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.Sighting;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneVersion;

/** Plays whoever has the zone's key. Each question goes to a new gate, which has only what the earlier ones have stored. */
class ApprovalGateTest extends WithMaintainers implements ApprovalGate.Host {

    private final Map<Bytes32, ReleaseContent> manifests = new HashMap<>();
    private final Map<Bytes32, byte[]> companions = new HashMap<>();
    private PolicyChain required = FIRST;
    private byte[] disk = ApprovalLedger.EMPTY.encode();
    private RolloutState state = RolloutState.EMPTY;
    private boolean diskFull;

    @Override
    public RolloutState state() {
        return state;
    }

    @Override
    public ZoneAddress zone() {
        return ADDRESS;
    }

    @Override
    public ReleaseContent describe(Bytes32 capsule) {
        return manifests.get(capsule);
    }

    @Override
    public byte[] read(Bytes32 companion) {
        return Objects.requireNonNull(companions.get(companion), "this capsule must not be fetched");
    }

    @Override
    public void store(ApprovalLedger ledger) {
        if (diskFull) {
            throw new IllegalStateException("full");
        }
        disk = ledger.encode();
    }

    private ApprovalLedger ledger() {
        return ApprovalLedger.decode(disk).asOptional().orElseThrow();
    }

    private ApprovalGate gate() {
        return new ApprovalGate(new PolicyName(required.newest().id()), STABLE, ledger(), this);
    }

    private Bytes32 publish(ReleaseContent content) {
        ByteWriter out = new ByteWriter();
        content.write(out);
        Bytes32 id = Hashes.sha256(out.toArray());
        manifests.put(id, content);
        return id;
    }

    private Release point(ReleaseContent content, Approvals approvals) {
        byte[] sealed = Companion.seal(approvals, ADDRESS);
        Bytes32 companion = publish(ReleaseContent.of(sealed, Companion.NAME, Companion.VERSION));
        companions.put(companion, sealed);
        return point(content, Optional.of(companion));
    }

    private Release point(Approvals approvals) {
        return point(approvals.statement().content(), approvals);
    }

    private Release point(ReleaseContent content, Optional<Bytes32> companion) {
        ZoneVersion version = new ZoneVersion(1, state.seen().version().revision() + 1);
        RolloutCore core = new RolloutCore(
                state, new RolloutPolicy(FollowDelay.NONE, true, DAY, DAY), random, Clocks.at(nowMillis));
        core.step(
                new RolloutInput.Sighted(
                        new Sighting(ZONE, version, 0, 0, Optional.of(publish(content)), true, companion)),
                Clocks.at(nowMillis),
                _ -> {});
        state = core.status(Clocks.at(nowMillis)).state();
        gate().catchUp();
        return state.wanted().orElseThrow();
    }

    private Approvals approved(String version) {
        return signed(FIRST, statement(version), 0, 1);
    }

    private Release run(Release release) {
        gate().admit(release, nowMillis);
        state = state.switchedTo(release, nowMillis);
        return release;
    }

    private void assertRefused(Release release, String cause) {
        assertThatThrownBy(() -> gate().admit(release, nowMillis))
                .isInstanceOf(ApprovalRefusal.class)
                .hasMessageContaining(cause);
    }

    @Test
    void nothingRunsWithoutTheThreshold() {
        Release running = run(point(approved("1")));
        assertRefused(point(content("evil"), Optional.empty()), "no approvals");
        assertRefused(point(signed(FIRST, statement("evil"), 2, 2)), "but 1 did");
        assertRefused(
                point(signed(PolicyChain.create(2, publicKeys(5, 6)), statement("evil"), 5, 6)),
                "or a successor of it is required");
        assertThat(gate().admit(running, nowMillis)).isPositive();
    }

    @Test
    void approvalsFitOnlyTheirOwnReleaseAndPlace() {
        Approvals good = approved("1");
        Bytes32 root = content("1").shardRoot();
        assertRefused(point(new ReleaseContent(1, 4, root, "install.sh", "1"), good), "the name \"install.sh\"");
        assertRefused(point(new ReleaseContent(1, 4, root, "shop", "9"), good), "the version \"9\"");
        assertRefused(point(new ReleaseContent(1, 4, ZONE, "shop", "1"), good), "other content");
        assertRefused(
                point(signed(
                        FIRST,
                        new ReleaseStatement(ZONE, new Label("canary"), nowMillis, Long.MAX_VALUE, content("2")),
                        0,
                        1)),
                "label canary");
        assertRefused(
                point(signed(FIRST, new ReleaseStatement(root, STABLE, nowMillis, Long.MAX_VALUE, content("2")), 0, 1)),
                "another zone");
    }

    @Test
    void anOversizedCompanionIsNotFetched() {
        assertRefused(
                point(
                        content("1"),
                        Optional.of(
                                publish(new ReleaseContent(Companion.MAX_BYTES + 1, 4, ZONE, Companion.NAME, "1")))),
                "another kind");
    }

    @Test
    void goingBackNeedsNewApprovals() {
        Approvals old = approved("1");
        Release first = run(point(old));
        run(point(approved("2")));
        assertRefused(point(old), "older");
        assertThat(gate().hasAccepted(first.capsule())).isTrue();
        state = RolloutState.EMPTY;
        assertRefused(point(old), "older");
        run(point(approved("1")));
    }

    @Test
    void aDelayedReleaseKeepsItsApprovalsUnlessItIsNamedAgain() {
        Release delayed = point(approved("1"));
        Approvals bad = approved("2");
        point(bad);
        point(approved("3"));
        run(delayed);

        Release replayed = point(bad);
        point(content("decoy"), bad);
        assertRefused(replayed, "older");
    }

    @Test
    void expiryStopsOnlyNewReleasesAndRenewalEndsIt() {
        Release running = run(point(approved("1")));
        Release late = point(approved("2"));
        nowMillis += DAY;
        assertRefused(late, "expired");
        assertThat(gate().admit(running, nowMillis)).isLessThan(nowMillis);
        point(approved("1"));
        assertThat(gate().admit(running, nowMillis)).isGreaterThan(nowMillis);
    }

    @Test
    void aSleeperCatchesUpAndThenRefusesFormerMembers() {
        run(point(approved("1")));
        PolicyChain third = changed(changed(FIRST, publicKeys(0, 5, 6), 0, 1, 5), publicKeys(5, 6, 7), 5, 6);
        run(point(signed(third, statement("2"), 6, 7)));
        assertRefused(point(approved("evil")), "nor a successor");
        assertRefused(
                point(signed(changed(FIRST, publicKeys(0, 1), 0, 1), statement("evil"), 0, 1)), "nor a successor");
    }

    @Test
    void aChangeThatEitherSideHasNotSignedIsRefused() {
        PolicyChain.Change real =
                changed(FIRST, publicKeys(5, 6), 0, 1, 5, 6).changes().getFirst();
        for (List<PublicBytes> side : List.of(real.byOld(), real.byNew(), List.<PublicBytes>of())) {
            PolicyChain forged =
                    new PolicyChain(FIRST.first(), List.of(new PolicyChain.Change(real.next(), side, side)));
            assertRefused(
                    point(signed(forged, statement("evil"), 5, 6)),
                    side.equals(real.byOld()) ? "new members" : "old members");
        }
    }

    @Test
    void aChangeOfMembersRecoversFromAFastForward() {
        run(point(
                signed(FIRST, new ReleaseStatement(ZONE, STABLE, Long.MAX_VALUE, Long.MAX_VALUE, content("1")), 0, 1)));
        assertRefused(point(approved("2")), "older");
        run(point(signed(changed(FIRST, publicKeys(2, 3, 4), 2, 3), statement("2"), 2, 3)));
    }

    @Test
    void noChangeOfTheRequirementReopensAnOldRelease() {
        Approvals old = approved("1");
        run(point(old));
        Release second = run(point(approved("2")));
        required = PolicyChain.create(2, publicKeys(5, 6));
        assertRefused(second, "is required");
        run(point(signed(required, statement("3"), 5, 6)));
        required = FIRST;
        assertRefused(point(old), "older");

        ledger().beforeUncheckedSwitch().ifPresent(this::store);
        Release unchecked = point(old);
        state = state.switchedTo(unchecked, nowMillis);
        assertRefused(unchecked, "older");

        required = changed(FIRST, publicKeys(2, 3), 2, 3);
        run(point(signed(required, statement("4"), 2, 3)));
        required = FIRST;
        assertRefused(point(approved("evil")), "nor a successor");
    }

    @Test
    void nothingIsAdmittedBeforeItIsStored() {
        diskFull = true;
        assertThatThrownBy(() -> point(approved("1"))).hasMessage("full");
        assertThatThrownBy(() -> run(state.wanted().orElseThrow())).hasMessage("full");
    }

    @Test
    @Tag("slow")
    void theHundredthReleaseCostsAsMuchAsTheTwentieth() {
        List<Integer> sizes = new ArrayList<>();
        for (int number = 100; number < 200; number++) {
            run(point(approved("v" + number)));
            sizes.add(disk.length);
        }
        assertThat(sizes.getLast()).isEqualTo(sizes.get(19));
        assertThat(companions.values()).allMatch(it -> it.length < 2_000);
    }

    @Test
    void aCompanionIsFetchedOnlyOnceAndABadOneDoesNotBlockTheNext() {
        ApprovalGate lasting = gate();
        point(signed(FIRST, statement("evil"), 2, 2));
        Optional<String> refusal = lasting.catchUp();
        companions.clear();
        assertThat(lasting.catchUp()).isPresent().isEqualTo(refusal);

        point(approved("1"));
        assertThat(lasting.catchUp()).isEmpty();
        companions.clear();
        assertThat(lasting.catchUp()).isEmpty();
    }

    @Test
    void approvalsEndAtTheirExpiryAndThoseOfAnotherReleaseRenewNothing() {
        Approvals approvals = approved("1");
        long endMillis = approvals.statement().expiresAtMillis();
        Release release = point(approvals);
        assertThatThrownBy(() -> gate().admit(release, endMillis)).hasMessageContaining("expired");
        assertThat(gate().admit(release, endMillis - 1)).isEqualTo(endMillis);

        run(release);
        point(approved("2"));
        assertThat(gate().admit(release, nowMillis)).isEqualTo(endMillis);
    }

    @Test
    void theRunningReleaseNeedsNoManifestAgain() {
        Release running = run(point(approved("1")));
        manifests.clear();
        companions.clear();
        assertThat(gate().admit(running, nowMillis)).isGreaterThan(nowMillis);
    }

    @Test
    void aServerMayReturnOnlyToItsRunningReleaseAndTheEightThatItHasAdmittedLast() {
        Release running = run(point(approved("0")));
        List<Release> later = new ArrayList<>();
        for (int number = 1; number <= 9; number++) {
            RolloutState before = state;
            later.add(point(approved("v" + number)));
            assertThat(gate().hasAccepted(later.getLast().capsule())).isFalse();
            gate().admit(later.getLast(), nowMillis);
            state = before;
        }
        assertThat(later).filteredOn(it -> gate().hasAccepted(it.capsule())).isEqualTo(later.subList(1, 9));
        assertThat(gate().hasAccepted(running.capsule())).isTrue();
    }

    @Test
    void requiringTheNewMembersEndsWhatOnlyTheOldOnesApproved() {
        Release old = run(point(approved("1")));
        required = changed(FIRST, publicKeys(2, 3), 2, 3);
        point(signed(required, statement("2"), 2, 3));
        assertThat(gate().hasAccepted(old.capsule())).isFalse();
        assertRefused(old, "no approvals were seen");

        required = FIRST;
        assertThat(gate().hasAccepted(old.capsule())).isTrue();
    }

    @Test
    void theLedgerOfOneLabelApprovesNothingForAnother() {
        Release running = run(point(approved("1")));
        ApprovalGate canary =
                new ApprovalGate(new PolicyName(FIRST.newest().id()), new Label("canary"), ledger(), this);
        assertThatThrownBy(() -> canary.admit(running, nowMillis)).isInstanceOf(ApprovalRefusal.class);
    }

    @Test
    void newReleasesDoNotEvictWhatIsKnownUnderAnEarlierRequirement() {
        Approvals old = approved("1");
        run(point(approved("2")));
        required = PolicyChain.create(2, publicKeys(5, 6));
        for (int number = 0; number < 9; number++) {
            run(point(signed(required, statement("v" + number), 5, 6)));
        }
        required = FIRST;
        assertRefused(point(old), "older");
    }

    @Test
    void aLedgerOfAnotherFormatOrWithoutAStatementIsRefused() {
        disk[0]++;
        assertThat(ApprovalLedger.decode(disk).isOk()).isFalse();
        store(ApprovalLedger.EMPTY.replacing(Optional.empty(), new Lineage(FIRST.ids(), List.of(), List.of())));
        assertThat(ApprovalLedger.decode(disk).isOk()).isFalse();
    }

    @Test
    void aWaitingReleaseLosesItsApprovalsWithItsMaintainersAndTheRunningOneDoesNot() {
        Release running = run(point(approved("1")));
        Release waiting = point(approved("2"));

        point(signed(changed(FIRST, publicKeys(5, 6), 0, 1, 5, 6), statement("3"), 5, 6));

        assertRefused(waiting, "have been replaced");
        assertThat(gate().admit(running, nowMillis)).isPositive();
    }

    @Test
    void aRefusedRenewalShowsAlthoughTheReleaseKeepsRunning() {
        run(point(approved("1")));
        assertThat(gate().standing().companion())
                .isEqualTo(state.seen().companion().orElseThrow().capsule());

        point(signed(PolicyChain.create(2, publicKeys(5, 6)), statement("1"), 5, 6));
        ApprovalGate gate = gate();
        gate.catchUp();

        assertThat(gate.standing().refusal().orElseThrow()).contains("is required");
        assertThat(gate.standing().policy()).isEqualTo(FIRST.newest().id());
    }
}
