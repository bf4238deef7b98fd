package org.nonos.mesh.proof.chaumpedersen;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.G1Table;
import org.nonos.mesh.proof.bls.Scalar;

/**
 * Holds the checked points that all proofs of one prover in one cycle share. A busy prover gets tables of their multiples. Threads may
 * share one instance.
 */
final class KnownProver {
    /** The tables cost about as much as eight verifications, so a prover that stops just then wastes little. */
    static final int PROOFS_BEFORE_TABLES = 128;

    private record Tables(G1Table first, G1Table second) {}

    private final G1Point commitment;
    private final G1Point base;
    private final G1Point tag;
    private final AtomicInteger proofs = new AtomicInteger();
    private volatile @Nullable Tables tables;

    KnownProver(G1Point commitment, G1Point base, G1Point tag) {
        this.commitment = commitment;
        this.base = base;
        this.tag = tag;
    }

    G1Point base() {
        return base;
    }

    /** Returns a·G + b·C. The time depends on the factors, so they must be public. */
    G1Point first(Scalar a, Scalar b) {
        Tables ready = tables;
        return ready == null
                ? G1Point.generator().times(a).plus(commitment.times(b))
                : ready.first().sumOfProducts(List.of(a, b));
    }

    /** Returns a·U + b·T, also for public factors only. */
    G1Point second(Scalar a, Scalar b) {
        Tables ready = tables;
        return ready == null ? base.times(a).plus(tag.times(b)) : ready.second().sumOfProducts(List.of(a, b));
    }

    void countValidProof() {
        if (tables == null && proofs.incrementAndGet() == PROOFS_BEFORE_TABLES) {
            tables = new Tables(G1Table.ofPair(G1Point.generator(), commitment), G1Table.ofPair(base, tag));
        }
    }
}
