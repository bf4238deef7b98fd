package org.nonos.mesh.gateway.link;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a linked peer's clock says of this machine's, and the rule by which such votes correct the node's time.
 *
 * @param network the same for peers in one /16 or /32; empty for those with a local address
 * @param dialled whether this node chose the peer: anybody can open links to it
 * @param machineAheadMillis by how much the peer's machine is ahead of this one
 * @param nodeAheadMillis the same with the peer's own correction
 * @param ageMillis of the link
 */
public record ClockVote(
        String network, boolean dialled, long machineAheadMillis, long nodeAheadMillis, long ageMillis) {

    /** The most that peers can move this node's time, and that the two ends of a link may differ. */
    public static final long MOST_MILLIS = 3 * 86_400_000L;

    /** Clocks that differ by less agree. */
    public static final long AGREE_MILLIS = 10_000;

    /** The first link after a start is the only one for a moment, and must not decide. */
    private static final long ALONE_MILLIS = 10_000;

    /**
     * What to add to this machine's clock. It takes two voters and more than two thirds of them; where there are fewer, a peer
     * that this node dialled and that no other contradicts. A correction stays while half of the voters bear it out.
     *
     * @param links all that stand, with or without a vote
     */
    public static long correction(List<ClockVote> votes, int links, long currentMillis) {
        List<Long> voters = voters(votes);
        if (voters.size() < 2 && votes.size() == links) {
            Optional<ClockVote> followed = uncontradicted(votes);
            if (followed.isPresent()) {
                return settled(followed.get().nodeAheadMillis, currentMillis);
            }
            if (links == 1) {
                return currentMillis;
            }
        }
        return settled(
                agreed(voters).orElse(2 * near(voters, currentMillis) >= voters.size() ? currentMillis : 0),
                currentMillis);
    }

    private static Optional<ClockVote> uncontradicted(List<ClockVote> votes) {
        return votes.stream()
                .filter(vote -> vote.dialled && vote.ageMillis >= ALONE_MILLIS)
                .findFirst()
                .filter(chosen -> votes.stream().allMatch(other -> other.bearsOut(chosen.nodeAheadMillis)));
    }

    /** By its machine as well: a peer that follows this node has taken over its wrong time. */
    private boolean bearsOut(long aheadMillis) {
        return near(List.of(machineAheadMillis, nodeAheadMillis), aheadMillis) > 0;
    }

    private static long settled(long aheadMillis, long currentMillis) {
        if (Math.abs(aheadMillis - currentMillis) < AGREE_MILLIS / 2) {
            return currentMillis;
        }
        return Math.abs(aheadMillis) < AGREE_MILLIS || Math.abs(aheadMillis) > MOST_MILLIS ? 0 : aheadMillis;
    }

    /** One for each public network that this node dialled. Local peers vote only where no peer is public. */
    private static List<Long> voters(List<ClockVote> votes) {
        if (votes.stream().allMatch(vote -> vote.network.isEmpty())) {
            return votes.stream().map(ClockVote::machineAheadMillis).toList();
        }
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
