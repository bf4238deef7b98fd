package org.nonos.mesh.state.ceremony;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.proof.groth16.KeyTable;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Which of the accepted keys serve receipts: those for the receipts' circuit, the {@link KeyTable#MAX_KEYS} that were
 * accepted last. All of them verify, and the newest proves. One thread at a time.
 */
public final class ReceiptKeys {

    private final Optional<Bytes32> circuitId;
    private final Map<Bytes32, Bytes32> serving = new NewestMap<>(KeyTable.MAX_KEYS);

    /** @param circuitId of receipts; empty where this node proves none with such keys */
    public ReceiptKeys(Optional<Bytes32> circuitId) {
        this.circuitId = circuitId;
    }

    /** The keys of earlier runs that are worth reading, which takes seconds for each; in the order in which to add them. */
    public static List<Bytes32> worthReading(Collection<AcceptedKey> accepted) {
        return newest(accepted, KeyTable.MAX_KEYS);
    }

    /** The ids of the keys that were accepted last, at most so many, the newest last. */
    static List<Bytes32> newest(Collection<AcceptedKey> accepted, int most) {
        return accepted.stream()
                .sorted(Comparator.comparingLong(AcceptedKey::acceptedAtNanos))
                .skip(Math.max(0, accepted.size() - most))
                .map(AcceptedKey::keyId)
                .toList();
    }

    /** The newest from here on; false for a key of another circuit, which serves no receipts. */
    public boolean add(Bytes32 keyId, Bytes32 ofCircuit) {
        boolean serves = circuitId.filter(ofCircuit::equals).isPresent();
        if (serves) {
            serving.put(keyId, ofCircuit);
        }
        return serves;
    }

    /** Those that serve, the newest last. */
    public List<Bytes32> ids() {
        return List.copyOf(serving.keySet());
    }

    /** Whether receipts could be proven so, if only there were a key. */
    public boolean isMissing() {
        return circuitId.isPresent() && serving.isEmpty();
    }
}
