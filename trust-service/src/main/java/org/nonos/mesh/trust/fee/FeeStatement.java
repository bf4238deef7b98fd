package org.nonos.mesh.trust.fee;

import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * How a node stands, for its operator. Sums are in units.
 *
 * @param balance what all peers owe by their cheques, less what this node owes
 * @param purse what ordinary circuits may still spend
 * @param hours by their beginning, since 1970
 * @param accounts the {@value #MOST_ACCOUNTS} largest, largest first
 * @param bills newest first
 * @param walletAway whether the wallet program's last answer was missing or "later"
 */
public record FeeStatement(
        FeeStance stance,
        long balance,
        long purse,
        Earned total,
        Map<Long, Earned> hours,
        List<PeerAccount> accounts,
        int accountCount,
        RingCounts rings,
        List<Bill> bills,
        boolean walletAway) {

    public static final int MOST_ACCOUNTS = 1_000;

    public static final FeeStatement NONE = new FeeStatement(
            FeeStance.OFF, 0, 0, Earned.NONE, Map.of(), List.of(), 0, new RingCounts(0, 0, 0), List.of(), false);

    /**
     * @param balance above 0: the peer owes
     * @param uncovered counted here, and in no cheque of the peer
     * @param locked in rings that are under way
     */
    public record PeerAccount(
            NodeId peer, long balance, long uncovered, long locked, long creditGiven, long creditGot, boolean linked) {}

    /**
     * Since the start.
     *
     * @param closed that cleared a debt of this node
     * @param failed searches and rings of this node that came to nothing
     * @param passed of others
     */
    public record RingCounts(long closed, long failed, long passed) {}
}
