package org.nonos.mesh.simulator.mesh;

/** What holds among the honest nodes of every run, and in what share of all cases at least. */
enum Invariant {
    KEPT("what a node acknowledged is there after it starts again", 1),
    HEARD("word of a capsule reaches a linked node in time", 0.99),
    FOUND("a capsule that others keep is found within 10 s", 0.99),
    FETCHED("a capsule that somebody holds is fetched at the first try", 0.99),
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
        return good >= least * all;
    }
}
