package org.nonos.mesh.state.holding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.ProvedCapsule;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.ImportTerms;
import org.nonos.mesh.state.api.KnownProof;
import org.nonos.mesh.state.api.KnownProof.Binding;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.Tables;

/** Capsules with real attached proofs among three state cores, in virtual time. */
class BindingChecksTest {

    private static final byte[] CONTENT = new byte[300_000];
    private static final Bytes32 HASH = Hashes.sha256(CONTENT);
    private static final TrapdoorKey KEY = TrapdoorKey.fromSeed(1, 14);
    private static final AttachedProof PROOF = KEY.prove(HASH);
    private static final AttachedProof OF_OTHER_BYTES = KEY.prove(Hashes.sha256());

    private final SimulatedMesh mesh = new SimulatedMesh(48, 3);
    private final Node publisher = mesh.nodes.get(0);
    private final Node reader = mesh.nodes.get(1);
    private final Node third = mesh.nodes.get(2);

    @Test
    void nothingIsReadableOrOfferedUntilTheContentIsComparedEvenAcrossARestart() {
        mesh.linkAll();
        Bytes32 id = publish(PROOF);
        reader.hashMillis = 600_000;
        fetch(id);
        mesh.run(300_000);

        assertThat(reader.transfer().progress().doneBytes()).isEqualTo(CONTENT.length);
        assertThat(reader.known(id).readableBytes()).isZero();
        assertThat(third.known(id).holders()).containsExactly(publisher.id());
        assertThat(reader.<Reply<Bytes32>>ask(ask -> new StateInput.OpenRange(1, id, 0, 0, ask)))
                .isInstanceOf(Reply.Refused.class);

        assertThat(reader.<Boolean>ask(ask -> new StateInput.AskPartsReadable(id, ask)))
                .isFalse();
        reader.hashMillis = 10;
        reader.restart();
        assertThat(reader.known(id).readableBytes()).isZero();
        mesh.run(5_000);
        reader.restart();

        assertThat(reader.known(id).readableBytes()).isEqualTo(CONTENT.length);
        assertThat(third.known(id).holders()).contains(reader.id());
    }

    @Test
    void aProofAboutOtherBytesFailsTheFetchAndIsHeldAgainstThePublisherInPrivate() {
        mesh.linkAll();
        Bytes32 id = publish(OF_OTHER_BYTES);
        fetch(id);

        assertThat(reader.transfer().failure()).isEqualTo(BindingChecks.DIFFERS);
        assertThat(reader.disk).isEmpty();
        assertThat(reader.observed("proof-unbound")).isOne();
        assertThat(reader.complaints()).isEmpty();

        reader.restart();
        fetch(id);
        assertThat(reader.transferCount()).isOne();
        assertThat(reader.holds(id)).isFalse();
    }

    @Test
    void aFalseProofIsStoredNeitherFromGossipNorFromAHolderNorWhenCatchingUp() {
        mesh.linkAll();
        Bytes32 id = publish(KEY.falseProof(HASH));
        fetch(id);
        mesh.run(40_000);

        assertThat(reader.complaints()).isNotEmpty();
        assertThat(reader.disk).isEmpty();
        for (Node node : List.of(reader, third)) {
            assertThat(node.known(id).proof()).isEmpty();
            assertThat(node.observed("forged-receipt")).isPositive();
        }
    }

    @Test
    void aNodeThatWasPartitionedGetsTheProofAfterThePublisherHasLeft() {
        mesh.link(publisher, third);
        Bytes32 id = publish(PROOF);
        mesh.cut(publisher, third);
        publisher.host.kill();
        mesh.link(reader, third);
        mesh.run(40_000);

        assertThat(proofAt(reader, id)).isEqualTo(PROOF);
        assertThat(reader.roots().receipts())
                .as("only the receipt of the publication is in the tree")
                .isOne();
        assertThat(mesh.agree()).isTrue();
    }

    @Test
    void aProofThatAReaderAskedForStaysPrivateAndCannotBeSwappedLater() {
        Bytes32 id = publish(PROOF);
        Manifest manifest = publisher.known(id).manifest();
        reader.step(new StateInput.Gossiped(GossipKind.MANIFEST, manifest.encode(), Optional.empty(), true));
        List<Reply<CapsuleInfo>> answers = new ArrayList<>();
        reader.step(new StateInput.FindProof(id, false, answers::add));
        mesh.run(1_000);

        assertThat(answers).containsExactly(reader.capsule(id));
        assertThat(proofAt(reader, id)).isEqualTo(PROOF);
        assertThat(reader.stored(Tables.PROOF)).isEmpty();

        fetch(id);
        ProvedCapsule second = new ProvedCapsule(manifest, ProvedReceipt.sign(manifest, OF_OTHER_BYTES, publisher.key));
        reader.step(new StateInput.Gossiped(GossipKind.ATTACHED_PROOF, second.encode(), Optional.empty(), false));

        assertThat(reader.holds(id)).isTrue();
        assertThat(proofAt(reader, id)).isEqualTo(PROOF);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void contentWhoseRecordsWereLostIsComparedAgain(boolean matches) {
        Bytes32 id = publish(matches ? PROOF : OF_OTHER_BYTES);
        publisher.loseRecords();
        mesh.run(5_000);

        assertThat(publisher.holds(id)).isEqualTo(matches);
        assertThat(publisher.known(id).proof().map(KnownProof::binding))
                .contains(matches ? Binding.MATCHES : Binding.DIFFERS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anImportNeedsAProofAboutItsBytes(boolean matches) {
        CapsuleInfo capsule = publisher.known(publish(matches ? PROOF : OF_OTHER_BYTES));
        Manifest manifest = capsule.manifest();

        assertThat(expectImport(manifest, List.of())).isInstanceOf(Reply.Refused.class);
        assertThat(expectImport(
                        manifest,
                        List.of(capsule.proof().orElseThrow().receipt().encode())))
                .isInstanceOf(Reply.Given.class);
        reader.step(new StateInput.Import(manifest, List.of(), HASH, ImportTerms.OPERATOR, _ -> true));
        assertThat(reader.holds(manifest.capsuleId())).isEqualTo(matches);
    }

    @Test
    void aProofIsDeletedWithItsManifest() {
        mesh.link(publisher, reader);
        publish(PROOF);
        assertThat(reader.stored(Tables.PROOF)).hasSize(1);

        mesh.cut(publisher, reader);
        reader.setClockAhead(Duration.ofDays(40).toMillis());
        mesh.run(120_000);

        assertThat(reader.stored(Tables.PROOF)).isEmpty();
    }

    private Reply<CapsuleInfo> expectImport(Manifest manifest, List<byte[]> receipts) {
        return reader.ask(ask -> new StateInput.ExpectImport(manifest, receipts, ImportTerms.OPERATOR, ask));
    }

    private Bytes32 publish(AttachedProof proof) {
        publisher.attaches = Optional.of(proof);
        Bytes32 id = publisher.publish("report", CONTENT);
        mesh.run(1_000);
        return id;
    }

    private void fetch(Bytes32 id) {
        reader.step(SimulatedMesh.fetch(id));
        mesh.run(5_000);
    }

    private static AttachedProof proofAt(Node node, Bytes32 id) {
        return node.known(id).proof().orElseThrow().receipt().proof();
    }
}
