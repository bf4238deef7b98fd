package org.nonos.mesh.state.holding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.FailureCause;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.Running;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferState;
import org.nonos.mesh.state.catalogue.ClaimTable;
import org.nonos.mesh.state.catalogue.ContentLeases;
import org.nonos.mesh.state.catalogue.Tables;

/** A copy stays for as long as it has an owner, and the cache keeps to its limit. */
class OwnershipTest {

    private static final String FOLLOW = "follow:stable.shop";
    private static final String LABEL = "label:stable.shop";
    private static final int BYTES = 200_000;

    private final SimulatedMesh mesh = new SimulatedMesh(76, 2);
    private final Node publisher = mesh.nodes.get(0);
    private final Node node = mesh.nodes.get(1);
    private int published;

    @BeforeEach
    void link() {
        mesh.linkAll();
    }

    private Bytes32 publish(int bytes) {
        published++;
        Bytes32 id = publisher.publish("capsule " + published, new byte[bytes]);
        mesh.run(2_000);
        return id;
    }

    private Reply<String> claim(String owner, Set<Bytes32> needed, Set<Bytes32> spare) {
        return node.ask(ask -> new StateInput.Claim(owner, needed, spare, ask));
    }

    private void release(String owner) {
        claim(owner, Set.of(), Set.of());
    }

    private void startFetch(Bytes32 id, boolean unlisted, boolean forFollow) {
        node.step(new StateInput.Fetch(id, FetchOptions.DEFAULT, unlisted, forFollow, Long.MAX_VALUE, _ -> true));
    }

    private Bytes32 fetch(Bytes32 id, boolean unlisted, boolean forFollow) {
        startFetch(id, unlisted, forFollow);
        mesh.run(ContentLeases.PICKUP_MILLIS + 5_000);
        return id;
    }

    private Bytes32 view(int bytes) {
        return fetch(publish(bytes), true, false);
    }

    private Bytes32 follow(Bytes32 id, boolean unlisted) {
        claim(FOLLOW, Set.of(id), Set.of());
        return fetch(id, unlisted, true);
    }

    private void assertStored(Bytes32... ids) {
        mesh.run(2_000);
        assertThat(node.files().keySet()).containsExactlyInAnyOrder(ids);
    }

    private String removal(Bytes32 id, boolean force) {
        Reply<Bytes32> reply = node.ask(ask -> new StateInput.Remove(id, force, ask));
        return reply instanceof Reply.Refused<Bytes32> refused ? refused.sentence() : "removed";
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyIsDeletedWithItsLastOwner(boolean unlisted) {
        Bytes32 id = follow(publish(BYTES), unlisted);
        claim(LABEL, Set.of(id), Set.of());
        node.restart();
        assertThat(node.known(id).owners()).containsExactly(FOLLOW, LABEL);
        assertThat(node.known(id).offered()).isEqualTo(!unlisted);

        release(FOLLOW);
        assertStored(id);
        release(LABEL);
        assertStored();
        assertThat(node.ask(StateInput.AskOwners::new)).isEmpty();
        assertThat(node.stored(Tables.MARK)).isEmpty();
        assertThat(publisher.known(id).holders()).containsExactly(publisher.id());
    }

    @Test
    void anOrphanWaitsForItsReaderAndItsRunEvenAcrossARestart() {
        Bytes32 id = follow(publish(BYTES), true);
        node.step(new StateInput.ReportRunning(new Running(id, id, 1, true), _ -> true));
        release(FOLLOW);
        node.restart();
        assertStored(id);
        node.step(new StateInput.OpenLease(1, id, _ -> true));
        node.step(new StateInput.RemoveRunning(id, _ -> true));
        assertStored(id);
        node.step(new StateInput.CloseLease(1, false));
        assertStored();
    }

    private Bytes32 halfFetched(boolean forFollow) {
        Bytes32 id = publish(20_000_000);
        if (forFollow) {
            claim(FOLLOW, Set.of(id), Set.of());
        }
        startFetch(id, true, forFollow);
        mesh.run(400);
        assertThat(node.transfer().state()).isEqualTo(TransferState.RUNNING);
        assertThat(node.transfer().progress().doneBytes()).isPositive();
        return id;
    }

    @Test
    void theFetchOfAnOrphanIsCancelledAndALateWriteIsDeletedToo() {
        Bytes32 id = halfFetched(true);
        release(FOLLOW);
        assertThat(node.transfer().state()).isEqualTo(TransferState.FAILED);
        assertStored();

        node.disk.put(new SimulatedMesh.Place(id, 7), List.of(new byte[1]));
        node.step(new StateInput.GenerationsStored(node.transfer().transferId(), List.of(7)));
        assertStored();
    }

    @Test
    void aCopyGoesBackToWhoeverHadItBeforeTheClaim() {
        Bytes32 operators = follow(fetch(publish(BYTES), false, false), true);
        Bytes32 cached = follow(view(BYTES), false);
        assertThat(node.known(cached).offered()).isTrue();
        release(FOLLOW);

        assertStored(operators, cached);
        assertThat(node.known(operators).owners()).containsExactly("operator");
        assertThat(node.known(operators).offered()).isTrue();
        assertThat(node.known(cached).owners()).containsExactly("cache");
        assertThat(publisher.known(cached).holders()).containsExactly(publisher.id());
    }

    @Test
    void aVisitorDoesNotMakeTheCacheAnOwnerOfAFollowedCopy() {
        fetch(follow(publish(BYTES), true), true, false);
        release(FOLLOW);
        assertStored();
    }

    @Test
    void theOperatorsPinOrFetchOutlastsTheFollow() {
        Bytes32 pinned = follow(publish(BYTES), false);
        node.step(new StateInput.Pin(pinned, true, _ -> true));
        Bytes32 fetched = fetch(follow(publish(BYTES), false), false, false);
        Bytes32 current = follow(publish(BYTES), false);
        node.step(new StateInput.Pin(current, false, _ -> true));
        assertStored(pinned, fetched, current);
        assertThat(node.known(pinned).offered()).isTrue();

        node.step(new StateInput.Pin(pinned, false, _ -> true));
        assertStored(fetched, current);
    }

    @Test
    void aSeedsOfferEndsWithItsClaimAlthoughAHiddenFollowKeepsTheCopy() {
        Bytes32 id = follow(publish(BYTES), true);
        node.step(new StateInput.Claim("follow:seed.shop", Set.of(id), Set.of(), true, _ -> true));
        fetch(id, false, true);
        assertThat(publisher.known(id).holders()).contains(node.id());

        release("follow:seed.shop");
        assertStored(id);
        assertThat(publisher.known(id).holders()).containsExactly(publisher.id());
    }

    @Test
    void aNeededCopyIsRemovedOnlyByForceAndOnlyFromALabel() {
        Bytes32 id = follow(publish(BYTES), true);
        claim(LABEL, Set.of(id), Set.of());
        assertThat(removal(id, true)).contains("mesh capsule stop stable.shop");
        claim(FOLLOW, Set.of(), Set.of(id));
        assertThat(removal(id, false)).contains("label stable.shop", "--force");
        assertThat(removal(id, true)).isEqualTo("removed");
        assertStored();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyReleaseArrivesWhereOnlyTwoFit(boolean unlisted) {
        node.roomBytes = 5 * BYTES / 2;
        Set<Bytes32> previous = Set.of();
        Bytes32 current = follow(publish(BYTES), unlisted);
        for (int release = 2; release <= 6; release++) {
            Bytes32 next = publish(BYTES);
            claim(FOLLOW, Set.of(current, next), previous);
            fetch(next, unlisted, true);
            previous = Set.of(current);
            claim(FOLLOW, Set.of(next), previous);
            assertStored(current, next);
            current = next;
        }
    }

    @Test
    void theCacheIsEvictedBeforeASpareCopyAndANeededOneNever() {
        node.roomBytes = 2 * BYTES;
        Bytes32 spare = follow(publish(BYTES), true);
        view(BYTES);
        Bytes32 needed = publish(BYTES);
        claim(FOLLOW, Set.of(needed), Set.of(spare));
        fetch(needed, true, true);
        assertStored(spare, needed);

        view(2 * BYTES);
        assertThat(node.transfer().cause()).isEqualTo(FailureCause.ROOM);
        assertStored(spare, needed);
    }

    @Test
    void aHiddenFollowNeverEvictsAListedCopy() {
        node.roomBytes = BYTES;
        node.hasQuota = true;
        Bytes32 listed = fetch(publish(BYTES), false, false);
        follow(publish(BYTES), true);
        assertThat(node.transfer().cause()).isEqualTo(FailureCause.ROOM);
        assertStored(listed);
    }

    @Test
    void anUnchangedClaimWritesNothingAndTheTableIsBounded() {
        ClaimTable table = new ClaimTable();
        ClaimTable.Claim claim = new ClaimTable.Claim(FOLLOW, Set.of(Bytes32.ZERO), Set.of(), false);
        assertThat(table.replace(claim)).hasSize(1);
        assertThat(table.replace(claim)).isEmpty();

        Set<Bytes32> unknown = Set.of(publisher.id().key());
        IntStream.range(0, ClaimTable.MAX_FOLLOWS)
                .forEach(
                        i -> assertThat(claim("follow:" + i, unknown, Set.of())).isInstanceOf(Reply.Given.class));
        assertThat(claim(FOLLOW, unknown, Set.of())).isInstanceOf(Reply.Refused.class);
        assertThat(claim("follow:0", Set.of(), unknown)).isInstanceOf(Reply.Given.class);
        assertThat(claim(LABEL, unknown, Set.of())).isInstanceOf(Reply.Given.class);
        assertThat(claim("operator", unknown, Set.of())).isInstanceOf(Reply.Refused.class);
    }

    @Test
    void theLeastRecentlyUsedCopyLeavesTheCacheAlsoAfterARestart() {
        node.limitCache(2 * BYTES);
        Bytes32 first = view(BYTES);
        view(BYTES);
        node.step(new StateInput.OpenLease(1, first, _ -> true));
        node.step(new StateInput.CloseLease(1, true));
        mesh.run(SimulatedMesh.CYCLES.lengthMillis());
        node.restart();

        assertStored(first, view(BYTES));
        assertThat(node.ask(StateInput.AskStorage::new).cacheBytes()).isEqualTo(2 * BYTES);
    }

    @Test
    void aCapsuleLargerThanTheCacheCanBeReadAndDisplacesNothing() {
        node.limitCache(2 * BYTES);
        Bytes32 small = view(BYTES);
        view(3 * BYTES);
        Bytes32 large = view(3 * BYTES);
        assertStored(small, large);
        mesh.run(CachePolicy.GRACE_MILLIS);
        assertStored(small);
    }

    @Test
    void anAbandonedFetchCountsWithWhatItHasStored() {
        Bytes32 id = halfFetched(false);
        node.step(new StateInput.CancelFetch(id, _ -> true));
        long storedBytes = node.transfer().progress().doneBytes();
        node.limitCache(storedBytes);
        node.restart();
        assertStored(id);
        assertThat(node.ask(StateInput.AskStorage::new).cacheBytes()).isEqualTo(storedBytes);

        assertStored(view(BYTES));
    }

    @Test
    void anUpgradeShrinksOnlyTheCache() {
        Bytes32 own = node.publish("own", new byte[BYTES]);
        Bytes32 listed = fetch(publish(BYTES), false, false);
        Bytes32 pinned = view(BYTES);
        node.step(new StateInput.Pin(pinned, true, _ -> true));
        view(BYTES);
        assertThat(node.stored(Tables.MARK))
                .as("the marks are those of release 0.4.0")
                .containsExactlyInAnyOrder(new byte[] {2}, new byte[] {3});
        node.loseTable(Tables.CACHE);
        node.restart();

        node.limitCache(1);
        assertStored(own, listed, pinned);
    }
}
