package org.nonos.mesh.proof.export;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.proof.ProofSystem;
import org.nonos.mesh.proof.ProofSystems;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.proof.chaumpedersen.ChaumPedersen;
import org.nonos.mesh.proof.chaumpedersen.CommitmentBinding;
import org.nonos.mesh.proof.circuit.MembershipTree;
import org.nonos.mesh.proof.circuit.ReceiptCircuit;
import org.nonos.mesh.proof.groth16.Groth16;
import org.nonos.mesh.proof.groth16.KeySource;
import org.nonos.mesh.proof.groth16.MemberInputs;
import org.nonos.mesh.proof.groth16.MemberKey;
import org.nonos.mesh.proof.receipt.Receipt;
import org.nonos.mesh.proof.receipt.ReceiptLimits;
import org.nonos.mesh.proof.receipt.ReceiptVerifier;
import org.nonos.mesh.proof.triptych.Ring;
import org.nonos.mesh.proof.triptych.Triptych;
import org.nonos.mesh.proof.triptych.TriptychLimits;
import org.nonos.mesh.proof.triptych.UnnamedProver;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The members of a ring with their proof keys: {@code count u16 | count × (node id 32 | commitment 48 | leaf 32 | binding 64)}, in
 * strictly ascending order of the commitments.
 */
public record RingMembers(List<Member> members) {
    public static final int MEMBER_BYTES =
            Bytes32.LENGTH + ProofKey.COMMITMENT_BYTES + ProofKey.LEAF_BYTES + ProofKey.BINDING_BYTES;
    public static final int MAX_BYTES = 2 + RingStatement.MAX_MEMBERS * MEMBER_BYTES;
    private static final Comparator<Member> ORDER =
            Comparator.comparing(it -> it.key().commitment(), Arrays::compareUnsigned);

    /** A node and the key that it is said to have signed. */
    public record Member(NodeId node, ProofKey key) {
        /** Whether the leaf is well formed, and the node has signed it and the commitment. */
        public boolean isBound(RealmTag realm) {
            return MemberKey.decodeLeaf(key.leaf()).isPresent()
                    && CommitmentBinding.holds(
                            node,
                            realm,
                            PublicBytes.of(key.commitment()),
                            PublicBytes.of(key.leaf()),
                            PublicBytes.of(key.binding()));
        }
    }

    public RingMembers {
        members = members.stream().sorted(ORDER).toList();
    }

    /** The root by which an anonymous receipt names its ring: of the keys for Triptych, of the tree for Groth16. */
    public static Optional<Bytes32> rootIn(Receipt receipt) {
        if (receipt.system().equals(Triptych.ID)) {
            return UnnamedProver.decode(receipt.publicInputs()).asOptional().map(UnnamedProver::ringRoot);
        }
        return receipt.system().equals(Groth16.ID)
                ? MemberInputs.decode(receipt.publicInputs())
                        .asOptional()
                        .map(it -> Bytes32.of(it.root().encode()))
                : Optional.empty();
    }

    /**
     * A verifier that knows this ring and no other; none at all if a member has not signed its key. Takes about 0.2 ms a member.
     *
     * @param circuit empty if Groth16 receipts are not to be verified
     */
    public ReceiptVerifier verifier(RealmTag realm, Optional<ReceiptCircuit> circuit, KeySource keys) {
        Optional<Ring> ring = members.stream().allMatch(it -> it.isBound(realm))
                ? Ring.of(
                                realm,
                                members.stream()
                                        .map(it -> PublicBytes.of(it.key().commitment()))
                                        .toList())
                        .asOptional()
                : Optional.empty();
        List<ProofSystem<?>> systems = new ArrayList<>();
        systems.add(new ChaumPedersen());
        systems.add(new Triptych(root -> ring.filter(it -> it.root().equals(root)), TriptychLimits.DEFAULTS));
        circuit.ifPresent(it -> {
            Optional<Scalar> tree = ring.flatMap(_ -> treeRoot(it.depth()));
            systems.add(new Groth16(
                    it,
                    keys,
                    (_, root) -> tree.equals(Optional.of(root)),
                    TriptychLimits.DEFAULTS.slotsPerCycle(),
                    Runnable::run));
        });
        return new ReceiptVerifier(realm, new ProofSystems(systems), ReceiptLimits.DEFAULTS);
    }

    private Optional<Scalar> treeRoot(int depth) {
        List<Scalar> leaves = members.stream()
                .flatMap(it -> MemberKey.decodeLeaf(it.key().leaf()).stream())
                .toList();
        return leaves.size() > 1L << depth
                ? Optional.empty()
                : Optional.of(MembershipTree.of(depth, leaves).root());
    }

    /** At most {@link #MAX_BYTES}. */
    public byte[] encode() {
        ByteWriter out = new ByteWriter(2 + members.size() * MEMBER_BYTES).u16(members.size());
        members.forEach(it -> out.bytes32(it.node().key())
                .bytes(it.key().commitment())
                .bytes(it.key().leaf())
                .bytes(it.key().binding()));
        return out.toArray();
    }

    /** Checks the form alone. */
    public static Decoded<RingMembers> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        int count = in.u16();
        if (bytes.length > MAX_BYTES || in.remaining() != count * MEMBER_BYTES) {
            return Decoded.refused(
                    "bad-length", Plurals.count(count, "ring member") + " in " + Plurals.count(bytes.length, "byte"));
        }
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Member next = new Member(
                    new NodeId(in.bytes32()),
                    new ProofKey(
                            in.bytes(ProofKey.COMMITMENT_BYTES),
                            in.bytes(ProofKey.LEAF_BYTES),
                            in.bytes(ProofKey.BINDING_BYTES)));
            if (i > 0 && ORDER.compare(members.getLast(), next) >= 0) {
                return Decoded.refused("not-canonical", "the ring's keys do not ascend");
            }
            members.add(next);
        }
        return in.finish(() -> new RingMembers(members));
    }
}
