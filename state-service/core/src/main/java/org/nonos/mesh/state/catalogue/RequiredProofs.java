package org.nonos.mesh.state.catalogue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/**
 * Which receipt settles which of the proofs that known manifests require: one for each capsule and kind, so there are no
 * more of them than manifests allow.
 */
public final class RequiredProofs {

    private static final int PUBLISHED = ReceiptKind.PUBLISHED.wireNumber();

    /** Capsule id → kind → receipt id. */
    private final Map<Bytes32, Map<Integer, Bytes32>> settled = new HashMap<>();

    private int size;

    /** The publisher's signature, without which there is no manifest, says already what a receipt of this kind says. */
    static boolean isSignedFor(int kind) {
        return kind == PUBLISHED;
    }

    static boolean isOfRequiredKind(ReceiptFacts receipt, Manifest manifest) {
        return manifest.description().requiredProofs().contains(receipt.kindNumber());
    }

    /**
     * Whether the receipt can settle a proof of its kind for this manifest. A publication's is the publisher's own under its name: that
     * one verifies everywhere and at any time, whatever rings and keys a node knows.
     */
    public static boolean counts(ReceiptFacts receipt, Manifest manifest) {
        return receipt.capsuleId().equals(manifest.capsuleId())
                && (!isSignedFor(receipt.kindNumber())
                        || receipt.prover()
                                .filter(manifest.description().publisher()::equals)
                                .isPresent());
    }

    /** Whether the receipt would be the first to settle a proof. */
    boolean isMissing(ReceiptFacts receipt, Manifest manifest) {
        return counts(receipt, manifest) && missing(manifest).contains(receipt.kindNumber());
    }

    /** The kinds that nothing settles yet. */
    List<Integer> missing(Manifest manifest) {
        Map<Integer, Bytes32> there = settled.getOrDefault(manifest.capsuleId(), Map.of());
        return manifest.description().requiredProofs().stream()
                .filter(kind -> !there.containsKey(kind))
                .toList();
    }

    /** Takes the receipt if it is missing. */
    void settle(ReceiptFacts receipt, Manifest manifest) {
        if (isMissing(receipt, manifest)) {
            settled.computeIfAbsent(receipt.capsuleId(), _ -> new TreeMap<>()).put(receipt.kindNumber(), receipt.id());
            size++;
        }
    }

    boolean isSettledBy(ReceiptFacts receipt) {
        return settledBy(receipt.capsuleId(), receipt.kindNumber())
                .filter(receipt.id()::equals)
                .isPresent();
    }

    private Optional<Bytes32> settledBy(Bytes32 capsuleId, int kind) {
        return Optional.ofNullable(settled.getOrDefault(capsuleId, Map.of()).get(kind));
    }

    /**
     * Whether nobody has a use for this word on a publication: because its publisher's own is here, or because it names
     * somebody else.
     */
    boolean isNeedless(ReceiptFacts receipt) {
        return isSignedFor(receipt.kindNumber())
                && !isSettledBy(receipt)
                && (receipt.prover().isPresent()
                        || settledBy(receipt.capsuleId(), receipt.kindNumber()).isPresent());
    }

    /** True if the receipt settled something; another one may do so now. */
    boolean remove(ReceiptFacts receipt) {
        if (!isSettledBy(receipt)) {
            return false;
        }
        settled.computeIfPresent(receipt.capsuleId(), (_, there) -> {
            there.remove(receipt.kindNumber());
            return there.isEmpty() ? null : there;
        });
        size--;
        return true;
    }

    int size() {
        return size;
    }
}
