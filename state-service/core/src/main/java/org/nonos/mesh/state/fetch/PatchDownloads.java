package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferPhase;
import org.nonos.mesh.state.api.TransferState;
import org.nonos.mesh.state.catalogue.BaseOwner;
import org.nonos.mesh.state.catalogue.Catalogue;

/** Fetches the patches of one chain, each by an ordinary transfer, and notices when they will not come. */
final class PatchDownloads {

    /** After this time without a holder of a patch, a fetch turns to the other holders of its target. */
    static final long HOLDER_TIMEOUT_MILLIS = 10_000;

    private final Manifest target;
    private final List<Manifest> patches;
    private final Transfer.Parts parts;
    private final Catalogue catalogue;
    private final List<Transfer> started = new ArrayList<>();
    private long connectedAtMillis;

    PatchDownloads(Manifest target, List<Manifest> patches, Transfer.Parts parts) {
        this.target = target;
        this.patches = patches;
        this.parts = parts;
        this.catalogue = parts.catalogue();
    }

    void start(Transfers transfers, FetchOptions options, boolean listed, long nowMillis, Effects<StateEffect> out) {
        connectedAtMillis = nowMillis;
        for (Manifest patch : patches) {
            if (!catalogue.isListed(patch.capsuleId())
                    && !catalogue.isInUse(patch.capsuleId())
                    && !catalogue.marks().isPinned(patch.capsuleId())) {
                takeOver(patch, listed, out);
            }
            transfers.fetchPatch(patch.capsuleId(), options, nowMillis, out).ifPresent(started::add);
        }
    }

    /** A copy that was read anonymously is fetched again, because a download that fails to happen would reveal that read. */
    private void takeOver(Manifest patch, boolean listed, Effects<StateEffect> out) {
        Bytes32 id = patch.capsuleId();
        List<Write> writes = new ArrayList<>();
        if (catalogue.marks().isUnlisted(id) && (listed || catalogue.baseOwner(id) == BaseOwner.CACHE)) {
            catalogue.loseHold(id, writes);
            writes.addAll(catalogue.noGenerations(patch));
        }
        writes.addAll(catalogue.keep(id, BaseOwner.NOBODY, listed));
        out.add(new StateEffect.Persist(writes));
    }

    boolean isComplete() {
        return missing().findAny().isEmpty();
    }

    private Stream<Bytes32> missing() {
        return patches.stream().map(Manifest::capsuleId).filter(id -> !catalogue.holds(id));
    }

    private Stream<Transfer> running() {
        return started.stream().filter(it -> it.state() == TransferState.RUNNING);
    }

    /** Returns false once the whole capsule has the better chance. */
    boolean keepsGoing(long nowMillis) {
        List<TransferInfo> running = running().map(Transfer::info).toList();
        if (running.stream()
                .noneMatch(it -> it.phase() == TransferPhase.WAITING_FOR_HOLDER && hasOtherHolders(it.capsuleId()))) {
            connectedAtMillis = nowMillis;
        }
        return running.size() >= missing().count()
                && running.stream().noneMatch(it -> it.phase() == TransferPhase.WAITING_FOR_ROOM)
                && nowMillis - connectedAtMillis < HOLDER_TIMEOUT_MILLIS;
    }

    /** Returns whether somebody offers the target but not this patch. */
    private boolean hasOtherHolders(Bytes32 patchId) {
        long cycle = parts.cycles().current();
        List<NodeId> ofPatch = catalogue.offering(patchId, cycle);
        return catalogue.offering(target.capsuleId(), cycle).stream()
                .anyMatch(holder -> !holder.equals(target.description().publisher()) && !ofPatch.contains(holder));
    }

    /** Ends the downloads that nobody else needs. */
    void stop(long nowMillis, Effects<StateEffect> out) {
        running()
                .filter(it -> !it.hasClients()
                        && !catalogue.patches().isNeeded(it.manifest().capsuleId()))
                .forEach(it -> it.fail("The patch is no longer needed.", nowMillis, out));
    }

    /** Describes the downloads, with those that still run first. */
    List<TransferInfo> infos() {
        return started.stream()
                .map(Transfer::info)
                .sorted(Comparator.comparing(it -> it.state() != TransferState.RUNNING))
                .toList();
    }
}
