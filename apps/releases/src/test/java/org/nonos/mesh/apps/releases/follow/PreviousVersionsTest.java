package org.nonos.mesh.apps.releases.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.apps.releases.node.VirtualReports.reportsOf;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.apps.sharing.zone.InlineExecutor;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.node.VirtualMesh;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.zone.ZoneLink;

class PreviousVersionsTest {

    private static final Bytes32 ONE = Hashes.sha256(new byte[1]);
    private static final Bytes32 TWO = Hashes.sha256(new byte[2]);
    private static final String KEY = "groth16:" + "a".repeat(64) + "@1,2";

    private final FakeHost host = new FakeHost();
    private VirtualMesh mesh;
    private VirtualNode owner;
    private VirtualNode node;
    private FollowTable table;

    @BeforeEach
    void runTheFirstVersion(@TempDir Path folder) {
        mesh = new VirtualMesh(folder, 1);
        mesh.encodes = false;
        owner = mesh.add();
        mesh.add();
        node = mesh.visitor();
        rollOut(ONE);
    }

    private void rollOut(Bytes32 capsule) {
        owner.setLabel("shop", "stable", capsule.hex());
        mesh.advance(Intervals.SECOND);
        restart("");
    }

    private void restart(String options) {
        String link = ZoneLink.to(owner.owned("shop").address()).secretText();
        List<FollowSpec> specs = FollowSyntax.list(List.of("start stable.shop " + options + " link=" + link), it -> it);
        node.restart();
        ZoneContext context = new ZoneContext(
                new IdentityKey(new byte[IdentityKey.SEED_BYTES]),
                new Realm("zones"),
                mesh::nowMillis,
                mesh::nowMillis,
                new Random(1),
                new InlineExecutor(new VirtualTime()),
                _ -> {});
        table = new FollowTable(
                context,
                new ZoneLabels(reportsOf(node)),
                host,
                node.storage.keys(),
                new FollowTable.Settings(specs, false, false));
        NodeFollow follow = table.require(specs.getFirst().name()).follow();
        follow.watch(true);
        long idleMillis = 0;
        while (idleMillis == 0) {
            idleMillis = follow.driver().advance();
        }
    }

    private Optional<Bytes32> previous() {
        return before(TWO);
    }

    private Optional<Bytes32> before(Bytes32 running) {
        return new PreviousVersions(table, host, Duration.ofMinutes(10)).before("stable.shop", running);
    }

    @Test
    void aRestartNeitherEndsNorExtendsTheTime() {
        rollOut(TWO);
        mesh.advance(9 * Intervals.MINUTE);
        restart("");
        assertThat(previous()).contains(ONE);
        mesh.advance(Intervals.MINUTE);
        assertThat(previous()).isEmpty();
    }

    @Test
    void anUndoEndsTheAssetsOfTheUndoneReleaseWithTheSwitch() {
        rollOut(TWO);
        List<Optional<Bytes32>> atTheSwitch = new ArrayList<>();
        host.beforeStep = step -> {
            if (step.equals("serve " + ONE.hex())) {
                atTheSwitch.add(before(ONE));
            }
        };
        rollOut(ONE);
        assertThat(host.served).containsValue(ONE);
        assertThat(atTheSwitch).containsOnly(Optional.empty());
        assertThat(before(ONE)).isEmpty();
        restart("");
        assertThat(before(ONE)).isEmpty();
    }

    @Test
    void aSecondUndoEndsThemTooButTheNextReleaseDoesNot() {
        rollOut(TWO);
        rollOut(ONE);
        rollOut(TWO);
        assertThat(host.served).containsValue(TWO);
        assertThat(previous()).isEmpty();

        Bytes32 three = Hashes.sha256(new byte[3]);
        rollOut(three);
        assertThat(before(three)).contains(TWO);
    }

    @Test
    void anUndoToAReleaseThatTheFollowerHasNeverSeenEndsThem() {
        host.cycles.put(ONE, 7L);
        host.cycles.put(TWO, 6L);
        rollOut(TWO);
        assertThat(previous()).isEmpty();
    }

    @Test
    void thereIsNoGapAtTheSwitch() {
        List<Bytes32> found = new ArrayList<>();
        host.beforeStep = step -> {
            if (step.equals("serve " + TWO.hex())) {
                previous().ifPresent(found::add);
            }
        };
        rollOut(TWO);
        assertThat(found).containsExactly(ONE);
    }

    @Test
    void thePreviousVersionMustMeetTodaysTerms() {
        rollOut(TWO);
        host.proofs.put(TWO, KEY);
        restart("require=" + KEY);
        assertThat(previous()).isEmpty();
        host.proofs.put(ONE, KEY);
        assertThat(previous()).contains(ONE);
    }

    @Test
    void aVersionFromBeforeAChangeOfTheKeyIsNotServed() {
        owner.rotate(owner.roles.owned().root(owner.owned("shop").hash()), "shop", ZoneRecovery.Choice.NONE);
        rollOut(TWO);
        assertThat(host.served).containsValue(TWO);
        assertThat(previous()).isEmpty();
    }

    @Test
    void anEvictedVersionIsNotFetchedAgain() {
        rollOut(TWO);
        host.copies.remove(ONE);
        assertThat(previous()).isEmpty();
        assertThat(host.fetched).containsExactly(ONE, TWO);
    }

    @Test
    void anotherFollowOrALifetimeOfZeroGetsNothing() {
        rollOut(TWO);
        assertThat(new PreviousVersions(table, host, Duration.ofDays(1)).before("canary.shop", TWO))
                .isEmpty();
        assertThat(new PreviousVersions(table, host, Duration.ZERO).before("stable.shop", TWO))
                .isEmpty();
    }

    /** Lets the label name the second version while the follow goes on running the first. */
    private Supplier<Optional<Bytes32>> searchDuring(String options) {
        owner.setLabel("shop", "stable", TWO.hex());
        mesh.advance(Intervals.SECOND);
        restart(options);
        FollowLoops<NodeFollow> loops = table.find("stable.shop").orElseThrow();
        LaterVersions later = new LaterVersions(table, _ -> loops.candidates().advance());
        return () -> later.after("stable.shop", ONE).get();
    }

    @Test
    void aLaterVersionIsFetchedForAVisitorOnlyAfterTheShortestDelay() {
        Supplier<Optional<Bytes32>> search = searchDuring("delay=10m..30d");
        assertThat(search.get()).isEmpty();
        assertThat(host.fetched).containsExactly(ONE);

        mesh.advance(10 * Intervals.MINUTE);

        assertThat(search.get()).contains(TWO);
        assertThat(host.served.values()).containsExactly(ONE);
        assertThat(host.offered).isEmpty();
    }

    @Test
    void aLaterVersionMustMeetTheRequirement() {
        host.proofs.put(ONE, KEY);
        Supplier<Optional<Bytes32>> search = searchDuring("delay=0s..30d require=" + KEY);
        host.copies.add(TWO);
        assertThat(search.get()).isEmpty();

        host.proofs.put(TWO, KEY);

        assertThat(search.get()).contains(TWO);
    }
}
