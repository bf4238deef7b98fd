package org.nonos.mesh.apps.releases.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.releases.label.HistoryTable;
import org.nonos.mesh.apps.releases.label.LabelHistory;
import org.nonos.mesh.apps.releases.label.MoveOptions;
import org.nonos.mesh.apps.releases.label.PatchStore;
import org.nonos.mesh.apps.releases.label.ReleaseGuards;
import org.nonos.mesh.apps.releases.label.ReleasePruner;
import org.nonos.mesh.apps.releases.label.ReleaseStore;
import org.nonos.mesh.apps.releases.label.Revision;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure.Reason;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.node.WithMesh;
import org.nonos.mesh.apps.sharing.zone.owner.LabelledCapsules;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Petname;

/** A label remembers its releases, refuses mistakes, and prunes only what nothing else needs. */
class ReleasesTest extends WithMesh {
    private static final LabelName STABLE = new LabelName(new Label("stable"), new Petname("shop"));
    private static final LabelName CANARY = new LabelName(new Label("canary"), new Petname("shop"));
    private static final MoveOptions USUAL = MoveOptions.DEFAULT;
    private static final MoveOptions SHRINK = new MoveOptions(Optional.empty(), true, false, false);
    private static final MoveOptions OLDER = new MoveOptions(Optional.empty(), false, true, false);
    private static final MoveOptions MISSING = new MoveOptions(Optional.empty(), false, false, true);

    private final MemoryCapsules store = new MemoryCapsules();
    private OwnerService zones;
    private ReleaseService releases;

    @BeforeEach
    void restart() {
        owner.restart();
        zones = new OwnerService(
                owner.roles, new LabelledCapsules(owner.context, owner.network, owner.roles.owned(), store));
        releases = new ReleaseService(owner.context, owner.roles, zones, owner.storage.keys(), store);
    }

    private static MoveOptions retain(int count) {
        return new MoveOptions(Optional.of(count), false, false, false);
    }

    private Optional<String> makeRoom(LabelName name, long bytes, MoveOptions options) {
        return releases.makeRoom(name, Optional.empty(), Optional.of(bytes), options.retain(), store);
    }

    private Bytes32 upload(LabelName name, String content, int files) {
        return releases.uploaded(
                name, store.add(content, files), releases.begin(name).ticket());
    }

    private Bytes32 publish(LabelName name, String content, MoveOptions options) {
        assertThat(makeRoom(name, MemoryCapsules.BYTES, options)).isEmpty();
        Bytes32 id = upload(name, content, 10);
        releases.release(name, id, options);
        return id;
    }

    private Bytes32 publish(String content) {
        return publish(STABLE, content, USUAL);
    }

    private void set(String target, MoveOptions options) {
        releases.setLabel("shop", STABLE.label(), target, options);
    }

    private void undo() {
        releases.undo(STABLE, Optional.empty(), Optional.empty(), USUAL);
    }

    private List<String> history() {
        return releases.history(STABLE).entries().stream()
                .map(ReleaseService.Entry::revision)
                .map(it -> (it.number() + " " + it.contents().version() + " " + it.cause() + " " + it.source()).strip())
                .toList();
    }

    private void assertNames(Bytes32 capsule) {
        assertThat(owner.owned("shop").content().labels())
                .containsEntry(STABLE.label(), new LabelTarget.Capsule(capsule));
    }

    @Test
    void everyKindOfMoveIsRecordedAndSurvivesARestart() {
        Bytes32 old = store.add("old", 10);
        owner.setLabel("shop", "stable", old.hex());
        Bytes32 published = publish("a");
        undo();
        assertNames(old);
        publish(CANARY, "b", USUAL);
        releases.promote(CANARY, STABLE, USUAL);
        set(ShortId.print(published) + "…", USUAL);
        releases.undo(STABLE, Optional.of(4L), Optional.empty(), USUAL);
        releases.undo(STABLE, Optional.empty(), Optional.of(ShortId.print(old)), USUAL);
        restart();

        assertThat(history())
                .containsExactly(
                        "1 old FOUND",
                        "2 a PUBLISH",
                        "3 old UNDO 1",
                        "4 b PROMOTE canary.shop",
                        "5 a SET",
                        "6 b UNDO 4",
                        "7 old UNDO 3");
    }

    @Test
    void anUndoDoesNotGuessAcrossAGapButCanBeToldARelease() {
        publish("backup");
        Bytes32 missed = store.add("missed", 10);
        Optional<String> id = Optional.of(ShortId.print(missed));
        assertFails(Reason.NOT_FOUND, () -> releases.undo(STABLE, Optional.empty(), id, USUAL));
        owner.setLabel("shop", "stable", store.add("latest", 10).hex());

        assertFails(Reason.CONFLICT, this::undo);
        assertFails(Reason.NOT_FOUND, () -> releases.undo(STABLE, Optional.empty(), Optional.of("0123abcd"), USUAL));
        releases.undo(STABLE, Optional.empty(), id, USUAL);
        assertNames(missed);
    }

    @Test
    void aReleaseThatTheNodeLacksDisplacesNoCopy() {
        Bytes32 restored = publish(STABLE, "backup", retain(2));
        Bytes32 lost = store.add("lost", 10);
        store.held.remove(lost);
        owner.setLabel("shop", "stable", lost.hex());
        Bytes32 next = publish("next");

        assertThat(store.held).containsExactlyInAnyOrder(restored, next);
    }

    @Test
    void anUndoNeedsAnEarlierReleaseOrARemovedLabel() {
        Bytes32 only = publish("a");
        assertFails(Reason.NOT_FOUND, this::undo);
        releases.removeLabel("shop", STABLE.label());
        undo();
        assertNames(only);
    }

    @Test
    void anotherWritersReleaseEntersTheHistoryOnlyWhenItIsAdopted() {
        publish("a");
        reader.rotate(zones.rootKey("shop"), "taken", ZoneRecovery.Choice.ADOPT);
        reader.setLabel("taken", "stable", store.add("foreign", 10).hex());
        assertFails(Reason.CONFLICT, () -> publish("a"));
        assertThat(history()).containsExactly("1 a PUBLISH");

        zones.adopt("shop");
        assertThat(history()).containsExactly("1 a PUBLISH", "2 foreign FOUND");
    }

    @Test
    void aPlainSharesLabelIsSetInThatShare() {
        String link = owner.share("", FIRST);
        zones.combine(link);
        releases.setLabel(link, STABLE.label(), store.add("a", 1).hex(), USUAL);
        assertThat(zones.zones()).hasSize(1);
        assertThat(owner.owned(link).content().labels()).containsOnlyKeys(STABLE.label());
    }

    @Test
    void thePublishThatBeganLaterWinsInEitherOrder() {
        Bytes32 first = upload(STABLE, "a", 10);
        Bytes32 second = upload(STABLE, "b", 10);
        Bytes32 third = upload(STABLE, "c", 10);
        releases.release(STABLE, first, USUAL);
        releases.release(STABLE, third, USUAL);
        restart();
        assertFails(Reason.SUPERSEDED, () -> releases.release(STABLE, second, USUAL));
        assertNames(third);

        releases.release(STABLE, second, OLDER);
        assertNames(second);
    }

    @Test
    void anUndoOrAnUnchangedPublishSupersedesARunningPublish() {
        publish("a");
        publish("b");
        Bytes32 beforeUndo = upload(STABLE, "c", 10);
        undo();
        assertFails(Reason.SUPERSEDED, () -> releases.release(STABLE, beforeUndo, USUAL));

        Bytes32 beforeRevert = upload(STABLE, "d", 10);
        publish("a");
        assertFails(Reason.SUPERSEDED, () -> releases.release(STABLE, beforeRevert, USUAL));
    }

    @Test
    void aTicketFromTheFutureBlocksNoLaterPublish() {
        releases.release(STABLE, releases.uploaded(STABLE, store.add("a", 10), Long.MAX_VALUE), USUAL);
        assertNames(publish("b"));
    }

    @Test
    void onlyTheLabelsOwnUploadCanBeReleased() {
        assertFails(Reason.NO_SUCH_CAPSULE, () -> releases.release(STABLE, upload(CANARY, "a", 10), USUAL));
    }

    @Test
    void identicalContentMakesNoRevisionAndNoCopy() {
        Bytes32 first = publish("a");
        assertThat(publish("a")).isEqualTo(first);
        assertThat(history()).hasSize(1);
        assertThat(store.held).containsExactly(first);
    }

    @Test
    void aReleaseThatLostMoreThanHalfOfItsFilesIsRefusedOnEveryWay() {
        assertFails(Reason.SHRUNK, () -> releases.check(STABLE, Optional.empty(), 0, USUAL));
        Bytes32 whole = store.add("a", 10);
        owner.setLabel("shop", "stable", whole.hex());
        releases.check(STABLE, Optional.empty(), 5, USUAL);
        Bytes32 small = upload(STABLE, "b", 4);
        releases.setLabel("shop", CANARY.label(), small.hex(), USUAL);

        assertFails(Reason.SHRUNK, () -> releases.check(STABLE, Optional.empty(), 4, USUAL));
        assertFails(Reason.SHRUNK, () -> releases.release(STABLE, small, USUAL));
        assertFails(Reason.SHRUNK, () -> releases.promote(CANARY, STABLE, USUAL));
        assertFails(Reason.SHRUNK, () -> set(small.hex(), USUAL));
        assertNames(whole);

        releases.release(STABLE, small, SHRINK);
        publish("c");
        undo();
        assertNames(small);
    }

    @Test
    void aTarArchiveIsJudgedByItsSize() {
        publish("a");
        ReleaseGuards guards =
                new ReleaseGuards(store, new HistoryTable(owner.context, owner.storage.keys()).of(STABLE), USUAL);
        guards.requireWhole(new Revision.Contents(Bytes32.ZERO, "shop.tgz", "b", 10, ReleaseStore.UNCOUNTED));
        assertFails(
                Reason.SHRUNK,
                () -> guards.requireWhole(
                        new Revision.Contents(Bytes32.ZERO, "shop.tgz", "b", 9, ReleaseStore.UNCOUNTED)));
    }

    @Test
    void anUnknownOrPrunedCapsuleNeedsTheOverride() {
        assertFails(Reason.NO_SUCH_CAPSULE, () -> set(Bytes32.ZERO.hex(), USUAL));
        assertThat(zones.zones()).isEmpty();
        set(Bytes32.ZERO.hex(), MISSING);
        assertNames(Bytes32.ZERO);

        publish(STABLE, "a", retain(1));
        publish("b");
        assertFails(Reason.NO_SUCH_CAPSULE, this::undo);
    }

    @Test
    void aShortIdIsAmbiguousUnlessTheHistoryDecides() {
        Bytes32 one = store.add(
                Bytes32.parseHex("abcdef12" + "0".repeat(56)).asOptional().orElseThrow(), "a", 10);
        store.add(Bytes32.parseHex("abcdef12" + "1".repeat(56)).asOptional().orElseThrow(), "b", 10);
        assertFails(Reason.BAD_INPUT, () -> set("abcdef12", USUAL));
        set("ABCDEF120", USUAL);
        publish("c");
        set("abcdef12", USUAL);
        assertNames(one);
    }

    @Test
    void pruningSparesPinsAndOtherLabelsUntilTheyLetGo() {
        Bytes32 promoted = publish(CANARY, "a", retain(1));
        releases.promote(CANARY, STABLE, retain(2));
        Bytes32 stable = publish("b");
        Bytes32 pinned = publish(CANARY, "c", USUAL);
        store.pinned.add(pinned);
        restart();
        publish(CANARY, "d", USUAL);
        Bytes32 canary = publish(CANARY, "e", USUAL);
        assertThat(store.held).containsExactlyInAnyOrder(promoted, stable, pinned, canary);

        store.pinned.clear();
        releases.promote(CANARY, STABLE, USUAL);
        releases.review();
        assertThat(store.held).containsExactlyInAnyOrder(stable, canary);
    }

    @Test
    void badReleasesDoNotDisplaceTheOneThatTheServersRun() {
        Bytes32 good = publish(STABLE, "good", retain(2));
        releases.record(STABLE, good, Revision.Outcome.COMPLETE);
        restart();
        List<Bytes32> later = List.of(publish("bad"), publish("worse"), publish("repair"));
        assertThat(store.held).containsExactlyInAnyOrder(good, later.get(1), later.get(2));

        releases.record(STABLE, later.get(2), Revision.Outcome.COMPLETE);
        releases.review();
        assertThat(store.held).hasSameElementsAs(later.subList(1, 3));
    }

    @Test
    void anUploadThatIsNeverReleasedGoesAfterADay() {
        Bytes32 current = publish(STABLE, "a", retain(1));
        Bytes32 waiting = upload(STABLE, "b", 10);
        releases.review();
        assertThat(store.held).contains(waiting);
        mesh.advance(25, Intervals.HOUR);
        releases.review();
        assertThat(store.held).containsExactly(current);
    }

    @Test
    void aFullNodeDeletesEarlyOnlyWhatMakesTheUploadFit() {
        store.quotaBytes = 3 * MemoryCapsules.BYTES;
        List<Bytes32> all = List.of(publish("a"), publish("b"), publish("c"));
        assertThat(makeRoom(STABLE, 1, USUAL)).isPresent();
        assertThat(makeRoom(STABLE, store.quotaBytes, retain(1))).isPresent();
        assertThat(store.held).hasSameElementsAs(all);

        assertThat(makeRoom(STABLE, 1, retain(1))).isEmpty();
        assertThat(store.held).hasSameElementsAs(all.subList(1, 3));
    }

    @Test
    @Tag("slow")
    void aQuotaOfThreeReleasesOutlastsTheHistory() {
        store.quotaBytes = 3 * MemoryCapsules.BYTES;
        publish(STABLE, "v1", retain(3));
        for (int number = 2; number <= LabelHistory.MAX_REVISIONS + 5; number++) {
            if (number % 10 == 0) {
                assertThat(makeRoom(STABLE, MemoryCapsules.BYTES, USUAL)).isEmpty();
                upload(STABLE, "killed job", 10);
            }
            publish("v" + number);
        }
        restart();

        assertThat(history()).hasSize(LabelHistory.MAX_REVISIONS).startsWith("6 v6 PUBLISH");
        assertThat(store.held).hasSize(3);
    }

    private static PatchName patch(Bytes32 base, Bytes32 target) {
        return new PatchName(Optional.of(base), target);
    }

    private static PatchName compressed(Bytes32 target) {
        return new PatchName(Optional.empty(), target);
    }

    @Test
    void onlyTheCurrentReleaseKeepsLargePatchesAndCostsSurviveARestart() {
        Bytes32 a = publish("a");
        Bytes32 b = publish("b");
        store.patchBytes = 51;
        Bytes32 c = publish("c");
        undo();
        restart();
        releases.review();
        assertThat(store.patches).containsExactlyInAnyOrder(patch(a, b), patch(c, b), compressed(b));
        assertThat(releases.history(STABLE).entries())
                .map(it -> it.revision().cost().updateBytes())
                .endsWith(10L, 51L, 51L);

        releases.removeLabel("shop", STABLE.label());
        releases.review();
        assertThat(store.patches).isEmpty();
    }

    @Test
    void theCompressedCopyFollowsTheMoveAndEntersTheHistory() {
        Bytes32 a = publish("a");
        store.defersCompression = true;
        Bytes32 b = upload(STABLE, "b", 10);
        assertThat(releases.release(STABLE, b, USUAL).entry().revision().cost().lacksCompressedCopy())
                .isTrue();
        releases.review();
        assertThat(store.patches).containsExactlyInAnyOrder(patch(a, b), compressed(b));
        assertThat(releases.current(STABLE).orElseThrow().cost().firstDownloadBytes())
                .isLessThan(MemoryCapsules.BYTES);
    }

    @Test
    void onlyAMoveWithoutAnUpdateIsAnnouncedAsUnpatched() {
        List<Bytes32> announced = new ArrayList<>();
        releases.announceUnpatchedWith((_, revision) -> announced.add(revision.capsule()));
        publish("a");
        publish("b");
        assertThat(announced).isEmpty();
        Bytes32 c = publish(STABLE, "c", USUAL.withPatches(false, () -> false));
        assertThat(announced).containsExactly(c);
    }

    @Test
    void anUndoSupersedesAPromotionThatIsStillEncoding() {
        Bytes32 good = publish("a");
        publish("b");
        publish(CANARY, "c", USUAL);
        // The undo runs on another thread, so it would block on any lock that the promotion held.
        store.whileEncoding.add(
                () -> assertThat(CompletableFuture.runAsync(this::undo)).succeedsWithin(Duration.ofMinutes(1)));
        assertFails(Reason.SUPERSEDED, () -> releases.promote(CANARY, STABLE, USUAL));
        assertNames(good);
    }

    @Test
    void aMoveGetsANewPatchIfAnEarlierPublishReplacesItsBase() {
        Bytes32 a = publish("a");
        Bytes32 b = upload(STABLE, "b", 10);
        Bytes32 c = upload(STABLE, "c", 10);
        store.whileEncoding.add(() -> releases.release(STABLE, b, USUAL));
        releases.release(STABLE, c, USUAL);
        assertThat(store.patches).containsExactlyInAnyOrder(patch(a, b), patch(b, c), compressed(c));
    }

    @Test
    void aCancelledOrRefusedMoveLeavesTheLabelAndNoPatch() {
        Bytes32 a = publish("a");
        assertFails(Reason.CONFLICT, () -> set(store.add("b", 10).hex(), USUAL.withPatches(true, () -> true)));
        releases.review();
        assertFails(
                Reason.SHRUNK,
                () -> releases.preparePatches(STABLE, upload(STABLE, "c", 1), USUAL, PatchStore.Need.ALL));
        assertNames(a);
        assertThat(store.patches).containsExactly(compressed(a));
    }

    @Test
    void aFailedPatchIsToldAndTheLabelMoves() {
        Bytes32 a = upload(STABLE, "a", 10);
        store.whileEncoding.add(() -> {
            throw new ZoneFailure(Reason.UNREACHABLE, "The layer is down.");
        });
        assertThat(releases.release(STABLE, a, USUAL).zone().patchProblem()).isEqualTo("The layer is down.");
        assertNames(a);
    }

    @Test
    void anUndoBetweenUnpatchedReleasesMakesNoPatch() {
        publish(STABLE, "a", USUAL.withPatches(false, () -> false));
        publish(STABLE, "b", USUAL.withPatches(false, () -> false));
        undo();
        assertThat(store.patches).isEmpty();
    }

    @Test
    void patchesMakeRoomBeforeAnyReleaseDoes() {
        store.quotaBytes = 3 * MemoryCapsules.BYTES;
        publish(STABLE, "a", retain(2));
        publish("b");
        assertThat(makeRoom(STABLE, 3 * MemoryCapsules.BYTES, USUAL)).isPresent();
        assertThat(store.patches).hasSize(2);
        assertThat(makeRoom(STABLE, MemoryCapsules.BYTES, USUAL)).isEmpty();
        assertThat(store.held).hasSize(2);
    }

    private Bytes32 publishWithOutcome(String content, Revision.Outcome outcome) {
        Bytes32 capsule = publish(content);
        releases.record(STABLE, capsule, outcome);
        return capsule;
    }

    @Test
    void theLastGoodReleaseIsFoundBehindTwoBadOnesWhichAnUndoMustName() {
        Bytes32 good = publishWithOutcome("good", Revision.Outcome.COMPLETE);
        publishWithOutcome("bad", Revision.Outcome.FAILED);
        publishWithOutcome("worse", Revision.Outcome.FAILED);
        restart();

        assertFails(Reason.KNOWN_BAD, this::undo);
        assertThat(releases.undo(STABLE, Optional.of(2L), Optional.empty(), USUAL)
                        .failedUnder())
                .contains(STABLE);
        assertThat(releases.undoToLastGood(STABLE, USUAL).failedUnder()).isEmpty();
        assertNames(good);
        assertThat(releases.undoToLastGood(STABLE, USUAL).changed()).isFalse();
    }

    @Test
    void onlyACompleteReleaseIsPromotedIfThatIsAskedFor() {
        Bytes32 capsule = publishWithOutcome("a", Revision.Outcome.PENDING);
        assertFails(
                ZoneFailure.Reason.CONFLICT,
                () -> releases.promote(STABLE, CANARY, ReleaseService.Verdict.COMPLETE, Optional.empty(), USUAL));

        releases.record(STABLE, capsule, Revision.Outcome.FAILED);
        assertFails(
                ZoneFailure.Reason.CONFLICT,
                () -> releases.promote(STABLE, CANARY, ReleaseService.Verdict.COMPLETE, Optional.empty(), USUAL));
        assertThat(releases.promote(STABLE, CANARY, retry(capsule)).failedUnder())
                .contains(STABLE);

        releases.record(STABLE, capsule, Revision.Outcome.COMPLETE);
        assertThat(releases.promote(STABLE, CANARY, ReleaseService.Verdict.COMPLETE, Optional.empty(), USUAL)
                        .failedUnder())
                .isEmpty();
    }

    @Test
    void aPromotionWaitsForTheServersThatReportAndReplacesOnlyWhatItExpects() {
        Bytes32 first = publishWithOutcome("a", Revision.Outcome.PENDING);
        assertFails(Reason.CONFLICT, () -> releases.promote(STABLE, CANARY, USUAL));
        releases.promote(STABLE, CANARY, ReleaseService.Verdict.NONE, Optional.of(""), USUAL);

        Bytes32 second = publishWithOutcome("b", Revision.Outcome.COMPLETE);
        for (String seen : List.of("", second.hex())) {
            assertFails(
                    Reason.SUPERSEDED,
                    () -> releases.promote(STABLE, CANARY, ReleaseService.Verdict.NONE, Optional.of(seen), USUAL));
        }
        assertThat(releases.promote(
                                STABLE,
                                CANARY,
                                ReleaseService.Verdict.OF_REPORTING_SERVERS,
                                Optional.of(first.hex()),
                                USUAL)
                        .changed())
                .isTrue();
    }

    @Test
    void aTokenCanRaiseTheRetentionButNotLowerIt() {
        List<Bytes32> all = List.of(publish(STABLE, "a", retain(10)), publish("b"), publish("c"));
        Optional<String> token = Optional.of("token");

        assertThat(releases.release(STABLE, all.getLast(), retain(1).by(token)).retain())
                .isEqualTo(10);
        assertThat(store.held).hasSameElementsAs(all);
        assertThat(releases.release(STABLE, all.getLast(), retain(20).by(token)).retain())
                .isEqualTo(20);
    }

    @Test
    void aTokenUndoesOnlyItsOwnRelease() {
        MoveOptions own = USUAL.by(Optional.of("own"));
        publish("a");
        Bytes32 operators = publish("b");
        assertFails(ZoneFailure.Reason.CONFLICT, () -> releases.undo(STABLE, Optional.empty(), Optional.empty(), own));
        publish(STABLE, "c", own);
        restart();

        assertFails(ZoneFailure.Reason.CONFLICT, () -> releases.undo(STABLE, Optional.of(1L), Optional.empty(), own));
        assertFails(
                ZoneFailure.Reason.CONFLICT,
                () -> releases.undo(STABLE, Optional.empty(), Optional.empty(), USUAL.by(Optional.of("other"))));
        releases.undo(STABLE, Optional.empty(), Optional.empty(), own);
        assertNames(operators);
        assertThat(releases.undo(STABLE, Optional.empty(), Optional.empty(), own)
                        .changed())
                .isFalse();
        assertNames(operators);
    }

    @Test
    void aRetryOfAFailedReleaseIsANewOneThatDisplacesNoOther() {
        Bytes32 earlier = publish(STABLE, "a", retain(2));
        Bytes32 failed = publishWithOutcome("b", Revision.Outcome.FAILED);

        Bytes32 again = publish(STABLE, "b", retry(failed));

        assertThat(again).isNotEqualTo(failed);
        assertThat(store.held).containsExactlyInAnyOrder(earlier, again);
    }

    @Test
    void aReleaseThatFailsAfterItHasCompletedIsLeftAndReturnsOnlyByName() {
        Bytes32 first = publishWithOutcome("a", Revision.Outcome.COMPLETE);
        releases.record(STABLE, first, Revision.Outcome.UNHEALTHY);
        publishWithOutcome("never complete", Revision.Outcome.UNHEALTHY);
        Bytes32 third = publishWithOutcome("c", Revision.Outcome.COMPLETE);
        releases.record(STABLE, third, Revision.Outcome.UNHEALTHY);
        assertThat(publish("c"))
                .as("a repeated publish, which would restart nothing")
                .isEqualTo(third);

        assertFails(Reason.KNOWN_BAD, () -> releases.undoToLastGood(STABLE, USUAL));
        releases.undo(STABLE, Optional.empty(), Optional.of(first.hex()), USUAL);

        assertNames(first);
    }

    private static MoveOptions retry(Bytes32 capsule) {
        return USUAL.retrying(ShortId.print(capsule));
    }

    @Test
    void aRepeatedUndoChangesNothingAndLetsARepairPass() {
        publish("a");
        Bytes32 second = publish("b");
        publish("c");
        undo();
        Bytes32 repair = upload(STABLE, "d", 10);
        restart();

        undo();

        assertNames(second);
        assertThat(history()).hasSize(4);
        releases.release(STABLE, repair, USUAL);
        assertNames(repair);
    }

    @Test
    void aRepeatedUndoOfARemovalGoesNoFurther() {
        publish("a");
        Bytes32 second = publish("b");
        releases.removeLabel("shop", STABLE.label());
        undo();
        undo();
        assertNames(second);
    }

    @Test
    void aNamedReturnToAnUndoneReleaseCanBeUndone() {
        Bytes32 first = publish("a");
        publish("b");
        undo();
        releases.undo(STABLE, Optional.of(2L), Optional.empty(), USUAL);
        undo();
        undo();
        assertNames(first);
    }

    @Test
    void aRepeatedUndoToTheLastGoodReleaseDoesNotReturnToTheOneThatItLeft() {
        Bytes32 first = publishWithOutcome("a", Revision.Outcome.COMPLETE);
        releases.record(STABLE, publishWithOutcome("b", Revision.Outcome.COMPLETE), Revision.Outcome.UNHEALTHY);
        releases.undoToLastGood(STABLE, USUAL);

        assertThat(releases.undoToLastGood(STABLE, USUAL).changed()).isFalse();
        assertNames(first);
    }

    @Test
    void anUndoReplacesOnlyTheExpectedRelease() {
        publish("a");
        Bytes32 seen = publish("b");
        Bytes32 newer = publish("c");
        MoveOptions stale = USUAL.expecting(seen.hex());

        assertFails(Reason.SUPERSEDED, () -> releases.undo(STABLE, Optional.of(1L), Optional.empty(), stale));
        assertFails(Reason.SUPERSEDED, () -> releases.undo(STABLE, Optional.empty(), Optional.empty(), stale));
        assertFails(Reason.SUPERSEDED, () -> releases.promote(STABLE, CANARY, stale));
        assertNames(newer);

        MoveOptions fresh = USUAL.expecting(ShortId.print(newer));
        releases.promote(STABLE, CANARY, fresh);
        releases.undo(STABLE, Optional.empty(), Optional.empty(), fresh);
        assertThat(releases.undo(STABLE, Optional.empty(), Optional.empty(), fresh)
                        .changed())
                .isFalse();
        assertNames(seen);
    }

    @Test
    void aPublishThatEndsWhileAnUndoIsEncodedIsNotReplacedUnseen() {
        publish("a");
        Bytes32 seen = publish("b");
        Bytes32 newer = upload(STABLE, "c", 10);
        store.whileEncoding.add(() -> releases.release(STABLE, newer, USUAL));

        assertFails(
                Reason.SUPERSEDED,
                () -> releases.undo(STABLE, Optional.empty(), Optional.empty(), USUAL.expecting(seen.hex())));
        assertNames(newer);
    }

    @Test
    void aFailureUnderAnyLabelStopsAPromotionUntilTheReleaseIsNamed() {
        LabelName beta = new LabelName(new Label("beta"), STABLE.zone());
        Bytes32 good = publish("a");
        Bytes32 bad = publish(CANARY, "b", USUAL);
        releases.promote(CANARY, beta, USUAL);
        releases.record(CANARY, bad, Revision.Outcome.FAILED);
        restart();

        assertFails(Reason.KNOWN_BAD, () -> releases.promote(CANARY, STABLE, USUAL));
        assertFails(Reason.KNOWN_BAD, () -> releases.promote(CANARY, STABLE, USUAL.expecting(bad.hex())));
        assertFails(Reason.KNOWN_BAD, () -> releases.promote(CANARY, STABLE, retry(good)));
        assertFails(Reason.KNOWN_BAD, () -> releases.promote(beta, STABLE, USUAL));
        assertNames(good);

        releases.promote(CANARY, STABLE, retry(bad));
        assertNames(bad);
    }

    @Test
    void aRepeatedJobDoesNotShipWhatHasFailedOrWasUndone() {
        Bytes32 good = publish("a");
        Bytes32 promoted = publish(CANARY, "b", USUAL);
        releases.record(CANARY, promoted, Revision.Outcome.COMPLETE);
        releases.promote(CANARY, STABLE, USUAL);
        assertThat(releases.promote(CANARY, STABLE, USUAL).changed()).isFalse();
        undo();
        assertFails(Reason.KNOWN_BAD, () -> releases.promote(CANARY, STABLE, USUAL));
        assertFails(Reason.KNOWN_BAD, () -> publish("b"));
        assertNames(good);

        Bytes32 failed = publishWithOutcome("c", Revision.Outcome.FAILED);
        assertFails(Reason.KNOWN_BAD, () -> publish("c"));
        Bytes32 repair = publish("d");
        assertFails(Reason.KNOWN_BAD, () -> publish("c"));
        assertNames(repair);

        Bytes32 retried = publish(STABLE, "c", retry(failed));
        assertNames(retried);
        releases.record(STABLE, retried, Revision.Outcome.FAILED);
        assertFails(Reason.KNOWN_BAD, () -> publish(STABLE, "c", retry(failed)));
    }

    private Bytes32 publishPrivately(LabelName name, String content) {
        Bytes32 id = upload(name, content, 10);
        store.privateOnes.add(id);
        releases.release(name, id, USUAL);
        return id;
    }

    @Test
    void aPrivateReleaseNamesItsSourceAndGetsItsKeyAgainAfterALoss() {
        Bytes32 id = publishPrivately(STABLE, "a");
        AccessKey key = owner.owned("shop").address().accessKey();
        assertThat(owner.owned("shop").content().labels())
                .containsEntry(STABLE.label(), new LabelTarget.Capsule(id, Optional.of(owner.context.self())));
        assertThat(store.keys.get(id)).containsExactly(key);

        store.keys.clear();
        releases.review();

        assertThat(store.keys.get(id)).containsExactly(key);
    }

    @Test
    void aWithdrawnZoneEndsOnlyTheReleasesThatAreItsOwn() {
        LabelName other = new LabelName(STABLE.label(), new Petname("other"));
        Bytes32 own = publish("a");
        publish("promoted");
        releases.promote(STABLE, other, USUAL);
        set(store.add("published by itself", 10).hex(), USUAL);
        Bytes32 hidden = publishPrivately(STABLE, "b");
        releases.promote(STABLE, other, USUAL);

        zones.withdraw("shop");
        releases.review();

        assertThat(store.withdrawn).containsExactly(own);
        assertThat(store.keys.get(hidden))
                .containsExactly(owner.owned("other").address().accessKey());
    }

    @Test
    void aTokenDisplacesOnlyThePatchesOfItsOwnLabel() {
        publish("a");
        publish(CANARY, "b", USUAL);
        store.quotaBytes = 3 * MemoryCapsules.BYTES;
        ReleasePruner.Room limited = new ReleasePruner.Room() {
            @Override
            public Optional<String> shortage(long bytes) {
                return store.shortage(bytes);
            }

            @Override
            public boolean isLimited() {
                return true;
            }
        };

        assertThat(releases.makeRoom(
                        CANARY, Optional.empty(), Optional.of(MemoryCapsules.BYTES), Optional.empty(), limited))
                .isPresent();
        assertThat(store.patches).hasSize(2);
        assertThat(makeRoom(CANARY, MemoryCapsules.BYTES, USUAL)).isEmpty();
    }
}
