package org.nonos.mesh.trust.fee;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Two trusted cheats against node 0. A search by mutation looks for the moves that leave most unpaid: taking service, passing
 * circuits through it to each other, rings, leaving and coming back, and serving it to be given more credit.
 */
class LossBoundTest {

    private static final int MOVES = 24;
    private static final int KINDS = 10;
    private static final FeeSettings CHEAT = new FeeSettings(true, false, 0, false, Optional.empty());

    @Test
    void theBestStrategyFoundLeavesNoMoreUnpaidThanTheFirstCreditAndWhatItPaid() {
        Random random = new Random(1);
        int[] best = random.ints(MOVES, 0, KINDS).toArray();
        long bestGain = gain(best);
        for (int round = 0; round < 300; round++) {
            int[] next = best.clone();
            random.ints(1 + random.nextInt(3), 0, MOVES).forEach(at -> next[at] = random.nextInt(KINDS));
            long gain = gain(next);
            if (gain >= bestGain) {
                best = next;
                bestGain = gain;
            }
        }

        assertThat(bestGain).as(Arrays.toString(best)).isEqualTo(2 * Credit.FIRST_UNITS);
    }

    /** Were that to count as repaying, each round would double the credit. */
    @Test
    void aDebtThatIsPassedBackAndForthEarnsNoCredit() {
        assertThat(gain(new int[] {0, 7, 6, 7, 6, 7, 6, 7, 6, 7, 6, 0, 1})).isEqualTo(2 * Credit.FIRST_UNITS);
    }

    /** What the cheats leave unpaid, less what they did for the victim. */
    private static long gain(int[] moves) {
        FeeMesh mesh = new FeeMesh(3, 1, number -> number == 0 ? FeeSettings.DEFAULT : CHEAT).circle();
        // They sign nothing, and grant any credit.
        mesh.tap = (from, _, message) -> from == mesh.node(0) || message instanceof FeeMessage.Terms;
        FeeMesh.Node victim = mesh.node(0);
        long paid = 0;
        for (int at = 0; at < moves.length; at++) {
            FeeMesh.Node cheat = mesh.node(1 + moves[at] % 2);
            FeeMesh.Node other = mesh.node(2 - moves[at] % 2);
            long credit = victim.mayEarn(cheat);
            switch (moves[at] / 2) {
                case 0 -> count(victim, cheat, credit, 0, 0);
                case 1 -> {
                    count(victim, cheat, credit / 3 * 3, 0, 0);
                    count(victim, other, 0, credit / 3 * 2, 0);
                }
                case 2 -> {
                    count(victim, cheat, 0, 32_768, 32_768);
                    paid += 32_768;
                }
                case 3 -> ring(mesh, other, cheat, Credit.roundSum(victim.mayEarn(other) / 2), at);
                default -> {
                    mesh.cut(victim, cheat);
                    mesh.circle();
                }
            }
            mesh.pass(300);
        }
        return victim.statement().accounts().stream()
                        .mapToLong(account -> account.balance() + account.uncovered())
                        .sum()
                - paid;
    }

    private static void count(FeeMesh.Node victim, FeeMesh.Node peer, long earned, long owed, long spent) {
        victim.tell(new FeeInput.Counted(new FareCount(peer.id(), earned, 0, owed, spent, 0, false)));
    }

    /** The victim comes to owe the second cheat what the first owes it more. */
    private static void ring(FeeMesh mesh, FeeMesh.Node from, FeeMesh.Node to, long units, int number) {
        Bytes32 preimage = Hashes.sha256(new byte[] {(byte) number});
        Bytes32 hash = HashLock.hashOf(preimage);
        long sum = Math.max(Credit.LEAST_SUM, units);
        to.say(mesh.node(0), new FeeMessage.Seek(hash, sum, false, false));
        mesh.pass(60);
        from.say(
                mesh.node(0),
                new FeeMessage.Lock(hash, sum, from.host.clocks().wallMillis() + 3 * HashLocks.STAGGER_MILLIS));
        mesh.pass(60);
        to.say(mesh.node(0), new FeeMessage.Unlock(preimage));
    }
}
