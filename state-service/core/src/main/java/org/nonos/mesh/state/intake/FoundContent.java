package org.nonos.mesh.state.intake;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.CheckContent;
import org.nonos.mesh.state.api.StateEffect.KeepManifest;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.api.StateInput.ContentFile;
import org.nonos.mesh.state.catalogue.BaseOwner;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.time.TimeOfDay;

/**
 * Content that lies on the disk and should count as held, but does not, because records were lost or are older than it. It
 * counts once its capsule's manifest is known, from the mesh or from beside the content, and the content was checked
 * against it: one capsule at a time.
 */
public final class FoundContent {

    private final Catalogue catalogue;
    private final RecordIntake intake;
    private final TimeOfDay time;
    private final int most;
    private final TreeSet<Bytes32> waiting = new TreeSet<>();

    /** Of these, what had its manifest beside it: it was whole once. */
    private final Set<Bytes32> heldBefore = new HashSet<>();

    private @Nullable Bytes32 checking;
    private @Nullable Bytes32 wanted;
    private boolean listed;
    private boolean recordsLost;

    /** How many manifests had been learned when none of them was of anything that waits. */
    private long fruitlessManifests = -1;

    public FoundContent(Catalogue catalogue, RecordIntake intake, TimeOfDay time, Limits limits) {
        this.catalogue = catalogue;
        this.intake = intake;
        this.time = time;
        this.most = limits.maxManifests();
    }

    /** From the store: an earlier run has seen the loss, and has not found everything again. */
    public void restoreLoss() {
        recordsLost = true;
    }

    public void found(List<ContentFile> files, Effects<StateEffect> out) {
        for (ContentFile file : files) {
            Bytes32 id = file.capsuleId();
            Optional<Manifest> beside = file.manifest()
                    .flatMap(bytes -> Manifest.decode(bytes).asOptional())
                    .filter(manifest -> manifest.capsuleId().equals(id));
            if (catalogue.holds(id) && catalogue.manifest(id) == null) {
                // A damaged store has lost only the manifest.
                beside.ifPresent(manifest -> takeRecords(manifest, file, out));
            }
            releaseIfUnchecked(id, out);
            if (catalogue.denied().contains(id)) {
                // A crash came between the denial and the deletion.
                out.add(new StateEffect.DeleteContent(id));
            } else if (catalogue.holds(id)) {
                keepManifest(id, beside.filter(it -> file.proof().isPresent() || !ProvedReceipt.isRequiredBy(it)), out);
            } else if ((beside.isPresent() || !file.isRecorded()) && waiting.size() < most) {
                waiting.add(id);
                beside.ifPresent(manifest -> {
                    if (heldBefore.add(id)) {
                        catalogue.use(id);
                    }
                    takeRecords(manifest, file, out);
                });
            }
        }
        fruitlessManifests = -1;
    }

    private void takeRecords(Manifest manifest, ContentFile file, Effects<StateEffect> out) {
        intake.manifest(manifest.encode(), out);
        intake.privately().manifest(manifest, out);
        intake.proofs().privately(manifest, file.proof().stream().toList(), out);
    }

    /** A damaged store can lose the comparison with a capsule's proof and keep the rest. The capsule is then checked again. */
    private void releaseIfUnchecked(Bytes32 id, Effects<StateEffect> out) {
        StoredManifest known = catalogue.manifest(id);
        if (known != null && catalogue.holds(id) && catalogue.proofs().isUnchecked(known.manifest())) {
            List<Write> writes = new ArrayList<>();
            catalogue.loseHold(id, writes);
            out.add(new Persist(writes));
        }
    }

    private void keepManifest(Bytes32 id, Optional<Manifest> beside, Effects<StateEffect> out) {
        StoredManifest known = catalogue.manifest(id);
        if (known != null && beside.isEmpty() && !catalogue.marks().isUnlisted(id)) {
            out.add(new KeepManifest(known.manifest()));
        }
    }

    /** All files were named. */
    public void listed(boolean lostRecords, Effects<StateEffect> out) {
        listed = true;
        if (lostRecords && !recordsLost) {
            recordsLost = true;
            out.add(new Persist(List.of(Tables.recordsLost(time.nowMillis()))));
        }
        tell(out);
    }

    public boolean isIdle() {
        return checking != null || waiting.isEmpty() || fruitlessManifests == catalogue.manifestsLearned();
    }

    /** Has the next capsule checked, if none is being checked. */
    public void tick(Effects<StateEffect> out) {
        if (isIdle()) {
            return;
        }
        Bytes32 first = wanted;
        StoredManifest next = first != null && waiting.contains(first) ? catalogue.manifest(first) : null;
        if (next == null) {
            next = waiting.stream()
                    .map(catalogue::manifest)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
        }
        if (next == null) {
            fruitlessManifests = catalogue.manifestsLearned();
            return;
        }
        checking = next.manifest().capsuleId();
        out.add(new CheckContent(next.manifest()));
    }

    /** Whether a fetch should wait, because the content may be here: it is checked next. */
    public boolean isBeingChecked(Bytes32 capsuleId) {
        if (!waiting.contains(capsuleId)) {
            return false;
        }
        wanted = capsuleId;
        return true;
    }

    /**
     * What the content of a capsule hashes to.
     *
     * @param fetching whether a fetch waits for it, which has said whether it is listed
     * @return whether it was held once and is not whole any more
     */
    public boolean checked(
            Bytes32 capsuleId, List<List<Bytes32>> generations, boolean fetching, Effects<StateEffect> out) {
        Bytes32 asked = checking;
        if (asked == null || !asked.equals(capsuleId)) {
            return false;
        }
        checking = null;
        waiting.remove(capsuleId);
        boolean wasHeld = heldBefore.remove(capsuleId);
        StoredManifest stored = catalogue.manifest(capsuleId);
        boolean allowed = !catalogue.denied().contains(capsuleId);
        boolean damaged = wasHeld && allowed;
        if (allowed
                && stored != null
                && !wasHeld
                && !catalogue.holds(capsuleId)
                && !fetching
                && !catalogue.isOwn(stored.manifest())) {
            // Unlisted and unfinished copies have no manifest beside them, and their marks may have been lost with the
            // records.
            boolean followed = catalogue.marks().baseOwner(capsuleId) == BaseOwner.NOBODY;
            out.add(new Persist(catalogue.keep(capsuleId, followed ? BaseOwner.NOBODY : BaseOwner.CACHE, false)));
        }
        if (allowed && stored != null && stored.manifest().describes(generations)) {
            // The repair finds every chunk on the disk, and only compares them with the proof.
            damaged = wasHeld && catalogue.proofs().isUnchecked(stored.manifest());

            hold(stored.manifest(), generations, out);
            if (!wasHeld && !catalogue.marks().isUnlisted(capsuleId)) {
                out.add(new KeepManifest(stored.manifest()));
            }
        }
        if (wasHeld) {
            catalogue.release(capsuleId);
        }
        tell(out);
        return damaged;
    }

    private void hold(Manifest manifest, List<List<Bytes32>> generations, Effects<StateEffect> out) {
        Bytes32 id = manifest.capsuleId();
        if (catalogue.holds(id)) {
            return;
        }
        List<Write> writes = new ArrayList<>();
        for (int generation = 0; generation < generations.size(); generation++) {
            writes.add(Tables.generation(id, generation, generations.get(generation)));
        }
        if (catalogue.proofs().isUnchecked(manifest)) {
            out.add(new Persist(writes));
            return;
        }
        catalogue.hold(id, 0, writes);
        out.add(new Persist(writes));
        out.add(new StateEffect.Notify("content-found", RecordIntake.about(manifest)));
    }

    private void tell(Effects<StateEffect> out) {
        if (!listed || !recordsLost) {
            return;
        }
        out.add(new StateEffect.ContentWaits(waiting.size()));
        if (waiting.isEmpty()) {
            recordsLost = false;
            out.add(new Persist(List.of(Tables.recordsFound())));
        }
    }
}
