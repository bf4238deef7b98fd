package org.nonos.mesh.state.holding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.ImportTerms;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.Running;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.CatalogueTables;
import org.nonos.mesh.state.catalogue.DenyList;
import org.nonos.mesh.state.catalogue.Tables;

class DenialsTest {
    private final SimulatedMesh mesh = new SimulatedMesh(36, 2);
    private final Node publisher = mesh.nodes.get(0);
    private final Node reader = mesh.nodes.get(1);
    private final Bytes32 capsule = publisher.publishZeros(200);
    private final Manifest manifest = publisher.known(capsule).manifest();

    private void link() {
        mesh.linkAll();
        mesh.run(15_000);
    }

    private void deny(Node node, boolean denied) {
        Set<Bytes32> onDisk = node.disk.isEmpty() ? Set.of() : Set.of(capsule);
        node.step(new StateInput.Deny(Set.of(Manifest.denyHash(capsule)), denied, onDisk, _ -> true));
    }

    private void fetchPart() {
        link();
        reader.step(SimulatedMesh.fetch(capsule));
        mesh.run(600);
        assertThat(reader.disk).hasSizeBetween(1, 199);
    }

    private void assertGone(Node node) {
        mesh.run(15_000);
        assertThat(node.holds(capsule)).isFalse();
        assertThat(node.disk).isEmpty();
        assertThat(node.store.rows(List.of(Tables.GENERATION, Tables.MARK))).isEmpty();
        assertThat(node.reservations).isEmpty();
    }

    @Test
    void anOwnPinnedCapsuleIsDeletedAndWithdrawnAndTheRootsAgree() {
        link();
        publisher.step(new StateInput.Pin(capsule, true, _ -> true));
        deny(publisher, true);

        assertGone(publisher);
        assertThat(reader.storedRecords(CatalogueTables.HOLDERS))
                .singleElement()
                .matches(record ->
                        Holder.decode(record).asOptional().orElseThrow().isWithdrawal());
        assertThat(publisher.roots().manifests()).isOne();
        assertThat(mesh.agree()).isTrue();
    }

    @Test
    void aCapsuleThatWasUnknownIsRefusedInEveryWayUntilItIsAllowed() {
        deny(reader, true);
        reader.restart();
        link();
        assertThat(mesh.agree()).isTrue();

        reader.answers.clear();
        List.of(
                        SimulatedMesh.fetch(capsule),
                        new StateInput.FindCapsule(capsule, _ -> true),
                        new StateInput.AskAllowed(capsule, _ -> true),
                        new StateInput.OpenRange(1, capsule, 0, 0, _ -> true),
                        new StateInput.OpenLease(1, capsule, _ -> true),
                        new StateInput.Pin(capsule, true, _ -> true),
                        new StateInput.ReportRunning(new Running(capsule, capsule, 0), _ -> true),
                        new StateInput.ExpectImport(manifest, List.of(), ImportTerms.OPERATOR, _ -> true),
                        new StateInput.Import(manifest, List.of(), Bytes32.ZERO, ImportTerms.OPERATOR, _ -> true),
                        publisher.publication(manifest, List.of()))
                .forEach(reader::step);
        assertThat(reader.answers).hasSize(10).containsOnly(DenyList.refusal());
        assertGone(reader);

        deny(reader, false);
        reader.restart();
        reader.step(SimulatedMesh.fetch(capsule));
        mesh.run(15_000);
        assertThat(reader.holds(capsule)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFetchFailsAlsoIfItIsYetToResume(boolean restarted) {
        fetchPart();
        if (restarted) {
            reader.restart();
        }
        deny(reader, true);

        assertGone(reader);
        assertThat(reader.transfer().failure()).contains("mesh deny --undo");
    }

    @Test
    void whatACancelledFetchALateWriteOrACrashLeavesIsDeleted() {
        fetchPart();
        reader.step(new StateInput.CancelFetch(capsule, _ -> true));
        mesh.run(1_000);
        deny(reader, true);
        assertGone(reader);

        for (StateInput news : List.of(
                new StateInput.GenerationsStored(reader.transfer().transferId(), List.of(0)),
                new StateInput.ContentFound(
                        List.of(new StateInput.ContentFile(capsule, Optional.of(manifest.encode()), false))))) {
            reader.disk.putAll(publisher.disk);
            reader.step(news);
            assertGone(reader);
        }
    }

    @Test
    void aFetchThatWaitsForItsLookupDoesNotBegin() {
        reader.step(new StateInput.StorersChanged(new Storers(0, List.of(new Storers.Storer(publisher.id(), 0, "")))));
        reader.step(SimulatedMesh.fetch(capsule));
        deny(reader, true);

        assertGone(reader);
        assertThat(reader.answers).contains(DenyList.refusal());
    }

    @Test
    void aRangeEndsWithoutWhatItHasReadAhead() {
        link();
        reader.step(new StateInput.OpenRange(1, capsule, 0, 3, _ -> true));
        mesh.run(1_000);
        deny(reader, true);

        assertThat(reader.readRange(1)).isEqualTo(Reply.refused(Reply.Why.FETCH_FAILED, DenyList.SENTENCE));
    }
}
