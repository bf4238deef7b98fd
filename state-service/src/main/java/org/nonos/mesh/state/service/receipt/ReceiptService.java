package org.nonos.mesh.state.service.receipt;

import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.groth16.MemberProofs;
import org.nonos.mesh.proof.ProofSystems;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.bls.Bls12381;
import org.nonos.mesh.proof.chaumpedersen.ChaumPedersen;
import org.nonos.mesh.proof.circuit.MembershipTree;
import org.nonos.mesh.proof.receipt.Issue;
import org.nonos.mesh.proof.receipt.Receipt;
import org.nonos.mesh.proof.receipt.ReceiptIssuer;
import org.nonos.mesh.proof.receipt.ReceiptIssuer.Wish;
import org.nonos.mesh.proof.receipt.ReceiptLimits;
import org.nonos.mesh.proof.receipt.ReceiptVerifier;
import org.nonos.mesh.proof.receipt.SlotStore;
import org.nonos.mesh.proof.triptych.RingTable;
import org.nonos.mesh.proof.triptych.Triptych;
import org.nonos.mesh.proof.triptych.TriptychLimits;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.receipt.ProofRings;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.receipt.ReceiptProofs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this node's receipts and verifies everyone's. Where the curve library does not load it does neither.
 *
 * <p>Receipts are made as a member of the chosen ring's tree where Groth16 is on and a ceremony's key accepted; else as one
 * of the ring's keys; and under this node's name only on request, or if it has never had such a ring. Those
 * of its own publications are under its name.
 */
public final class ReceiptService {

    private static final Logger LOG = LoggerFactory.getLogger(ReceiptService.class);

    private final RealmTag realm;
    private final long lifetimeCycles;
    private final RingTable rings;
    private final MemberProofs members;
    private final SlotStore slots;
    private final @Nullable String problem;
    private final ReceiptIssuer.@Nullable Systems systems;
    private final @Nullable ReceiptProofs proofs;
    private volatile @Nullable ReceiptIssuer issuer;
    private volatile boolean ringsKnown;

    /**
     * @param rings as trust accepts them
     * @param members the same, for Groth16
     * @param slots what this node's key has attested where
     */
    public ReceiptService(
            MeshProperties mesh, long lifetimeCycles, RingTable rings, MemberProofs members, SlotStore slots) {
        this.realm = RealmTag.of(mesh.meshRealm());
        this.lifetimeCycles = lifetimeCycles;
        this.rings = rings;
        this.members = members;
        this.slots = slots;
        this.problem = Bls12381.problem().orElse(null);
        this.systems = problem == null
                ? new ReceiptIssuer.Systems(new ChaumPedersen(), new Triptych(rings, TriptychLimits.DEFAULTS))
                : null;
        this.proofs = systems == null ? null : proofs(systems);
    }

    private ReceiptProofs proofs(ReceiptIssuer.Systems known) {
        ProofSystems all = members.beside(known.named(), known.unnamed());
        return new ReceiptProofs(
                new ReceiptVerifier(realm, all, ReceiptLimits.DEFAULTS),
                key -> rings.ownerOf(key).or(() -> members.trees().ownerOf(key)),
                Optional.of(rings()));
    }

    ProofRings rings() {
        return new ProofRings(realm, rings, members.trees(), members.keys(), members.circuit());
    }

    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    public ReceiptChecker checker() {
        return proofs == null ? new NothingVerifies() : proofs;
    }

    /** Ready to make receipts from here on, unless the library is missing. */
    public synchronized void unlock(byte[] proofSecret, Signer keySigner) {
        if (systems != null) {
            issuer = new ReceiptIssuer(
                    proofSecret, realm, keySigner, systems, slots, new SecureRandom(), ReceiptLimits.DEFAULTS);
        }
    }

    /** Notes that trust has said which rings there are. Until then, this node cannot know whether it is a member of one. */
    public void ringsKnown() {
        ringsKnown = true;
    }

    /**
     * Makes a receipt that the node wants by itself. Empty where receipts cannot be made, or where this one would have to name a ring's
     * member. May take half a second, one receipt at a time: not for a core's thread.
     *
     * <p>One of kind <em>published</em> is for this node's own publications, whose manifest names it anyway. Under its name
     * it verifies everywhere and for ever; over a ring it would be worth what each node thinks of that ring, for a day.
     */
    public Optional<ReceiptFacts> issue(ReceiptKind kind, Bytes32 capsuleId, long cycle, Bytes32 anchor) {
        try {
            return issue(kind, capsuleId, cycle, anchor, kind == ReceiptKind.PUBLISHED ? Naming.NAMED : Naming.USUAL);
        } catch (NotAnonymousException e) {
            LOG.debug("a receipt is left out, because {}", e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Makes a receipt that the operator has asked for. Empty where receipts cannot be made.
     *
     * @throws NotAnonymousException if the receipt should be anonymous, and cannot be just now
     */
    Optional<ReceiptFacts> issue(ReceiptKind kind, Bytes32 capsuleId, long cycle, Bytes32 anchor, Naming naming) {
        return issue(new Wish(kind, capsuleId, cycle, lifetimeCycles, anchor), naming);
    }

    /** Does the same for a receipt whose lifetime the caller chooses. */
    synchronized Optional<ReceiptFacts> issue(Wish wish, Naming naming) {
        ReceiptIssuer ready = issuer;
        if (ready == null || proofs == null) {
            return Optional.empty();
        }

        Receipt receipt = naming == Naming.NAMED
                ? ready.issueNamed(wish)
                : anonymous(ready, wish).orElseGet(() -> outsideRings(ready, wish, naming));
        return Optional.of(proofs.facts(receipt, receipt.encode()));
    }

    /** Returns nothing if this node is in no ring. */
    private Optional<Receipt> anonymous(ReceiptIssuer ready, Wish wish) {
        try {
            return asMember(ready, wish)
                    .or(() -> rings.chosen()
                            .filter(ring -> ring.placeOf(ready.commitment()).isPresent())
                            .map(ring -> ready.issue(wish, Optional.of(ring))))
                    .map(issue -> switch (issue) {
                        case Issue.Made(Receipt receipt) -> receipt;
                        case Issue.SlotsUsedUp _ ->
                            throw new NotAnonymousException("this node has no slot left in this proof cycle");
                    });
        } catch (SlotStore.SlotStoreUnavailableException e) {
            LOG.warn("an anonymous receipt cannot be made: {}", e.getMessage());
            throw new NotAnonymousException("this node cannot write its slot to the disk");
        }
    }

    /** A node that has made anonymous receipts is expected to go on so, also while it is between two rings. */
    private Receipt outsideRings(ReceiptIssuer ready, Wish wish, Naming naming) {
        if (!ringsKnown) {
            throw new NotAnonymousException("the trust layer has not yet said which rings there are");
        }
        if (naming == Naming.ANONYMOUS || slots.hasBeenUsed()) {
            throw new NotAnonymousException("this node is in no ring at present");
        }
        return ready.issueNamed(wish);
    }

    private Optional<Issue> asMember(ReceiptIssuer ready, Wish wish) {
        Optional<Bytes32> key = members.keys().newest();
        Optional<MembershipTree> tree = members.trees().chosen();
        return members.system()
                .filter(_ -> key.isPresent() && tree.isPresent())
                .flatMap(system -> ready.issueAsMember(wish, system, key.orElseThrow(), tree.orElseThrow()));
    }

    /** Commitment and leaf with the node's signature that they are its own. Does not wait for a receipt being made. */
    public Optional<Commitment> commitment() {
        ReceiptIssuer ready = issuer;
        return ready == null
                ? Optional.empty()
                : Optional.of(new Commitment(
                        ready.commitment().toArray(),
                        ready.leaf().toArray(),
                        ready.keyBinding().toArray()));
    }

    /** What discovery advertises: 48, 32 and 64 bytes. */
    public record Commitment(byte[] point, byte[] leaf, byte[] binding) {}

    /** Fails closed. */
    private static final class NothingVerifies implements ReceiptChecker {
        @Override
        public Checked check(byte[] encoded, long currentCycle) {
            return new Checked.Bad("proofs-unavailable", false);
        }

        @Override
        public List<Checked> checkAll(List<byte[]> encoded, long currentCycle) {
            return encoded.stream().map(one -> check(one, currentCycle)).toList();
        }

        @Override
        public Checked recognise(byte[] encoded, long currentCycle) {
            return check(encoded, currentCycle);
        }

        @Override
        public Optional<DoubleSignal> doubleSignal(byte[] one, byte[] other) {
            return Optional.empty();
        }

        @Override
        public Decoded<ReceiptFacts> reread(byte[] encoded) {
            return Decoded.refused("proofs-unavailable", "this node cannot read proofs");
        }
    }
}
