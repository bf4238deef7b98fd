package org.nonos.mesh.proof.attached;

import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Checks the mathematics of users' proofs: every point, the key's soundness and the equation. The verdict depends only on
 * the proof's bytes, so all nodes agree on it. Threads may share a verifier.
 */
public final class AttachedProofVerifier {

    /** This is the refusal's code when everything is well formed, but the equation does not hold. */
    public static final String FALSE_PROOF = "false-proof";

    /** This many prepared keys take about 5 MB. */
    private static final int MAX_PREPARED_KEYS = 64;

    /** A larger batch is hardly faster, and each proof in a batch takes 26 kB. */
    private static final int MAX_BATCH = 64;

    private final Map<Bytes32, KeyVerifier> prepared = Collections.synchronizedMap(new BoundedMap<>(MAX_PREPARED_KEYS));

    public Decoded<AttachedProof> verify(AttachedProof proof) {
        return verify(proof.equation()).then(holds -> Decoded.ok(proof));
    }

    /** Verifies a proof that is not bound to any content. */
    public Decoded<CircuitProof> verify(CircuitProof proof) {
        return prepare(proof.key()).then(key -> key.verifyEach(List.of(proof)).getFirst());
    }

    /** Returns the same verdicts as {@link #verify(AttachedProof)}, in order. It is faster when proofs share a key. */
    public List<Decoded<AttachedProof>> verifyEach(List<AttachedProof> proofs) {
        Map<AttachedProof, Decoded<AttachedProof>> verdicts = new HashMap<>();
        proofs.stream()
                .distinct()
                .collect(Collectors.groupingBy(proof -> proof.equation().key()))
                .forEach((key, group) -> {
                    for (int from = 0; from < group.size(); from += MAX_BATCH) {
                        List<AttachedProof> batch = group.subList(from, Math.min(group.size(), from + MAX_BATCH));
                        List<CircuitProof> equations =
                                batch.stream().map(AttachedProof::equation).toList();
                        Decoded<Iterator<Decoded<CircuitProof>>> results = prepare(key)
                                .then(ready ->
                                        Decoded.ok(ready.verifyEach(equations).iterator()));
                        batch.forEach(proof ->
                                verdicts.put(proof, results.then(Iterator::next).then(holds -> Decoded.ok(proof))));
                    }
                });
        return proofs.stream()
                .map(proof -> Objects.requireNonNull(verdicts.get(proof)))
                .toList();
    }

    /** Checks a key's points, and refuses a key under which anybody can forge. */
    public Decoded<CircuitKey> check(CircuitKey key) {
        return prepare(key).then(ready -> Decoded.ok(key));
    }

    private Decoded<KeyVerifier> prepare(CircuitKey key) {
        KeyVerifier known = prepared.get(key.id());
        if (known != null) {
            return Decoded.ok(known);
        }
        Decoded<KeyVerifier> fresh = KeyVerifier.of(key);
        fresh.asOptional().ifPresent(ready -> prepared.put(key.id(), ready));
        return fresh;
    }
}
