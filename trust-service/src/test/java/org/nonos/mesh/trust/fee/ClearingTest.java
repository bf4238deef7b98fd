package org.nonos.mesh.trust.fee;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.Bytes32;

/** In a circle, node 0 owes the last more than half of its credit, and each of the others owes the one before. */
class ClearingTest {

    private static final long DEBT = 40_000;
    private static final long CLAIM = 32_768;

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void aRingCancelsDebtsAndLeavesEveryBalanceAsItWas(int size) {
        FeeMesh mesh = indebted(size, -1);

        mesh.pass(30_000);

        assertThat(mesh.nodes.getLast().isOwedBy(mesh.node(0))).isEqualTo(DEBT - CLAIM);
        assertThat(mesh.node(0).statement().rings().closed()).isOne();
        assertThat(trouble(mesh)).isEmpty();
    }

    @Test
    void aDebtToAStrangerIsMovedOntoLinksThatStand() {
        FeeMesh mesh = new FeeMesh(3);
        mesh.node(2).scores = peer -> peer.equals(mesh.node(0).id()) ? 0 : 0.5;

        mesh.circle().serve(mesh.node(0), mesh.node(2), 6_200);
        mesh.pass(30_000);

        assertThat(mesh.node(2).isOwedBy(mesh.node(0))).isEqualTo(56);
        assertThat(mesh.node(2).isOwedBy(mesh.node(1))).isEqualTo(4_096 + 2_048);
    }

    @Test
    void withoutAWayRoundNothingMovesAndSearchesBecomeRare() {
        FeeMesh mesh = indebted(4, -1);
        mesh.cut(mesh.node(1), mesh.node(2));

        mesh.pass(FeeMesh.DAY_MILLIS / 2);

        assertThat(mesh.node(0).statement().rings().failed()).isBetween(10L, 30L);
        assertThat(mesh.node(0).statement().rings().closed()).isZero();
    }

    /** Each party is killed at each frame of the ring: as it is sent, as it arrives, and before what follows is on the disk. */
    @Test
    void noBalanceMovesAloneWhoeverIsKilledAtWhicheverStep() {
        assertThat(afterKills(-1, 5_000)).isEmpty();
    }

    @Test
    @Tag("slow")
    void norWhereTheKilledStaysAwayForHours() {
        assertThat(afterKills(-1, 6 * 3_600_000)).isEmpty();
    }

    @Test
    void aNodeThatDoesNotStoreItsLocksIsFound() {
        assertThat(afterKills(2, 5_000)).isNotEmpty();
    }

    @Test
    void aDebtorThatNeverShowsThePreimageHoldsCreditForTenMinutes() {
        FeeMesh mesh = indebted(4, -1);
        mesh.tap = (_, _, message) -> !(message instanceof FeeMessage.Unlock);
        mesh.pass(60_000);
        assertThat(mesh.node(2).account(mesh.node(1)).locked()).isEqualTo(CLAIM);

        mesh.node(0).kill();
        mesh.pass(HashLocks.LAST_MILLIS);

        assertThat(mesh.node(2).statement().accounts())
                .allMatch(account -> account.locked() == 0 && Math.abs(account.balance()) == CLAIM);
    }

    @Test
    void aWrongPreimageOrAnotherNodeUnlocksNothing() {
        FeeMesh mesh = indebted(4, -1);
        List<Bytes32> preimages = new ArrayList<>();
        mesh.tap = (_, _, message) -> !(message instanceof FeeMessage.Unlock(Bytes32 shown) && preimages.add(shown));
        mesh.pass(20_000);

        mesh.node(2).say(mesh.node(1), new FeeMessage.Unlock(Bytes32.ZERO));
        mesh.node(0).say(mesh.node(1), new FeeMessage.Unlock(preimages.getFirst()));
        mesh.pass(1_000);

        assertThat(mesh.node(1).statement().rings().passed()).isZero();
    }

    /** Random use, crashes and lost links among eight nodes. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("slow")
    void allBalancesAddUpToZeroAndRingsChangeNone(int seed) {
        FeeMesh mesh = new FeeMesh(8, seed, _ -> FeeSettings.DEFAULT);
        Random random = new Random(seed);
        long[] due = new long[8];
        long rings = 0;
        for (int round = 0; round < 300; round++) {
            linkAll(mesh);
            mesh.pass(random.nextInt(300));
            int user = random.nextInt(8);
            int server = (user + 1 + 2 * random.nextInt(2)) % 8;
            long units = Math.min(mesh.node(server).mayEarn(mesh.node(user)), random.nextInt(30_000));
            mesh.serve(mesh.node(user), mesh.node(server), units);
            due[user] -= units;
            due[server] += units;
            mesh.pass(5 + random.nextInt(3_000));
            FeeMesh.Node victim = mesh.node(random.nextInt(8));
            if (random.nextInt(3) == 0) {
                rings += victim.statement().rings().closed();
                victim.kill();
                victim.start();
            } else {
                mesh.cut(victim, mesh.node(random.nextInt(8)));
            }
        }
        linkAll(mesh);
        mesh.pass(3_600_000);

        assertThat(rings).isGreaterThan(10);
        assertThat(mesh.nodes.stream()
                        .mapToLong(node -> node.statement().balance())
                        .toArray())
                .containsExactly(due);
    }

    private static void linkAll(FeeMesh mesh) {
        IntStream.range(0, 8).forEach(i -> mesh.link(mesh.node(i), mesh.node((i + 3) % 8)));
        mesh.circle();
    }

    private static FeeMesh indebted(int size, int hasty) {
        FeeMesh mesh = new FeeMesh(size);
        if (hasty >= 0) {
            mesh.node(hasty).kill();
            mesh.node(hasty).hasty = true;
            mesh.node(hasty).start();
        }
        mesh.circle().serve(mesh.node(0), mesh.nodes.getLast(), DEBT);
        IntStream.range(1, size).forEach(i -> mesh.serve(mesh.node(i), mesh.node(i - 1), CLAIM));
        return mesh;
    }

    private static List<String> afterKills(int hasty, long awayMillis) {
        List<String> found = new ArrayList<>();
        // Four locks, four unlocks and their answers.
        for (int frame = 1; frame <= 12; frame++) {
            for (int victim = 0; victim < 4; victim++) {
                for (Moment moment : Moment.values()) {
                    String when = "node " + victim + " at frame " + frame + ", " + moment + ": ";
                    trouble(afterKill(indebted(4, hasty), frame, victim, moment, awayMillis))
                            .forEach(what -> found.add(when + what));
                }
            }
        }
        return found;
    }

    private enum Moment {
        SENT,
        TAKEN_NOT_SYNCED,
        TAKEN
    }

    private static FeeMesh afterKill(FeeMesh mesh, int frame, int victim, Moment moment, long awayMillis) {
        int[] frames = {0};
        mesh.tap = (from, to, message) -> {
            boolean ofRing = message instanceof FeeMessage.Lock
                    || message instanceof FeeMessage.Unlock
                    || message instanceof FeeMessage.Unlocked;
            if (!ofRing || ++frames[0] != frame) {
                return true;
            }
            mesh.time.after(0, () -> {
                if (moment != Moment.SENT) {
                    to.tell(new FeeInput.FrameIn(from.id(), message.number(), message.encode()));
                }
                mesh.time.after(moment == Moment.TAKEN ? 3_000 : 0, mesh.node(victim)::kill);
            });
            return moment == Moment.SENT;
        };
        mesh.pass(10_000 + awayMillis);
        assertThat(mesh.node(victim).host.isAlive()).isFalse();
        mesh.node(victim).start();
        mesh.circle().pass(2 * HashLocks.LAST_MILLIS);
        return mesh;
    }

    private static List<String> trouble(FeeMesh mesh) {
        List<String> found = new ArrayList<>();
        int last = mesh.nodes.size() - 1;
        for (int i = 0; i <= last; i++) {
            FeeStatement statement = mesh.node(i).statement();
            long due = i == 0 ? CLAIM - DEBT : i == last ? DEBT - CLAIM : 0;
            if (statement.balance() != due
                    || statement.accounts().stream()
                            .anyMatch(account -> account.uncovered() != 0 || account.locked() != 0)) {
                found.add("node " + i + " has " + statement.balance() + " instead of " + due + ", or something open");
            }
        }
        return found;
    }
}
