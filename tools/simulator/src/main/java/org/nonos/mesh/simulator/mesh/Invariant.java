package org.nonos.mesh.simulator.mesh;

/** What holds among the honest nodes of every run, and in what share of all cases at least. */
enum Invariant {
    KEPT("what a node acknowledged is there after it starts again", 1),
    HEARD("word of a capsule reaches a linked node in time", 0.99),
    FOUND("a capsule that others keep is found within 10 s", 0.99),
    FETCHED("a capsule that somebody holds is fetched within 30 s", 0.99),
    VISITED("a hidden service whose host runs answers within 30 s", 0.99),
    READ("a zone with a running mirror is looked up by its name and fetched within 30 s", 0.99),
    SHARED("a running mirror takes a laptop's share within 30 s", 0.995),
    WITHDRAWN("an acknowledged withdrawal holds", 1),
    TRACELESS("no table of a node names a guest", 1),
    HONEST_HOP("after a flood, a middle hop is no false identity", 0.85),
    LISTED("a newcomer is on a node's roll, verified", 0.95),
    RINGED("a newcomer is in a ring that a node accepts", 0.95),
    PROVEN("a circuit has a fresh anchor of each hop", 1),
    UNCHANGED("what is fetched is what was published", 1),
    HEALED("ten minutes after a partition all know of all capsules", 1),
    RING("a ring that one node accepts is accepted by another", 0.9),
    DISCREET("no node signs what its circuits showed it", 1),
    UNBLAMED("no honest node is distrusted", 1);

    private final String sentence;
    private final double least;

    Invariant(String sentence, double least) {
        this.sentence = sentence;
        this.least = least;
    }

    String sentence() {
        return sentence;
    }

    boolean holds(long good, long all) {
        return all > 0 && good >= least * all;
    }
}
