package org.nonos.mesh.state.service.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.groth16.Groth16Properties;
import org.nonos.mesh.kit.groth16.MemberProofs;
import org.nonos.mesh.kit.ring.RingSubscription;
import org.nonos.mesh.local.trust.RingMember;
import org.nonos.mesh.local.trust.RingView;
import org.nonos.mesh.local.trust.RingsView;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.ceremony.KnownSecrets;
import org.nonos.mesh.proof.circuit.ConstraintSystem;
import org.nonos.mesh.proof.export.ReceiptExport;
import org.nonos.mesh.proof.export.RingMembers;
import org.nonos.mesh.proof.receipt.InvalidReason;
import org.nonos.mesh.proof.receipt.Verdict;
import org.nonos.mesh.proof.triptych.RingTable;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.trust.RingRoot;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.receipt.ProofRings;
import org.nonos.mesh.state.receipt.ReceiptChecker;

/** Real proofs, verified by those who never knew their ring. */
@Tag("slow")
class ReceiptExportTest {
    private static final long CYCLE = 1_000;
    private static final int THIRTY_DAYS = 43_200;
    private static final MeshProperties MESH = new MeshProperties(Path.of("unused"), "exports", 60, null);
    private static final List<IdentityKey> KEYS = IntStream.range(0, 3)
            .mapToObj(i -> new IdentityKey(Hashes.sha256(new byte[i]).toArray()))
            .toList();

    @Test
    void aRingReceiptVerifiesOfflineAndAtANewNodeAfterThirtyDays() {
        ReceiptExport export = export(MemberProofs.off(), ReceiptKind.SEEDED);
        assertThat(export.verify(Optional.empty())).isInstanceOf(Verdict.Valid.class);
        assertThat(export.possibleProvers())
                .hasSameElementsAs(KEYS.stream().map(IdentityKey::nodeId).toList());

        ReceiptChecker fresh =
                service(KEYS.getLast(), new RingTable(), MemberProofs.off()).checker();
        List<byte[]> receipts = List.of(export.receipt().encode());
        assertThat(fresh.checkAll(receipts, CYCLE + THIRTY_DAYS).getFirst().lacksRing())
                .isTrue();
        ReceiptChecker withRing =
                fresh.rings().orElseThrow().checkerWith(export.ring().encode()).orElseThrow();
        assertThat(withRing.checkAll(receipts, CYCLE + THIRTY_DAYS).getFirst())
                .isInstanceOf(ReceiptChecker.Checked.Good.class);
    }

    @Test
    void noPartOfAnExportCanBeChangedAndNoMemberLeftOut() {
        ReceiptExport export = export(MemberProofs.off(), ReceiptKind.SEEDED);
        for (int at = 0; at < export.encode().length; at += 23) {
            byte[] changed = export.encode();
            changed[at] ^= 1;
            assertThat(ReceiptExport.decode(changed)
                            .asOptional()
                            .filter(it -> it.verify(Optional.empty()) instanceof Verdict.Valid))
                    .as("byte %d", at)
                    .isEmpty();
        }
        assertThat(withoutAMember(export).verify(Optional.empty()))
                .isEqualTo(new Verdict.Invalid(InvalidReason.RING_UNKNOWN));
    }

    @Test
    void aNamedReceiptNeedsNoRing() {
        ReceiptExport export = export(MemberProofs.off(), ReceiptKind.PUBLISHED);
        assertThat(export.ring().members()).isEmpty();
        assertThat(export.possibleProvers()).containsExactly(KEYS.getFirst().nodeId());
    }

    @Test
    void aGroth16ReceiptVerifiesOnlyUnderAKeyThatTheVerifierNames() {
        MemberProofs members = MemberProofs.of(new Groth16Properties(true, 2, 1));
        ConstraintSystem circuit = members.circuit().orElseThrow().system();
        members.keys().put(KnownSecrets.key(circuit), circuit);
        ReceiptExport export = export(members, ReceiptKind.SEEDED);
        assertThat(export.verify(export.keyFingerprint())).isInstanceOf(Verdict.Valid.class);
        assertThat(export.verify(Optional.empty())).isEqualTo(new Verdict.Invalid(InvalidReason.KEY_UNKNOWN));
        assertThat(withoutAMember(export).verify(export.keyFingerprint()))
                .isEqualTo(new Verdict.Invalid(InvalidReason.RING_UNKNOWN));
    }

    private static ReceiptExport withoutAMember(ReceiptExport export) {
        return new ReceiptExport(
                export.receipt(), new RingMembers(export.ring().members().subList(0, 2)), export.depth(), export.key());
    }

    private static ReceiptExport export(MemberProofs members, ReceiptKind kind) {
        RingTable table = new RingTable();
        new RingSubscription(table, members)
                .accept(RingsView.newBuilder().addRings(ring()).build());
        ReceiptService prover = service(KEYS.getFirst(), table, members);
        byte[] receipt = prover.issue(kind, Bytes32.ZERO, CYCLE, Bytes32.ZERO)
                .orElseThrow()
                .encoded();
        ProofRings rings = prover.rings();
        return ReceiptExport.decode(rings.export(receipt, rings.rootIn(receipt).flatMap(rings::current))
                        .orElseThrow())
                .asOptional()
                .orElseThrow();
    }

    private static RingView ring() {
        long realm = RealmTag.of(MESH.meshRealm()).value();
        RingView.Builder ring = RingView.newBuilder().setRealm(realm).setChosen(true);
        List<byte[]> points = new ArrayList<>();
        for (IdentityKey key : KEYS) {
            ReceiptService.Commitment own = service(key, new RingTable(), MemberProofs.off())
                    .commitment()
                    .orElseThrow();
            points.add(own.point());
            ring.addMembers(RingMember.newBuilder()
                    .setNodeId(ByteString.copyFrom(key.nodeId().toArray()))
                    .setCommitment(ByteString.copyFrom(own.point()))
                    .setLeaf(ByteString.copyFrom(own.leaf()))
                    .setBinding(ByteString.copyFrom(own.binding())));
        }
        return ring.setRoot(ByteString.copyFrom(RingRoot.of(realm, points).toArray()))
                .build();
    }

    private static ReceiptService service(IdentityKey key, RingTable rings, MemberProofs members) {
        ReceiptService service =
                new ReceiptService(MESH, THIRTY_DAYS, rings, members, (_, _, _, _) -> OptionalInt.of(0));
        service.unlock(key.deriveSecret("proof-key"), key);
        return service;
    }
}
