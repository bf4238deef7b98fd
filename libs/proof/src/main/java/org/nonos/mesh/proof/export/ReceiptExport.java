package org.nonos.mesh.proof.export;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.chaumpedersen.ChaumPedersen;
import org.nonos.mesh.proof.circuit.MembershipTree;
import org.nonos.mesh.proof.circuit.ReceiptCircuit;
import org.nonos.mesh.proof.groth16.KeyTable;
import org.nonos.mesh.proof.groth16.VerifyingKeyCodec;
import org.nonos.mesh.proof.receipt.InvalidReason;
import org.nonos.mesh.proof.receipt.Receipt;
import org.nonos.mesh.proof.receipt.Verdict;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * A receipt with all that verifies it: {@code 0x89 "NRX" | receipt (length u16) | depth u8 | key (length u16) | ring members}.
 *
 * @param ring empty for a named receipt
 * @param depth of a Groth16 receipt's tree; otherwise 0
 * @param key a Groth16 receipt's verifying key; otherwise empty
 */
public record ReceiptExport(Receipt receipt, RingMembers ring, int depth, PublicBytes key) {
    public static final int MAX_BYTES = 9 + Receipt.MAX_BYTES + VerifyingKeyCodec.MAX_BYTES + RingMembers.MAX_BYTES;
    /** The refusal code for bytes that do not begin as an export does. */
    public static final String NO_EXPORT = "no-export";

    private static final long MAGIC = 0x894e5258L;

    /** For a receipt that needs no verifying key. */
    public ReceiptExport(Receipt receipt, RingMembers ring) {
        this(receipt, ring, 0, PublicBytes.of(new byte[0]));
    }

    /** Names the verifying key. The ceremony's key id does not: it cannot be computed from the key alone. */
    public Optional<Bytes32> keyFingerprint() {
        return depth == 0 ? Optional.empty() : Optional.of(Hashes.domain("verifying-key", key.toArray()));
    }

    /**
     * Verifies the receipt as of its own cycle and realm, without a node or a clock.
     *
     * @param trustedKey the fingerprint of a verifying key that the caller trusts. Whoever makes a key alone can prove anything under it
     */
    public Verdict verify(Optional<Bytes32> trustedKey) {
        KeyTable keys = new KeyTable();
        Optional<ReceiptCircuit> circuit = Optional.empty();
        if (depth > 0) {
            if (!keyFingerprint().equals(trustedKey)) {
                return new Verdict.Invalid(InvalidReason.KEY_UNKNOWN);
            }
            keys.replaceAll(VerifyingKeyCodec.decode(key.toArray()).asOptional().stream()
                    .toList());
            circuit = Optional.of(new ReceiptCircuit(depth));
        }
        return ring.verifier(receipt.attestation().realm(), circuit, keys)
                .verify(receipt, receipt.attestation().cycle());
    }

    /** Of a valid receipt: the nodes of which one made it. */
    public List<NodeId> possibleProvers() {
        return receipt.system().equals(ChaumPedersen.ID)
                ? new ChaumPedersen().proverOf(receipt.statement()).stream().toList()
                : ring.members().stream()
                        .map(RingMembers.Member::node)
                        .distinct()
                        .sorted()
                        .toList();
    }

    /** At most {@link #MAX_BYTES}. */
    public byte[] encode() {
        return new ByteWriter()
                .u32(MAGIC)
                .var(receipt.encode())
                .u8(depth)
                .var(key.toArray())
                .bytes(ring.encode())
                .toArray();
    }

    /** Checks the form alone. */
    public static Decoded<ReceiptExport> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        if (in.u32() != MAGIC) {
            return Decoded.refused(NO_EXPORT, "it is not an exported receipt");
        }
        byte[] receipt = in.var(Receipt.MAX_BYTES);
        int depth = in.u8();
        byte[] key = in.var(Math.min(VerifyingKeyCodec.MAX_BYTES, PublicBytes.MAX_LENGTH));
        if (depth > MembershipTree.MAX_DEPTH || (depth == 0) != (key.length == 0)) {
            in.fail("bad-depth", "a tree of depth " + depth + " with a key of " + key.length + " bytes");
        }
        byte[] ring = in.bytes(in.remaining());
        return in.finish(() -> receipt)
                .then(Receipt::decode)
                .then(said -> RingMembers.decode(ring)
                        .then(members -> Decoded.ok(new ReceiptExport(said, members, depth, PublicBytes.of(key)))));
    }
}
