package org.nonos.mesh.simulator.mesh;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.nonos.mesh.gossip.ItemVerifiers;
import org.nonos.mesh.proof.Claim;
import org.nonos.mesh.proof.ProofSystem;
import org.nonos.mesh.proof.ProofSystems;
import org.nonos.mesh.proof.ProverKey;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.chaumpedersen.ChaumPedersen;
import org.nonos.mesh.proof.receipt.Issue;
import org.nonos.mesh.proof.receipt.Receipt;
import org.nonos.mesh.proof.receipt.ReceiptIssuer;
import org.nonos.mesh.proof.receipt.ReceiptLimits;
import org.nonos.mesh.proof.receipt.ReceiptVerifier;
import org.nonos.mesh.proof.receipt.SlotStore;
import org.nonos.mesh.proof.triptych.Ring;
import org.nonos.mesh.proof.triptych.RingTable;
import org.nonos.mesh.proof.triptych.Triptych;
import org.nonos.mesh.proof.triptych.TriptychLimits;
import org.nonos.mesh.proof.triptych.UnnamedProver;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.receipt.ReceiptProofs;
import org.nonos.mesh.trust.ring.RingView;

/** A node's receipts: made and verified over the rings that its trust layer accepts. */
final class Prover {

    private static final long LIFETIME_CYCLES = 1_440;

    /** Of all nodes: most rings are those of others, too, and making one takes milliseconds. */
    private final Map<Bytes32, OwnedRing> made;

    private final RingTable rings = new RingTable();
    private final Set<Bytes32> known = new HashSet<>();
    private final ReceiptIssuer issuer;
    private final Optional<StandInRingProver> standIn;
    private final ReceiptVerifier verifier;
    private final ReceiptProofs proofs;

    /** @param slots outlives the process */
    Prover(IdentityKey key, RealmTag realm, SlotStore slots, RandomGenerator random, MeshSettings settings) {
        this.made = settings.rings();
        ChaumPedersen named = new ChaumPedersen();
        Triptych unnamed = new Triptych(rings, TriptychLimits.DEFAULTS);
        this.issuer = new ReceiptIssuer(
                key.deriveSecret("proof-key"),
                realm,
                key,
                new ReceiptIssuer.Systems(named, unnamed),
                slots,
                random,
                ReceiptLimits.DEFAULTS);
        List<ProofSystem<?>> systems = switch (settings.cryptography()) {
            case REAL -> List.of(named, unnamed);
            case STAND_IN ->
                List.of(
                        settings.verdicts().of(named, claim -> true),
                        settings.verdicts().of(unnamed, this::knowsRing));
        };
        this.standIn = settings.cryptography() == Cryptography.REAL
                ? Optional.empty()
                : Optional.of(new StandInRingProver(
                        unnamed,
                        ProverKey.derive(key.deriveSecret("proof-key"), realm),
                        slots,
                        settings.verdicts(),
                        random));
        this.verifier = new ReceiptVerifier(realm, new ProofSystems(systems), ReceiptLimits.DEFAULTS);
        this.proofs = new ReceiptProofs(verifier, rings::ownerOf);
    }

    private boolean knowsRing(Claim claim) {
        return UnnamedProver.decode(claim.statement().publicInputs())
                .asOptional()
                .flatMap(inputs -> rings.find(inputs.ringRoot()))
                .isPresent();
    }

    ReceiptChecker checker() {
        return proofs;
    }

    ItemVerifiers verifiers(ProofCycles cycles) {
        return ItemVerifiers.standard(Optional.of(ItemVerifiers.Proofs.of(verifier, ReceiptLimits.DEFAULTS)), cycles);
    }

    ProofKey proofKey() {
        return new ProofKey(
                issuer.commitment().toArray(),
                issuer.leaf().toArray(),
                issuer.keyBinding().toArray());
    }

    /** The rings whose receipts this node can verify. */
    Set<Bytes32> rings() {
        return Collections.unmodifiableSet(known);
    }

    /** The ring that this node proves with. */
    Optional<Bytes32> chosenRing() {
        return rings.chosen().map(Ring::root);
    }

    ReceiptFacts issue(ReceiptKind kind, Bytes32 capsule, long cycle, Bytes32 anchor) {
        ReceiptIssuer.Wish wish = new ReceiptIssuer.Wish(kind, capsule, cycle, LIFETIME_CYCLES, anchor);
        Receipt receipt = kind == ReceiptKind.PUBLISHED
                ? issuer.issueNamed(wish)
                : unnamed(wish).orElseGet(() -> issuer.issueNamed(wish));
        return proofs.facts(receipt, receipt.encode());
    }

    private Optional<Receipt> unnamed(ReceiptIssuer.Wish wish) {
        if (standIn.isPresent()) {
            return rings.chosen().flatMap(ring -> standIn.get().issue(wish, ring));
        }
        return issuer.issue(wish, rings.chosen()) instanceof Issue.Made(Receipt receipt)
                ? Optional.of(receipt)
                : Optional.empty();
    }

    /** All rings that trust accepts now. */
    void accept(List<RingView> views) {
        Set<Bytes32> valid = views.stream().map(RingView::root).collect(Collectors.toSet());
        known.stream().filter(root -> !valid.contains(root)).forEach(rings::remove);
        known.retainAll(valid);
        for (RingView view : views.reversed()) {
            if (!known.add(view.root())) {
                continue;
            }
            OwnedRing owned = made.computeIfAbsent(view.root(), _ -> OwnedRing.of(view));
            rings.put(owned.ring(), owned.owners());
        }

        rings.choose(views.stream().filter(RingView::chosen).map(RingView::root).findFirst());
    }

    /** A ring, and whose keys its keys are. */
    record OwnedRing(Ring ring, Map<PublicBytes, NodeId> owners) {

        static OwnedRing of(RingView view) {
            Map<PublicBytes, NodeId> owners = view.members().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            member -> PublicBytes.of(member.commitment()), RingView.Member::node));
            return new OwnedRing(
                    Ring.of(new RealmTag(view.realm()), owners.keySet())
                            .asOptional()
                            .orElseThrow(),
                    owners);
        }
    }

    /** Which slots a key has used, on a disk that never fails. */
    static final class Slots implements SlotStore {

        private final Map<Long, Map<Integer, Bytes32>> used = new HashMap<>();

        @Override
        public OptionalInt take(long cycle, Bytes32 what, int from, int slots) {
            Map<Integer, Bytes32> taken = used.computeIfAbsent(cycle, number -> new HashMap<>());
            used.keySet().removeIf(number -> number < cycle - 2);
            for (int i = 0; i < slots; i++) {
                int slot = (from + i) % slots;
                if (what.equals(taken.putIfAbsent(slot, what)) || what.equals(taken.get(slot))) {
                    return OptionalInt.of(slot);
                }
            }
            return OptionalInt.empty();
        }
    }
}
