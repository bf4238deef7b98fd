package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A user's Groth16 proof with its key, bound to the SHA-256 of some content. It is well formed, but only {@link
 * AttachedProofVerifier} can tell whether it holds. Its two parts fit a receipt's public inputs and proof field.
 */
public final class AttachedProof {

    /** A circuit can have this many public inputs, including the two halves of the hash. */
    public static final int MAX_INPUTS = 14;

    /** A journal that contains the content's hash can be this long. A journal that is the content has no limit. */
    public static final int MAX_JOURNAL_BYTES = 312;

    public static final int MAX_STATEMENT_BYTES = 480;
    public static final int MAX_PROOF_BYTES = 1666;

    /** This is the refusal's code when a proof is about other content. */
    public static final String OTHER_CONTENT = "other-content";

    private final CircuitProof equation;
    private final Bytes32 contentHash;
    private final Binding binding;

    private AttachedProof(CircuitProof equation, Bytes32 contentHash, Binding binding) {
        this.equation = equation;
        this.contentHash = contentHash;
        this.binding = binding;
    }

    /** Binds a circuit's proof to the content whose hash its inputs hold. */
    public static Decoded<AttachedProof> ofCircuit(CircuitProof proof, HashInputs positions, Bytes32 contentHash) {
        List<BigInteger> others = IntStream.range(0, proof.inputs().size())
                .filter(i -> i != positions.first() && i != positions.second())
                .mapToObj(proof.inputs()::get)
                .toList();
        return proof.checkInputs()
                .then(checked ->
                        bind(proof.key(), proof.points(), contentHash, new Binding.ByInputs(positions, others)))
                .then(
                        bound -> bound.inputs().equals(proof.inputs())
                                ? Decoded.ok(bound)
                                : Decoded.refused(
                                        OTHER_CONTENT,
                                        "the public inputs " + positions
                                                + " are not the halves of the content's SHA-256. "
                                                + HashInputs.find(proof.inputs(), contentHash)
                                                        .map(found -> "The hash is in the inputs " + found
                                                                + "; positions count from 0")
                                                        .orElse(
                                                                "The proof is about other bytes, so prove again for this content")));
    }

    /** Binds a program's proof to content. The journal is used only if the name has an offset. */
    public static Decoded<AttachedProof> ofProgram(
            ProofName.OfProgram name, ZkvmSeal seal, byte[] journal, Bytes32 contentHash) {
        byte[] stored = name.hashOffset().isPresent() ? journal : new byte[0];
        if (stored.length > MAX_JOURNAL_BYTES) {
            return Decoded.refused(
                    "journal-too-long",
                    "the journal has " + stored.length + " bytes, and at most " + MAX_JOURNAL_BYTES
                            + " can travel with a proof. Commit less, or publish the journal itself as the content");
        }
        return bind(
                seal.key(),
                seal.points(),
                contentHash,
                new Binding.ByJournal(name, seal.prefix(), seal.parameters(), PublicBytes.of(stored)));
    }

    private static Decoded<AttachedProof> bind(
            CircuitKey key, PublicBytes points, Bytes32 contentHash, Binding binding) {
        return binding.inputs(key, contentHash)
                .then(inputs -> new CircuitProof(key, points, inputs).checkInputs())
                .then(equation -> Decoded.ok(new AttachedProof(equation, contentHash, binding)));
    }

    /** Reads the two parts. It does no curve arithmetic, so a caller can check signatures and budgets afterwards. */
    public static Decoded<AttachedProof> decode(byte[] statement, byte[] proof) {
        if (statement.length > MAX_STATEMENT_BYTES || proof.length > MAX_PROOF_BYTES) {
            return Decoded.refused("too-long", "the attached proof is too long");
        }
        ByteReader said = new ByteReader(statement);
        Bytes32 keyId = said.bytes32();
        Bytes32 contentHash = said.bytes32();
        ByteReader in = new ByteReader(proof);
        return Binding.read(said)
                .then(binding -> CircuitKey.read(in).then(key -> {
                    byte[] points = in.bytes(key.curve().proofBytes());
                    if (!key.id().equals(keyId)) {
                        in.fail("bad-key", "the statement names another key");
                    }
                    return in.finish(() -> PublicBytes.of(points))
                            .then(whole -> bind(key, whole, contentHash, binding));
                }));
    }

    /** Reads what {@link #encode} wrote. */
    public static Decoded<AttachedProof> decode(byte[] encoding) {
        ByteReader in = new ByteReader(encoding);
        byte[] statement = in.var(MAX_STATEMENT_BYTES);
        byte[] proof = in.var(MAX_PROOF_BYTES);
        return in.finish(() -> statement).then(whole -> decode(whole, proof));
    }

    /** Writes both parts, each after its length. */
    public byte[] encode() {
        return new ByteWriter().var(statementBytes()).var(proofBytes()).toArray();
    }

    /** Writes the key's hash, the content's hash and the binding. */
    public byte[] statementBytes() {
        ByteWriter out = new ByteWriter().bytes32(equation.key().id()).bytes32(contentHash);
        binding.write(out);
        return out.toArray();
    }

    /** Writes the key and the points. Anybody can derive other valid points, so a signature must cover these bytes. */
    public byte[] proofBytes() {
        return new ByteWriter()
                .bytes(equation.key().encode())
                .bytes(equation.points().toArray())
                .toArray();
    }

    public Bytes32 contentHash() {
        return contentHash;
    }

    public boolean isBoundTo(Bytes32 sha256OfContent) {
        return contentHash.equals(sha256OfContent);
    }

    /** Returns the name. Any key can claim a program's name, so believe it only after {@link ZkvmReleases#accept}. */
    public ProofName name() {
        return binding.nameUnder(equation.key());
    }

    public Curve curve() {
        return equation.key().curve();
    }

    /** Returns all public inputs in order. */
    public List<BigInteger> inputs() {
        return equation.inputs();
    }

    /** Returns the journal of a program whose name has an offset, and no bytes otherwise. */
    public byte[] journal() {
        return binding instanceof Binding.ByJournal program ? program.journal().toArray() : new byte[0];
    }

    public CircuitProof equation() {
        return equation;
    }

    Binding binding() {
        return binding;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AttachedProof proof
                && equation.equals(proof.equation)
                && contentHash.equals(proof.contentHash)
                && binding.equals(proof.binding);
    }

    @Override
    public int hashCode() {
        return equation.hashCode();
    }

    @Override
    public String toString() {
        return "AttachedProof[" + name() + "]";
    }
}
