package org.nonos.mesh.proof.chaumpedersen;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.proof.Attestation;
import org.nonos.mesh.proof.Claim;
import org.nonos.mesh.proof.HedgedNonces;
import org.nonos.mesh.proof.ProofSystem;
import org.nonos.mesh.proof.ProofSystemId;
import org.nonos.mesh.proof.ProofVerdict;
import org.nonos.mesh.proof.ProofVerdict.Flaw;
import org.nonos.mesh.proof.ProverKey;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.Statement;
import org.nonos.mesh.proof.bls.DomainTag;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * {@code chaum-pedersen-bls12381-v1}: knowledge of one number x behind both the commitment C = x·G and the cycle's tag
 * T = x·U with U = H2C(realm ‖ cycle), made non-interactive by Fiat and Shamir's hash.
 *
 * <p>Prove: k from {@link HedgedNonces}; R₁ = k·G, R₂ = k·U; c = H(digest ‖ U ‖ C ‖ T ‖ R₁ ‖ R₂); s = k + c·x. The proof is
 * (c, s) and the prover's signature that C is its own ({@link CommitmentBinding}). Verify: R₁ = s·G − c·C, R₂ = s·U − c·T, and c must come out again. The digest binds the system's name,
 * realm, kind, capsule, cycle, expiry, anchor, prover, C and T, so a proof serves one statement only.
 *
 * <p>It proves that the holder of the commitment's key attests this digest, and that the tag is the only one this key
 * has in this cycle. It does not prove that a capsule's code ran, or ran correctly, and it hides nobody: the prover is
 * named. Sound if the discrete logarithm in G1 is hard and SHA-256 behaves like a random function; zero-knowledge in
 * the same model. {@code docs/spec/proofs.md} has the whole of it.
 *
 * <p>Sources: D. Chaum, T. P. Pedersen, "Wallet Databases with Observers", 1992, section 3.2; strong Fiat–Shamir after
 * Bernhard, Pereira, Warinschi, 2012; RFC 9380 for both hashes.
 */
public final class ChaumPedersen implements ProofSystem<BoundKey> {

    public static final ProofSystemId ID = new ProofSystemId("chaum-pedersen-bls12381-v1");
    public static final int PROOF_BYTES = ChaumPedersenProof.ENCODED_BYTES;

    private static final DomainTag CHALLENGE = new DomainTag("NONOS-MESH-V1-PROOF-CHALLENGE-BLS12381FR_XMD:SHA-256");
    private static final String NONCE_PURPOSE = "nonos-mesh-v1/proof-nonce";

    /** So many commitments are remembered, and as many tags. Each may have a table of 48 KiB. */
    private static final int MAX_KNOWN_PAIRS = 128;

    /** Holds every byte on which the checks of the binding and of the commitment depend. They serve all of a prover's cycles. */
    private record BoundCommitment(RealmTag realm, NodeId prover, PublicBytes commitment, PublicBytes binding) {}

    private record CycleTag(RealmTag realm, long cycle, PublicBytes tag) {}

    private final Map<BoundCommitment, KnownPair> commitments =
            Collections.synchronizedMap(new BoundedMap<>(MAX_KNOWN_PAIRS));
    private final Map<CycleTag, KnownPair> tags = Collections.synchronizedMap(new BoundedMap<>(MAX_KNOWN_PAIRS));
    private final TagBases tagBases = new TagBases();
    private final G1Point generator = G1Point.generator();

    /** Throws {@link org.nonos.mesh.proof.bls.BlsUnavailableException} where the native library does not load. */
    public ChaumPedersen() {}

    @Override
    public ProofSystemId id() {
        return ID;
    }

    /** The statement that this key makes true: the attestation with the prover's name, commitment and tag. */
    public Statement state(Attestation attestation, NodeId prover, ProverKey key) {
        requireSameRealm(attestation, key);
        G1Point tag = tagBases.of(attestation.realm(), attestation.cycle()).times(key.secret());
        var inputs = new NamedProver(prover, key.commitment(), PublicBytes.of(tag.encode()));
        return new Statement(attestation, inputs.encode());
    }

    @Override
    public PublicBytes prove(Statement statement, BoundKey witness, RandomGenerator random) {
        ProverKey key = witness.key();
        Attestation attestation = statement.attestation();
        requireSameRealm(attestation, key);
        G1Point base = tagBases.of(attestation.realm(), attestation.cycle());
        NamedProver inputs = NamedProver.decode(statement.publicInputs())
                .asOptional()
                .filter(named -> named.commitment().equals(key.commitment()))
                .filter(named -> named.tag()
                        .equals(PublicBytes.of(base.times(key.secret()).encode())))
                .filter(named -> isBound(attestation, named, witness.binding()))
                .orElseThrow(() -> new IllegalArgumentException("the statement is not true for this key"));
        Bytes32 digest = statementDigest(statement);
        Scalar nonce = new HedgedNonces(key.secret(), NONCE_PURPOSE, digest, random).next();
        Scalar challenge = challenge(digest, base, inputs, generator.times(nonce), base.times(nonce));
        Scalar response = nonce.plus(challenge.times(key.secret()));
        return new ChaumPedersenProof(challenge, response, witness.binding()).encode();
    }

    @Override
    public ProofVerdict verify(Statement statement, PublicBytes proof) {
        // Cheapest first: lengths and ranges, then the signature, then the points, then the proof.
        Optional<NamedProver> inputs =
                NamedProver.decode(statement.publicInputs()).asOptional();
        if (inputs.isEmpty()) {
            return ProofVerdict.refuted(Flaw.PUBLIC_INPUTS_MALFORMED);
        }
        Optional<ChaumPedersenProof> parsed = ChaumPedersenProof.decode(proof).asOptional();
        if (parsed.isEmpty()) {
            return ProofVerdict.refuted(Flaw.PROOF_MALFORMED);
        }
        return verify(statement, inputs.get(), parsed.get());
    }

    /** Caches the decoded points only after the proof has verified, so that false proofs cannot evict the points of honest provers. */
    private ProofVerdict verify(Statement statement, NamedProver inputs, ChaumPedersenProof proof) {
        Attestation attestation = statement.attestation();
        var bound = new BoundCommitment(attestation.realm(), inputs.prover(), inputs.commitment(), proof.binding());
        Optional<KnownPair> known = Optional.ofNullable(commitments.get(bound));
        if (known.isEmpty() && !isBound(attestation, inputs, proof.binding())) {
            return ProofVerdict.refuted(Flaw.BINDING_FALSE);
        }
        Optional<KnownPair> commitment =
                known.or(() -> point(inputs.commitment()).map(it -> new KnownPair(generator, it)));
        if (commitment.isEmpty()) {
            return ProofVerdict.refuted(Flaw.COMMITMENT_INVALID);
        }
        var cycleTag = new CycleTag(attestation.realm(), attestation.cycle(), inputs.tag());
        Optional<KnownPair> tag = Optional.ofNullable(tags.get(cycleTag))
                .or(() -> point(inputs.tag())
                        .map(it -> new KnownPair(tagBases.of(cycleTag.realm(), cycleTag.cycle()), it)));
        if (tag.isEmpty()) {
            return ProofVerdict.refuted(Flaw.TAG_INVALID);
        }
        Scalar minusChallenge = proof.challenge().negate();
        G1Point first = commitment.get().sum(proof.response(), minusChallenge);
        G1Point second = tag.get().sum(proof.response(), minusChallenge);
        if (!challenge(statementDigest(statement), tag.get().base(), inputs, first, second)
                .equals(proof.challenge())) {
            return ProofVerdict.refuted(Flaw.PROOF_FALSE);
        }
        commitments.putIfAbsent(bound, commitment.get());
        tags.putIfAbsent(cycleTag, tag.get());
        commitment.get().countValidProof();
        tag.get().countValidProof();
        return ProofVerdict.proven();
    }

    private static Optional<G1Point> point(PublicBytes encoded) {
        return G1Point.decode(encoded.toArray()).asOptional();
    }

    /**
     * Each on its own. A proof of challenge and response must be hashed again one by one, so there is no linear
     * combination to gain from; claims of one prover share their {@link KnownPair}s.
     */
    @Override
    public List<ProofVerdict> verifyBatch(List<Claim> claims) {
        return claims.stream()
                .map(claim -> verify(claim.statement(), claim.proof()))
                .toList();
    }

    @Override
    public Bytes32 statementDigest(Statement statement) {
        return statement.digest(ID);
    }

    @Override
    public Optional<NodeId> proverOf(Statement statement) {
        return NamedProver.decode(statement.publicInputs()).asOptional().map(NamedProver::prover);
    }

    /** Whoever gives its name may attest as often as it likes. */
    @Override
    public Optional<Bytes32> slotOf(Statement statement) {
        return Optional.empty();
    }

    @Override
    public Optional<PublicBytes> exposed(Statement first, Statement second) {
        return Optional.empty();
    }

    private static boolean isBound(Attestation attestation, NamedProver inputs, PublicBytes binding) {
        return CommitmentBinding.holds(inputs.prover(), attestation.realm(), inputs.commitment(), binding);
    }

    static Scalar challenge(Bytes32 digest, G1Point base, NamedProver inputs, G1Point first, G1Point second) {
        byte[] transcript = new ByteWriter(Bytes32.LENGTH + 5 * G1Point.ENCODED_BYTES)
                .bytes32(digest)
                .bytes(base.encode())
                .bytes(inputs.commitment().toArray())
                .bytes(inputs.tag().toArray())
                .bytes(first.encode())
                .bytes(second.encode())
                .toArray();
        return Scalar.hash(transcript, CHALLENGE);
    }

    private static void requireSameRealm(Attestation attestation, ProverKey key) {
        if (!attestation.realm().equals(key.realm())) {
            throw new IllegalArgumentException(
                    "the key is for realm " + key.realm() + ", the statement for realm " + attestation.realm());
        }
    }
}
