package org.nonos.mesh.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.nonos.mesh.proof.ProofSystems;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.ProvedCapsule;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.proof.receipt.InvalidReason;
import org.nonos.mesh.proof.receipt.ReceiptLimits;
import org.nonos.mesh.proof.receipt.ReceiptVerifier;
import org.nonos.mesh.proof.receipt.Verdict;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** Gossip's verdicts on real attached proofs. */
class AttachedProofItemsTest {

    private static final ProofCycles CYCLES = ProofCycles.ofSeconds(60);
    private static final long CYCLE = 1_000;
    private static final IdentityKey PUBLISHER = new IdentityKey(new byte[32]);
    private static final TrapdoorKey KEY = TrapdoorKey.fromSeed(1);
    private static final byte[] CONTENT = {1, 2, 3};
    private static final Bytes32 HASH = Hashes.sha256(CONTENT);
    private static final AttachedProof PROOF = KEY.prove(HASH);
    private static final Manifest MANIFEST = manifest(Coding.FOUR_PLUS_TWO, "report");
    private static final ItemVerdict UNBOUND = new ItemVerdict.Invalid("binding-false");

    @ParameterizedTest
    @EnumSource
    void aProofAboutTheCapsulesBytesIsValid(Coding coding) {
        byte[] item = item(manifest(coding, "report"), PROOF, PUBLISHER);

        assertThat(verdict(item, CYCLE)).isEqualTo(ItemVerdict.valid(PUBLISHER.nodeId()));
        assertThat(ProvedCapsule.claimedPublisher(item)).contains(PUBLISHER.nodeId());
        assertThat(verdict(item, CYCLE + 61)).isEqualTo(new ItemVerdict.Undecided("out-of-date"));
    }

    @Test
    void aFalseProofIsInvalidAlthoughItsPublisherSignedIt() {
        assertThat(verdict(item(MANIFEST, KEY.falseProof(HASH), PUBLISHER), CYCLE))
                .isEqualTo(new ItemVerdict.Invalid("proof-false"));
    }

    @Test
    void aProofCannotBeMovedToOtherBytesOrAnotherCapsuleOrSigner() {
        ProvedReceipt signed = ProvedReceipt.sign(MANIFEST, PROOF, PUBLISHER);

        assertThat(verdict(item(MANIFEST, KEY.prove(Hashes.sha256()), PUBLISHER), CYCLE))
                .isEqualTo(UNBOUND);
        assertThat(verdict(new ProvedCapsule(manifest(Coding.FOUR_PLUS_TWO, "other"), signed).encode(), CYCLE))
                .isEqualTo(UNBOUND);
        assertThat(verdict(item(MANIFEST, PROOF, new IdentityKey(HASH.toArray())), CYCLE))
                .isEqualTo(UNBOUND);
    }

    @Test
    void aChangedByteIsRefusedBeforeAnyPairing() {
        byte[] item = item(MANIFEST, PROOF, PUBLISHER);
        for (int at = 0; at < item.length; at += 7) {
            byte[] changed = item.clone();
            changed[at] ^= 1;
            assertThat(verdict(changed, CYCLE))
                    .as("byte %d", at)
                    .isNotInstanceOf(ItemVerdict.Valid.class)
                    .isNotEqualTo(new ItemVerdict.Invalid("proof-false"));
        }
    }

    @Test
    void asAnOrdinaryReceiptItGetsTheVerdictOfEarlierReleases() {
        ReceiptVerifier ordinary =
                new ReceiptVerifier(new RealmTag(7), new ProofSystems(List.of()), ReceiptLimits.DEFAULTS);

        assertThat(ordinary.verify(
                        ProvedReceipt.sign(MANIFEST, PROOF, PUBLISHER).encode(), CYCLE))
                .isEqualTo(Verdict.invalid(InvalidReason.UNKNOWN_KIND));
    }

    private static ItemVerdict verdict(byte[] item, long cycle) {
        return ItemVerifiers.standard(Optional.empty(), CYCLES)
                .verify(new GossipItem(GossipKind.ATTACHED_PROOF, item), CYCLES.startMillis(cycle));
    }

    private static byte[] item(Manifest manifest, AttachedProof proof, IdentityKey signer) {
        return new ProvedCapsule(manifest, ProvedReceipt.sign(manifest, proof, signer)).encode();
    }

    private static Manifest manifest(Coding coding, String name) {
        Bytes32 root =
                ShardTree.leaf(ShardLayout.hashes(new ShardLayout(CONTENT.length, coding).shards(0, List.of(CONTENT))));
        return Manifest.sign(
                SampleRecords.capsule(PUBLISHER.nodeId())
                        .publishedCycle(CYCLE)
                        .length(CONTENT.length)
                        .coding(coding)
                        .shardRoot(root)
                        .requiredProofs(List.of(ReceiptKind.PROVED.wireNumber()))
                        .name(name)
                        .build(),
                PUBLISHER);
    }
}
