package org.nonos.mesh.state.service.receipt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.groth16.Groth16Properties;
import org.nonos.mesh.kit.groth16.MemberProofs;
import org.nonos.mesh.proof.ProverKey;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.proof.ceremony.KnownSecrets;
import org.nonos.mesh.proof.chaumpedersen.ChaumPedersen;
import org.nonos.mesh.proof.circuit.ConstraintSystem;
import org.nonos.mesh.proof.circuit.MembershipTree;
import org.nonos.mesh.proof.groth16.Groth16;
import org.nonos.mesh.proof.groth16.MemberKey;
import org.nonos.mesh.proof.receipt.HostRun;
import org.nonos.mesh.proof.receipt.SlashingRecord;
import org.nonos.mesh.proof.receipt.SlotStore;
import org.nonos.mesh.proof.triptych.Ring;
import org.nonos.mesh.proof.triptych.RingTable;
import org.nonos.mesh.proof.triptych.Triptych;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.receipt.ReceiptChecker.Checked;
import org.nonos.mesh.state.receipt.ReceiptChecker.DoubleSignal;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** Receipts with real proofs: with a ring and without, and what a key that uses one slot twice leads to. */
@Tag("slow")
class ReceiptServiceTest {

    private static final long CYCLE = 1_000;
    private static final MeshProperties MESH = new MeshProperties(Path.of("unused"), "receipts", 60, null);
    private static final IdentityKey KEY = new IdentityKey(filled(1));

    private final RingTable rings = new RingTable();

    @Test
    void namesItsNodeWhileThereIsNoRing() {
        ReceiptFacts receipt = issue(receipts((_, _, from, _) -> OptionalInt.of(from)), 1);
        assertThat(receipt.system()).isEqualTo(ChaumPedersen.ID.text());
        assertThat(receipt.prover()).contains(KEY.nodeId());
        assertThat(receipt.slot()).isEmpty();
    }

    @Test
    void isOneOfARingWhenItsKeyIsInTheChosenOne() {
        chooseRing();
        ReceiptService receipts = receipts((_, _, _, _) -> OptionalInt.of(2));
        ReceiptFacts receipt = issue(receipts, 1);
        assertThat(receipt.system()).isEqualTo(Triptych.ID.text());
        assertThat(receipt.prover()).isEmpty();
        assertThat(receipt.slot()).isPresent();
        assertThat(receipt.anchor()).isEqualTo(Bytes32.ZERO);
        assertThat(receipts.checker().check(receipt.encoded(), CYCLE)).isEqualTo(new Checked.Good(receipt));
    }

    @Test
    void aHostRunCanBeAnonymousAndHasAKindOfItsOwn() {
        chooseRing();
        ReceiptService receipts = receipts((_, _, _, _) -> OptionalInt.of(2));
        ReceiptFacts receipt = receipts.issue(HostRun.wish(Bytes32.ZERO, CYCLE, Optional.empty()), Naming.ANONYMOUS)
                .orElseThrow();
        assertThat(receipt.kindName()).isEqualTo("host-run");
        assertThat(receipt.kindNumber()).isEqualTo(6);
        assertThat(receipt.prover()).isEmpty();
        assertThat(receipts.checker().check(receipt.encoded(), CYCLE)).isEqualTo(new Checked.Good(receipt));
    }

    @Test
    void noLifetimeTurnsASandboxedRunIntoAHostRun() {
        ReceiptService receipts = new ReceiptService(
                MESH, HostRun.LIFETIME_CYCLES, rings, MemberProofs.off(), (_, _, from, _) -> OptionalInt.of(from));
        receipts.unlock(filled(2), KEY);
        assertThat(receipts.issue(ReceiptKind.EXECUTED, Bytes32.ZERO, CYCLE, Bytes32.ZERO, Naming.NAMED)
                        .orElseThrow()
                        .kindName())
                .isEqualTo("executed");
    }

    @Test
    void aMemberWithoutASlotIsNamedOnlyOnRequest() {
        chooseRing();
        SlotStore broken = (_, _, _, _) -> {
            throw new SlotStore.SlotStoreUnavailableException("full", new IllegalStateException());
        };
        for (SlotStore slots : List.of(broken, (_, _, _, _) -> OptionalInt.empty())) {
            ReceiptService receipts = receipts(slots);
            assertThatThrownBy(() -> issue(receipts, Naming.USUAL)).isInstanceOf(NotAnonymousException.class);
            assertThat(receipts.issue(ReceiptKind.SEEDED, Bytes32.ZERO, CYCLE, Bytes32.ZERO))
                    .isEmpty();
            assertThat(issue(receipts, Naming.NAMED).prover()).contains(KEY.nodeId());
        }
    }

    @Test
    void aNodeWithoutARingIsNotNamedIfItInsistsOrMayBeAMember() {
        SlotStore unused = (_, _, from, _) -> OptionalInt.of(from);
        assertThatThrownBy(() -> issue(receipts(unused), Naming.ANONYMOUS)).hasMessageContaining("in no ring");

        ReceiptService starting = new ReceiptService(MESH, 100, rings, MemberProofs.off(), unused);
        starting.unlock(KEY.deriveSecret("proof-key"), KEY);
        assertThatThrownBy(() -> issue(starting, Naming.USUAL)).hasMessageContaining("has not yet said");

        ReceiptService formerMember = receipts(new SlotStore() {
            @Override
            public OptionalInt take(long cycle, Bytes32 what, int from, int slots) {
                return OptionalInt.of(from);
            }

            @Override
            public boolean hasBeenUsed() {
                return true;
            }
        });
        assertThatThrownBy(() -> issue(formerMember, Naming.USUAL)).hasMessageContaining("in no ring");
    }

    private static ReceiptFacts issue(ReceiptService receipts, Naming naming) {
        return receipts.issue(ReceiptKind.RELAYED, Bytes32.ZERO, CYCLE, Bytes32.ZERO, naming)
                .orElseThrow();
    }

    @Test
    void namesItsNodeAsTheManifestDoesForWhatItPublishedItselfAndVerifiesWhereNoRingIsKnown() {
        chooseRing();
        ReceiptService receipts = receipts((_, _, _, _) -> OptionalInt.of(2));
        Bytes32 capsule = Bytes32.of(filled(1));
        ReceiptFacts own = receipts.issue(ReceiptKind.PUBLISHED, capsule, CYCLE, Bytes32.ZERO)
                .orElseThrow();
        assertThat(own.prover()).contains(KEY.nodeId());
        assertThat(stranger().checker().check(own.encoded(), CYCLE)).isEqualTo(new Checked.Good(own));
        ReceiptFacts aboutOthers = receipts.issue(ReceiptKind.PUBLISHED, capsule, CYCLE, Bytes32.ZERO, Naming.USUAL)
                .orElseThrow();
        assertThat(aboutOthers.prover()).isEmpty();
    }

    @Test
    void isOneOfARingWhileGroth16HasNoKeyYet() {
        chooseRing();
        MemberProofs members = MemberProofs.of(new Groth16Properties(true, 2, 1));
        Scalar leaf = MemberKey.derive(KEY.deriveSecret("proof-key"), RealmTag.of(MESH.meshRealm()))
                .leaf();
        members.trees().put(Bytes32.ZERO, RealmTag.of(MESH.meshRealm()), MembershipTree.of(2, List.of(leaf)), Map.of());
        members.trees().choose(Optional.of(Bytes32.ZERO));
        ReceiptService receipts = new ReceiptService(MESH, 100, rings, members, (_, _, _, _) -> OptionalInt.of(4));
        receipts.unlock(KEY.deriveSecret("proof-key"), KEY);

        assertThat(issue(receipts, 1).system()).isEqualTo(Triptych.ID.text());
    }

    @Test
    void twoThingsInOneSlotMakeARecordThatNamesTheNode() {
        chooseRing();
        ReceiptService careless = receipts((_, _, _, _) -> OptionalInt.of(4));
        ReceiptFacts one = issue(careless, 1);
        ReceiptFacts other = issue(careless, 2);
        assertThat(one.slot()).isPresent().isEqualTo(other.slot());
        Optional<DoubleSignal> seen = careless.checker().doubleSignal(one.encoded(), other.encoded());
        assertThat(seen).isPresent();
        assertThat(seen.orElseThrow().owner()).contains(KEY.nodeId());
        assertThat(SlashingRecord.decode(seen.orElseThrow().record()).isOk()).isTrue();
    }

    @Test
    void twoThingsInOneSlotOfAMembersKeyMakeARecordThatNamesTheNodeToo() {
        MemberProofs members = MemberProofs.of(new Groth16Properties(true, 2, 1));
        ConstraintSystem circuit = members.circuit().orElseThrow().system();
        members.keys().put(KnownSecrets.key(circuit), circuit);
        MemberKey leaf = MemberKey.derive(KEY.deriveSecret("proof-key"), RealmTag.of(MESH.meshRealm()));
        members.trees()
                .put(
                        Bytes32.ZERO,
                        RealmTag.of(MESH.meshRealm()),
                        MembershipTree.of(2, List.of(leaf.leaf())),
                        Map.of(leaf.encodedLeaf(), KEY.nodeId()));
        members.trees().choose(Optional.of(Bytes32.ZERO));
        ReceiptService careless = new ReceiptService(MESH, 100, rings, members, (_, _, _, _) -> OptionalInt.of(4));
        careless.unlock(KEY.deriveSecret("proof-key"), KEY);

        ReceiptFacts one = issue(careless, 1);
        ReceiptFacts other = issue(careless, 2);

        assertThat(one.system()).isEqualTo(Groth16.ID.text());
        assertThat(one.slot()).isPresent().isEqualTo(other.slot());
        DoubleSignal seen =
                careless.checker().doubleSignal(one.encoded(), other.encoded()).orElseThrow();
        assertThat(seen.owner()).contains(KEY.nodeId());
        assertThat(SlashingRecord.decode(seen.record()).isOk()).isTrue();
    }

    @Test
    void aReceiptOfAnUnknownRingIsNobodysFault() {
        chooseRing();
        ReceiptFacts receipt = issue(receipts((_, _, _, _) -> OptionalInt.of(4)), 1);
        assertThat(stranger().checker().check(receipt.encoded(), CYCLE))
                .isEqualTo(new Checked.Bad("ring-unknown", false));
    }

    private ReceiptService receipts(SlotStore slots) {
        ReceiptService receipts = new ReceiptService(MESH, 100, rings, MemberProofs.off(), slots);
        receipts.ringsKnown();
        receipts.unlock(KEY.deriveSecret("proof-key"), KEY);
        return receipts;
    }

    /** A node that knows no ring. */
    private static ReceiptService stranger() {
        return new ReceiptService(MESH, 100, new RingTable(), MemberProofs.off(), (_, _, _, _) -> OptionalInt.empty());
    }

    private static ReceiptFacts issue(ReceiptService receipts, int capsule) {
        return receipts.issue(ReceiptKind.SEEDED, Bytes32.of(filled(capsule)), CYCLE, Bytes32.of(filled(9)))
                .orElseThrow();
    }

    private void chooseRing() {
        RealmTag realm = RealmTag.of(MESH.meshRealm());
        Map<PublicBytes, NodeId> owners = new HashMap<>();
        for (int number = 1; number < 5; number++) {
            IdentityKey member = new IdentityKey(filled(number));
            owners.put(ProverKey.derive(member.deriveSecret("proof-key"), realm).commitment(), member.nodeId());
        }
        Ring ring = Ring.of(realm, owners.keySet()).asOptional().orElseThrow();
        rings.put(ring, owners);
        rings.choose(Optional.of(ring.root()));
    }

    private static byte[] filled(int value) {
        byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }
}
