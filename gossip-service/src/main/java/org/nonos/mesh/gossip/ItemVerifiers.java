package org.nonos.mesh.gossip;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.proof.receipt.ReceiptLimits;
import org.nonos.mesh.proof.receipt.ReceiptVerifier;
import org.nonos.mesh.proof.receipt.RememberingVerifier;
import org.nonos.mesh.proof.receipt.SlashingVerifier;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.time.ProofCycles;

/** One verifier per kind. A kind without one is never accepted. Threads may share one instance. */
public final class ItemVerifiers {

    static final String NO_VERIFIER = "no-verifier";

    private final Map<GossipKind, ItemVerifier> verifiers;

    /** What verifies receipts, and records of two that one key made in one slot. */
    public record Proofs(RememberingVerifier receipts, SlashingVerifier slashing) {

        public static Proofs of(ReceiptVerifier verifier, ReceiptLimits limits) {
            return new Proofs(new RememberingVerifier(verifier, limits), new SlashingVerifier(verifier));
        }
    }

    public ItemVerifiers(Map<GossipKind, ItemVerifier> verifiers) {
        this.verifiers = verifiers.isEmpty() ? new EnumMap<>(GossipKind.class) : new EnumMap<>(verifiers);
    }

    /**
     * The verifiers of all kinds, as {@link ItemRules} has them.
     *
     * @param proofs empty where proofs cannot be verified; receipts and slashing records are then never accepted
     */
    public static ItemVerifiers standard(Optional<Proofs> proofs, ProofCycles cycles) {
        ItemRules.Means means = new ItemRules.Means(proofs, cycles);
        Map<GossipKind, ItemVerifier> verifiers = new EnumMap<>(GossipKind.class);
        for (GossipKind kind : GossipKind.values()) {
            ItemRules.of(kind).verifier().apply(means).ifPresent(verifier -> verifiers.put(kind, verifier));
        }
        return new ItemVerifiers(verifiers);
    }

    /** Fails closed: without a verifier, or when one breaks, the item is undecided and goes no further. */
    public ItemVerdict verify(GossipItem item, long nowMillis) {
        ItemVerifier verifier = verifiers.get(item.kind());
        return verifier == null ? new ItemVerdict.Undecided(NO_VERIFIER) : verifier.verify(item.payload(), nowMillis);
    }

    /** One verdict per item, in order; items of one kind are verified together. */
    public List<ItemVerdict> verifyAll(List<GossipItem> items, long nowMillis) {
        ItemVerdict[] verdicts = new ItemVerdict[items.size()];
        for (int first = 0; first < verdicts.length; first++) {
            if (verdicts[first] != null) {
                continue;
            }
            GossipKind kind = items.get(first).kind();
            List<byte[]> payloads = new ArrayList<>();
            for (GossipItem item : items) {
                if (item.kind() == kind) {
                    payloads.add(item.payload());
                }
            }
            Iterator<ItemVerdict> ofKind = verifyKind(kind, payloads, nowMillis).iterator();
            for (int place = first; place < verdicts.length; place++) {
                if (items.get(place).kind() == kind) {
                    verdicts[place] = ofKind.next();
                }
            }
        }
        return List.of(verdicts);
    }

    private List<ItemVerdict> verifyKind(GossipKind kind, List<byte[]> payloads, long nowMillis) {
        ItemVerifier verifier = verifiers.get(kind);
        return verifier == null
                ? Collections.nCopies(payloads.size(), new ItemVerdict.Undecided(NO_VERIFIER))
                : verifier.verifyAll(payloads, nowMillis);
    }

    /** What an item's verification is expected to cost, in units; 0 for signatures, which cost next to nothing. */
    public static int costUnits(GossipItem item) {
        return ItemRules.of(item.kind()).costUnits().applyAsInt(item.payload());
    }

    /** Whether the operator's page tells of each item of the kind. */
    public static boolean isShown(GossipKind kind) {
        return ItemRules.of(kind).shown();
    }

    public List<GossipKind> missing() {
        return Stream.of(GossipKind.values())
                .filter(kind -> !verifiers.containsKey(kind))
                .toList();
    }
}
