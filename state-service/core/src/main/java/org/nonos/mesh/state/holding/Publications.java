package org.nonos.mesh.state.holding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.proof.attached.ProvedCapsule;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.Reply.Why;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Answer;
import org.nonos.mesh.state.api.StateEffect.Counted;
import org.nonos.mesh.state.api.StateEffect.Gossip;
import org.nonos.mesh.state.api.StateEffect.Happening;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.BaseOwner;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.time.AnchorChain;
import org.nonos.mesh.state.time.TimeOfDay;

/** Takes in what this node publishes, whole or not at all: then it is acknowledged, and everyone hears of it unless it is private. */
public final class Publications {

    private final Catalogue catalogue;
    private final AnchorChain cycles;
    private final RecordIntake intake;
    private final TimeOfDay time;
    private final StateQuestions questions;

    public Publications(
            Catalogue catalogue, AnchorChain cycles, RecordIntake intake, TimeOfDay time, StateQuestions questions) {
        this.catalogue = catalogue;
        this.cycles = cycles;
        this.intake = intake;
        this.time = time;
        this.questions = questions;
    }

    /** Whether it was taken. */
    public boolean publish(StateInput.Publish publish, Effects<StateEffect> out) {
        Manifest manifest = publish.manifest();
        Bytes32 id = manifest.capsuleId();
        List<Write> writes = new ArrayList<>();
        if (!intake.mayPublish(publish.receipt())) {
            refuse(
                    publish,
                    "This node has already used the receipt's slot for another statement in this proof"
                            + " cycle; publish again in the next cycle.",
                    out);
            return false;
        }
        if (hasOtherProof(publish)) {
            out.add(
                    new Answer<>(
                            publish.ask(),
                            Reply.refused(
                                    Why.ID_TAKEN,
                                    "This node has just published the same bytes, name and version with another proof. Give this capsule another name or version.")));
            return false;
        }
        if (catalogue.isWithdrawn(manifest)) {
            out.add(
                    new Answer<>(
                            publish.ask(),
                            Reply.refused(
                                    Why.ID_TAKEN,
                                    "This node has just withdrawn a capsule with the same bytes, name and version. Give this one another version.")));
            return false;
        }
        writes.addAll(catalogue.keep(id, BaseOwner.OPERATOR, true));
        catalogue.hold(id, publish.holder().untilCycle(), writes);
        if (manifest.isPrivate()) {
            recordPrivately(publish, writes);
        } else {
            record(publish, writes);
        }
        publish.proof().ifPresent(proof -> catalogue.proofs().compare(manifest, Optional.of(proof.contentHash())));
        for (int generation = 0; generation < publish.generations().size(); generation++) {
            writes.add(Tables.generation(id, generation, publish.generations().get(generation)));
        }
        out.add(new Persist(writes));
        out.add(new Answer<>(publish.ask(), questions.capsule(id)));
        if (!manifest.isPrivate()) {
            gossip(publish, out);
        }
        out.add(new StateEffect.KeepManifest(manifest));
        RecordIntake.event("capsule-published", manifest).ifPresent(event -> {
            out.add(new Counted(Happening.CAPSULE_PUBLISHED, 1));
            out.add(event);
        });
        return true;
    }

    private void record(StateInput.Publish publish, List<Write> writes) {
        catalogue.add(new StoredManifest(publish.manifest(), time.nowMillis()), cycles.current(), writes);
        catalogue.receipts().add(publish.receipt(), cycles.current());
        publish.proof().ifPresent(proof -> catalogue.proofs().addPublic(publish.manifest(), proof));
        catalogue.offer(publish.holder(), cycles.current(), writes);
    }

    /** Nobody can read a new private capsule until a key is granted. A patch has the keys of its target. */
    private void recordPrivately(StateInput.Publish publish, List<Write> writes) {
        Manifest manifest = publish.manifest();
        catalogue.privateRecords().add(new StoredManifest(manifest, time.nowMillis()), writes);
        catalogue.privateRecords().add(publish.receipt(), writes);
        publish.proof().ifPresent(proof -> catalogue.proofs().addPrivate(manifest, proof));
        catalogue
                .patchTarget(manifest.capsuleId())
                .map(catalogue.access()::keys)
                .orElse(List.of())
                .forEach(key -> catalogue.access().grant(manifest.capsuleId(), key, writes));
    }

    private static void gossip(StateInput.Publish publish, Effects<StateEffect> out) {
        Manifest manifest = publish.manifest();
        publish.proof()
                .ifPresent(proof ->
                        out.add(new Gossip(GossipKind.ATTACHED_PROOF, new ProvedCapsule(manifest, proof).encode())));
        out.add(new Gossip(GossipKind.MANIFEST, manifest.encode()));
        out.add(new Gossip(GossipKind.RECEIPT, publish.receipt().encoded()));
        out.add(new Gossip(GossipKind.HOLDER, publish.holder().encode()));
    }

    /** The capsule id does not cover the proof, so two publications in one cycle can have the same id. */
    private boolean hasOtherProof(StateInput.Publish publish) {
        return catalogue
                .proofs()
                .of(publish.manifest())
                .filter(known -> !publish.proof().equals(Optional.of(known.receipt())))
                .isPresent();
    }

    private static void refuse(StateInput.Publish publish, String sentence, Effects<StateEffect> out) {
        out.add(new Answer<>(publish.ask(), Reply.refused(Why.BUSY, sentence)));
    }
}
