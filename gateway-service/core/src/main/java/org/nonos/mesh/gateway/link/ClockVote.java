package org.nonos.mesh.gateway.link;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.protocol.clock.ClockCheck;

/**
 * What a linked peer's clock says of this machine's, and the rule by which such votes correct the node's time.
 *
 * @param network the same for peers in one /16 or /32; empty for those with a local address
 * @param dialled whether this node chose the peer: anybody can open links to it
 * @param machineAheadMillis by how much the peer's machine is ahead of this one
 */
public record ClockVote(String network, boolean dialled, long machineAheadMillis) {

    /** The most that peers can move this node's time, and that the two ends of a link may differ. */
    public static final long MOST_MILLIS = 3 * 86_400_000L;

    /** Clocks that differ by less agree. */
    public static final long AGREE_MILLIS = 10_000;

    /**
     * Returns what to add to this machine's clock. A new correction needs voters in two public networks, and more than two thirds of all
     * voters, because one peer could otherwise decide what has expired. A correction stays while half of the voters bear it out.
     */
    public static long correction(List<ClockVote> votes, long currentMillis) {
        List<Long> voters = voters(votes);
        return settled(
                agreed(voters).orElse(2 * near(voters, currentMillis) >= voters.size() ? currentMillis : 0),
                currentMillis);
    }

    /** Returns whether half of the peers agree with the corrected time, whoever has dialled them. There must be a vote. */
    public static boolean confirm(List<ClockVote> votes, long correctionMillis) {
        long agreeing = votes.stream()
                .filter(it -> Math.abs(it.machineAheadMillis - correctionMillis) < ClockCheck.TOLERANCE_MILLIS)
                .count();
        return 2 * agreeing >= votes.size();
    }

    private static long settled(long aheadMillis, long currentMillis) {
        if (Math.abs(aheadMillis - currentMillis) < AGREE_MILLIS / 2) {
            return currentMillis;
        }
        return Math.abs(aheadMillis) < AGREE_MILLIS || Math.abs(aheadMillis) > MOST_MILLIS ? 0 : aheadMillis;
    }

    /** Returns one vote for each public network that this node dialled. Anybody on a local network can run many nodes, so those have none. */
    private static List<Long> voters(List<ClockVote> votes) {
        Map<String, Long> byNetwork = new TreeMap<>();
        votes.stream()
                .filter(vote -> vote.dialled && !vote.network.isEmpty())
                .forEach(vote -> byNetwork.putIfAbsent(vote.network, vote.machineAheadMillis));
        return List.copyOf(byNetwork.values());
    }

    /** By how much most peers' machines are ahead, whoever dialled; for the operator only. */
    public static Optional<Long> ofMost(List<ClockVote> votes) {
        return agreed(votes.stream().map(ClockVote::machineAheadMillis).toList());
    }

    private static Optional<Long> agreed(List<Long> all) {
        return all.stream()
                .sorted()
                .skip(all.size() / 2)
                .findFirst()
                .filter(median -> all.size() >= 2 && 3 * near(all, median) > 2L * all.size());
    }

    private static long near(List<Long> all, long millis) {
        return all.stream()
                .filter(each -> Math.abs(each - millis) < AGREE_MILLIS)
                .count();
    }
}
