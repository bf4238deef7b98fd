package org.nonos.mesh.gateway.forwarding;

import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.identity.NodeId;

/** The units of one link: what trust has not been told yet, and how many more it allows. */
final class FareMeter {

    private long earned;
    private long seeded;
    private long owed;
    private long spent;

    /** Grows with what is earned, and begins above the marks of all earlier links, so that no old limit fits this one. */
    private long mark;

    private long firstMark;
    private long lastMarkOnCredit;
    private long mayOwe;

    FareMeter(long firstMark) {
        this.mark = firstMark;
        forgetLimit();
    }

    /** @param asLastHop whether the circuit ends here */
    void earn(long units, boolean asLastHop) {
        earned += units;
        seeded += asLastHop ? units : 0;
        mark += units;
    }

    /** @param asOrigin whether the circuit begins here */
    void owe(long units, boolean asOrigin) {
        owed += units;
        spent += asOrigin ? units : 0;
        mayOwe -= units;
    }

    void limit(CreditLimit limit) {
        lastMarkOnCredit = Math.clamp(limit.mark(), firstMark, mark) + limit.mayEarn();
        mayOwe = limit.mayOwe() - owed;
    }

    /** Whoever keeps the accounts from now on has seen no count. */
    void forgetLimit() {
        firstMark = mark - earned;
        lastMarkOnCredit = mark;
        mayOwe = 0;
    }

    /** What the peer may still come to owe. */
    long creditGiven() {
        return lastMarkOnCredit - mark;
    }

    long creditGot() {
        return mayOwe;
    }

    long untold() {
        return earned + owed;
    }

    FareCount tell(NodeId peer, boolean congested) {
        FareCount count = new FareCount(peer, earned, seeded, owed, spent, mark, congested);
        earned = 0;
        seeded = 0;
        owed = 0;
        spent = 0;
        return count;
    }
}
