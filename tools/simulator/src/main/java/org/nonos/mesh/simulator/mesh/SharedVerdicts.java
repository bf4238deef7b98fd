package org.nonos.mesh.simulator.mesh;

import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.nonos.mesh.proof.Claim;
import org.nonos.mesh.proof.ProofSystem;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.Statement;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.trust.ring.KeyCheck;

/** What all nodes would find out alike, found out once: which proofs and which proof keys hold. */
final class SharedVerdicts {

    /** Of each kind; then the oldest go. */
    private static final int MOST = 100_000;

    private final Map<Claim, Boolean> proven = new NewestMap<>(MOST);
    private final Map<Bytes32, PublicBytes> firstProofs = new NewestMap<>(MOST);
    private final Map<KeyOf, Boolean> keys = new NewestMap<>(MOST);

    private record KeyOf(NodeId node, ProofKey key) {}

    /** @param knows whether a node could tell: who lacks a ring cannot verify what was proven over it */
    <W> ProofSystem<W> of(ProofSystem<W> system, Predicate<Claim> knows) {
        return new SharedProofs<>(system, claim -> proven.containsKey(claim) && knows.test(claim), this::holds);
    }

    private void holds(Claim claim) {
        proven.put(claim, true);
    }

    /** Bytes that pass for a proof of the statement from now on; {@code real} is asked once for each ring. */
    PublicBytes vouchFor(Statement statement, Bytes32 ring, Supplier<PublicBytes> real) {
        PublicBytes proof = firstProofs.computeIfAbsent(ring, first -> real.get());
        holds(new Claim(statement, proof));
        return proof;
    }

    KeyCheck of(KeyCheck check) {
        return (node, key) -> keys.computeIfAbsent(new KeyOf(node, key), first -> check.holds(node, key));
    }
}
