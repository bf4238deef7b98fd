package org.nonos.mesh.proof.chaumpedersen;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.G1Table;
import org.nonos.mesh.proof.bls.Scalar;

/**
 * Holds a base and a prover's checked multiple of it: the generator and the commitment, or a cycle's base and the tag. A pair that many
 * proofs share gets a table of multiples. Threads may share one instance.
 */
final class KnownPair {

    /** The table costs about as much as eight sums without it, so a prover that stops just then wastes little. */
    static final int PROOFS_BEFORE_TABLE = 32;

    private final G1Point base;
    private final G1Point multiple;
    private final AtomicInteger proofs = new AtomicInteger();
    private volatile @Nullable G1Table table;

    KnownPair(G1Point base, G1Point multiple) {
        this.base = base;
        this.multiple = multiple;
    }

    G1Point base() {
        return base;
    }

    /** Returns a·base + b·multiple. The time depends on the factors, so they must be public. */
    G1Point sum(Scalar a, Scalar b) {
        G1Table ready = table;
        return ready == null ? base.times(a).plus(multiple.times(b)) : ready.sumOfProducts(List.of(a, b));
    }

    void countValidProof() {
        if (table == null && proofs.incrementAndGet() == PROOFS_BEFORE_TABLE) {
            table = G1Table.ofPair(base, multiple);
        }
    }
}
