package org.nonos.mesh.apps.releases.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.apps.releases.signal.FolderSignals;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNodeAccess;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.rollout.signal.ZoneSignals;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneLink;
import org.nonos.mesh.zone.ZoneVersion;

@Tag("slow")
class MoveSignalsTest extends WithSignals {

    private void passHours(int hours) {
        for (int hour = 0; hour < hours; hour++) {
            mesh.advance(Intervals.HOUR);
            run(1);
        }
    }

    private Holder signal(int revision, int minutes) {
        WorkingKey key = RowFormat.stored(WorkingKey.decode(owner.owned("shop").keyBytes()));
        return ZoneSignals.moved(key, new ZoneVersion(1, revision), CYCLES.cycleAt(mesh.nowMillis()) + minutes);
    }

    @ParameterizedTest
    @CsvSource({
        "seed stable.shop, false, 0, 1",
        "start stable.shop listed, false, 0, 1",
        "start stable.shop, false, 3, 4",
        "start stable.shop, true, 3, 4"
    })
    void aQuietDayCostsNothingAndAMoveThenArrivesWithinSeconds(
            String entry, boolean closed, int silentSeconds, int furtherSeconds) {
        closedMesh = closed;
        follow(entry);
        int before = requests();
        owner.roles.owner().renew(owner.owned("shop"), Optional.empty());
        restartOwner();
        passHours(24);
        assertThat(gossiped).isEmpty();

        point(2);
        run(silentSeconds);
        assertThat(requests()).isEqualTo(before);
        run(furtherSeconds);

        assertThat(running()).isEqualTo(capsule(2));
        assertThat(gossiped).hasSize(1);
    }

    @Test
    void aHundredMovesBackAndForthAllArrive() {
        follow("start stable.shop");
        for (int move = 1; move <= 100; move++) {
            point(1 + move % 2);
            run(7);
            assertThat(running()).as("move %d", move).isEqualTo(capsule(1 + move % 2));
        }
    }

    @Test
    void changedFilesSendNoSignal() {
        follow("seed stable.shop");
        owner.combine("shop");
        owner.share("shop", new byte[10]);
        owner.share("diary", new byte[10]);
        owner.share("diary", new byte[11]);
        run(2);

        assertThat(gossiped).isEmpty();
    }

    @Test
    void replayedForeignAndExpiringRecordsCauseNoRequest() {
        follow("seed stable.shop");
        point(2);
        run(1);
        int before = requests();

        gossiped.forEach(this::deliver);
        deliver(signal(3, 0));
        owner.setLabel("other", "stable", capsule(1).hex());
        owner.setLabel("other", "stable", capsule(2).hex());
        owner.setLabel("other", "stable", capsule(3).hex());
        run(10);

        assertThat(requests()).isEqualTo(before);
    }

    @Test
    void aSignalThatOvertakesItsHeadIsPursuedForALimitedTime() {
        follow("seed stable.shop");
        deliver(signal(2, 15));
        run(5);
        swallowed = Integer.MAX_VALUE;
        point(2);
        run(10);
        assertThat(running()).isEqualTo(capsule(2));

        deliver(signal(9, 15));
        run(140);
        int before = requests();
        passHours(2);
        assertThat(requests()).isEqualTo(before);
    }

    @Test
    void aSwallowedSignalIsRepeated() {
        follow("seed stable.shop");
        swallowed = 1;
        point(2);
        run(9);
        assertThat(running()).isEqualTo(capsule(1));
        run(2);
        assertThat(running()).isEqualTo(capsule(2));
    }

    @Test
    void aMoveWithoutAConnectionIsSignalledAfterARestart() {
        follow("seed stable.shop");
        new VirtualNodeAccess(owner).cutOff(true);
        run(1);
        point(2);
        assertThat(gossiped).isEmpty();

        new VirtualNodeAccess(owner).cutOff(false);
        restartOwner();
        run(31);

        assertThat(running()).isEqualTo(capsule(2));
    }

    @Test
    void followersLearnOfANewKeyAndIgnoreTheOldOne() {
        follow("seed stable.shop");
        WorkingKey stolen =
                RowFormat.stored(WorkingKey.decode(owner.owned("shop").keyBytes()));
        owner.rotate(owner.roles.owned().root(owner.owned("shop").hash()), "shop", ZoneRecovery.Choice.ADOPT);
        run(1);
        point(2);
        run(1);
        assertThat(running()).isEqualTo(capsule(2));

        int before = requests();
        deliver(ZoneSignals.moved(stolen, new ZoneVersion(3, 1), CYCLES.cycleAt(mesh.nowMillis()) + 15));
        run(2);
        assertThat(requests()).isEqualTo(before);
    }

    @Test
    void aFolderHearsEachMoveOnceWithoutAnyRequest() {
        follow("seed stable.shop");
        ZoneContext context = new VirtualNodeAccess(node).context();
        FolderSignals folder = new FolderSignals(context, node.roles.resolver(), table.inbox());
        passHours(24);
        int before = requests();
        assertThat(folder.await("stable.shop", 0)).isEmpty();

        long movedAtMillis = mesh.nowMillis() + 5_000;
        context.executor().afterMillis(5_000, () -> point(2));
        long cursor = folder.await("stable.shop", 0).orElseThrow();
        assertThat(mesh.nowMillis() - movedAtMillis).isBetween(3_000L, 6_000L);
        assertThat(folder.await("stable.shop", cursor)).isEmpty();
        assertThat(requests()).isEqualTo(before);

        point(1);
        run(1);
        assertThat(folder.await("stable.shop", cursor))
                .as("a move between two calls, which the seed has read first")
                .isPresent();
    }

    @Test
    void aFolderHearsOfEveryZoneThroughWhichItsNameLeads() {
        follow("seed stable.shop");
        owner.setLabel("firm", "web", "shop");
        node.roles.addName(new Petname("firm"), ZoneLink.to(owner.owned("firm").address()), false);
        node.roles.resolver().resolve("stable.web.firm", false);
        FolderSignals folder =
                new FolderSignals(new VirtualNodeAccess(node).context(), node.roles.resolver(), table.inbox());

        point(2);
        long cursor = folder.await("stable.web.firm", 0).orElseThrow();
        owner.setLabel("firm", "web", capsule(3).hex());

        assertThat(folder.await("stable.web.firm", cursor)).isPresent();
    }
}
