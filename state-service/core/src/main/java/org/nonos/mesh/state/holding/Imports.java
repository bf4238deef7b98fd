package org.nonos.mesh.state.holding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.ImportSubject;
import org.nonos.mesh.state.api.ImportTerms;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.BaseOwner;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.DenyList;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.fetch.Transfers;
import org.nonos.mesh.state.intake.RecordIntake;

/**
 * Takes in a capsule that came by radio, by satellite or in a file. It needs what a fetch needs: its manifest, the proofs that this
 * requires, and content that hashes to it. Then it is held, and offered like any other.
 */
public record Imports(Catalogue catalogue, RecordIntake intake, Transfers transfers, StateQuestions questions) {

    public void inspect(StateInput.InspectImport inspected, Effects<StateEffect> out) {
        Reply<ImportSubject> reply = switch (Manifest.decode(inspected.manifest())) {
            case Decoded.Ok<Manifest>(Manifest manifest) ->
                Reply.given(new ImportSubject(manifest, catalogue.holds(manifest.capsuleId())));
            case Decoded.Refused<Manifest>(String _, String detail) ->
                Reply.refused(Reply.Why.INVALID, "Its manifest is not usable: " + detail + ".");
        };
        out.add(new StateEffect.Answer<>(inspected.ask(), reply));
    }

    public void expect(StateInput.ExpectImport expected, Effects<StateEffect> out) {
        Reply<CapsuleInfo> reply = learn(expected.manifest(), expected.receipts(), expected.terms(), out);
        out.add(new StateEffect.Answer<>(expected.ask(), reply));
    }

    private Reply<CapsuleInfo> learn(
            Manifest manifest, List<byte[]> receipts, ImportTerms terms, Effects<StateEffect> out) {
        Bytes32 id = manifest.capsuleId();
        if (catalogue.denied().contains(id)) {
            return DenyList.refusal();
        }
        // Other nodes can query the public tables, so an unlisted copy leaves no record there.
        boolean isPublic = terms.listed() && !manifest.isPrivate();
        if (isPublic) {
            intake.manifest(manifest, out);
        }
        // What is too old for the public tables is kept privately until the content is held.
        intake.privately().manifest(manifest, out);
        if (isPublic) {
            intake.proofs().publicly(manifest, receipts, out);
            receipts.forEach(receipt -> intake.receipt(receipt, true, out));
        }
        for (byte[] receipt : receipts) {
            if (!catalogue.missingProofs(manifest).isEmpty()) {
                intake.privately().proof(manifest, receipt, out);
            }
        }
        if (catalogue.holds(id)) {
            // No content follows for a copy that is here. The node must still offer it, as a node without a hidden copy
            // would.
            out.add(new StateEffect.Persist(keep(manifest, terms)));
            out.add(new StateEffect.KeepManifest(manifest));
        }
        return catalogue.isProven(manifest)
                ? questions.capsule(id)
                : Reply.refused(Reply.Why.INVALID_CAPSULE, "Its manifest requires proofs that did not come with it.");
    }

    /** A copy that is here keeps its key and its owner, and stays listed if it is. */
    private List<Write> keep(Manifest manifest, ImportTerms terms) {
        Bytes32 id = manifest.capsuleId();
        boolean held = catalogue.holds(id);
        BaseOwner before = held ? catalogue.marks().baseOwner(id) : BaseOwner.NOBODY;
        List<Write> writes = new ArrayList<>(catalogue.keep(
                id, terms.claimed() ? before : BaseOwner.OPERATOR, terms.listed() || catalogue.isListed(id)));
        boolean mayBind = manifest.isPrivate()
                && !catalogue.isOwn(manifest)
                && (!held || catalogue.access().keys(id).isEmpty());
        terms.key().filter(_ -> mayBind).ifPresent(key -> {
            catalogue.access().bind(id, key, writes);
            if (held) {
                catalogue.hold(id, 0, writes);
            }
        });
        return writes;
    }

    public void take(StateInput.Import imported, long nowMillis, Effects<StateEffect> out) {
        Manifest manifest = imported.manifest();
        Bytes32 id = manifest.capsuleId();
        if (!catalogue.holds(id)) {
            transfers.cancel(id, nowMillis, out);
            catalogue.proofs().compare(manifest, Optional.of(imported.contentHash()));
            if (catalogue.proofs().isUnchecked(manifest)) {
                out.add(new StateEffect.DeleteContent(id));
                out.add(new StateEffect.Answer<>(
                        imported.ask(), Reply.refused(Reply.Why.INVALID_CAPSULE, BindingChecks.DIFFERS)));
                return;
            }
            List<Write> writes = new ArrayList<>();
            for (int generation = 0; generation < imported.generations().size(); generation++) {
                writes.add(
                        Tables.generation(id, generation, imported.generations().get(generation)));
            }
            writes.addAll(keep(manifest, imported.terms()));
            catalogue.hold(id, 0, writes);
            if (imported.terms().listed() && !manifest.isPrivate()) {
                intake.manifest(manifest, out);
            }
            intake.privately().manifest(manifest, out);
            out.add(new StateEffect.Persist(writes));
            out.add(new StateEffect.KeepManifest(manifest));
            out.add(new StateEffect.Notify("capsule-received", RecordIntake.about(manifest)));
        }
        out.add(new StateEffect.Answer<>(imported.ask(), questions.capsule(id)));
    }
}
