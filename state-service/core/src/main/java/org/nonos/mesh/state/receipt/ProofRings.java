package org.nonos.mesh.state.receipt;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.circuit.ReceiptCircuit;
import org.nonos.mesh.proof.export.ReceiptExport;
import org.nonos.mesh.proof.export.RingMembers;
import org.nonos.mesh.proof.groth16.Groth16;
import org.nonos.mesh.proof.groth16.KeyTable;
import org.nonos.mesh.proof.groth16.MemberInputs;
import org.nonos.mesh.proof.groth16.TreeTable;
import org.nonos.mesh.proof.receipt.Receipt;
import org.nonos.mesh.proof.receipt.Verdict;
import org.nonos.mesh.proof.triptych.RingTable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Rings as {@code libs/proof} holds them.
 *
 * @param circuit empty where Groth16 is off
 */
public record ProofRings(
        RealmTag realm, RingTable rings, TreeTable trees, KeyTable keys, Optional<ReceiptCircuit> circuit)
        implements ReceiptRings {
    @Override
    public Optional<Bytes32> rootIn(byte[] receipt) {
        return Receipt.decode(receipt).asOptional().flatMap(RingMembers::rootIn);
    }

    @Override
    public Optional<byte[]> current(Bytes32 root) {
        return rings.members(root).or(() -> trees.ringOf(root).flatMap(rings::members));
    }

    @Override
    public List<NodeId> nodesOf(Bytes32 root) {
        return current(root).flatMap(it -> RingMembers.decode(it).asOptional()).stream()
                .flatMap(ring -> ring.members().stream())
                .map(RingMembers.Member::node)
                .toList();
    }

    @Override
    public Optional<ReceiptChecker> checkerWith(byte[] members) {
        return RingMembers.decode(members)
                .asOptional()
                .map(ring -> new ReceiptProofs(ring.verifier(realm, circuit, keys), _ -> Optional.empty()));
    }

    /** A receipt with its ring and key, encoded; empty unless it verifies with nothing else. */
    public Optional<byte[]> export(byte[] receipt, Optional<byte[]> members) {
        RingMembers ring =
                members.flatMap(it -> RingMembers.decode(it).asOptional()).orElseGet(() -> new RingMembers(List.of()));
        return Receipt.decode(receipt)
                .asOptional()
                .flatMap(it ->
                        it.system().equals(Groth16.ID) ? withKey(it, ring) : Optional.of(new ReceiptExport(it, ring)))
                .filter(it -> it.verify(it.keyFingerprint()) instanceof Verdict.Valid)
                .map(ReceiptExport::encode);
    }

    private Optional<ReceiptExport> withKey(Receipt receipt, RingMembers ring) {
        return MemberInputs.decode(receipt.publicInputs())
                .asOptional()
                .flatMap(inputs -> keys.encoded(inputs.keyId()))
                .flatMap(key -> circuit.map(it -> new ReceiptExport(receipt, ring, it.depth(), PublicBytes.of(key))));
    }
}
