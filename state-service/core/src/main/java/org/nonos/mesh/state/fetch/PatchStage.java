package org.nonos.mesh.state.fetch;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferPhase;
import org.nonos.mesh.state.api.TransferProgress;
import org.nonos.mesh.state.catalogue.BaseOwner;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;

/**
 * The first part of a fetch for which the publisher has made patches (docs/spec/patches.md). It has the patches fetched and applied,
 * and accepts the result only if that matches the target's manifest. Meanwhile the fetch has no slot and no legs. After a
 * mismatch it may try the compressed target, and after any other failure it goes on as if there were no patches.
 */
final class PatchStage {

    private static final long MANIFEST_TIMEOUT_MILLIS = 15_000;

    /** The download counts as this part of the progress, and applying the patches as the rest. */
    private static final double DOWNLOAD_SHARE = 0.8;

    private enum Stage {
        CHOOSING,
        CHOOSING_WITHOUT_BASE,
        DOWNLOADING,
        APPLYING,
        APPLIED,
        UNUSED
    }

    private final String transferId;
    private final Manifest target;
    private final Catalogue catalogue;
    private final PatchChoice choice;
    private final GenerationWindow window;
    private Stage stage;
    private PatchChain chain = new PatchChain(Optional.empty(), List.of(), 0);
    private PatchDownloads downloads;
    private long beganAtMillis = Long.MAX_VALUE;
    private long writtenBytes;
    private boolean waits = true;

    /** @param whole is false for a range, which uses no patch */
    PatchStage(String transferId, PatchChoice choice, boolean whole, GenerationWindow window) {
        this.transferId = transferId;
        this.target = choice.target();
        this.catalogue = choice.parts().catalogue();
        this.choice = choice;
        this.window = window;
        this.downloads = new PatchDownloads(target, List.of(), choice.parts());
        this.stage = whole && choice.isOpen() ? Stage.CHOOSING : Stage.UNUSED;
    }

    /** Has the next step choose among the patches that are known by then. */
    void stopWaiting() {
        waits = false;
    }

    boolean isOver() {
        return stage == Stage.APPLIED || stage == Stage.UNUSED;
    }

    /**
     * Takes the next step. The disk must have been searched, so that a fetch that is nearly complete does not begin anew.
     *
     * @param allowedAnswers is what the traffic limit leaves
     */
    void advance(Transfers transfers, long allowedAnswers, long nowMillis, Effects<StateEffect> out) {
        long maxAnswers = Math.min(window.missingChunks(), allowedAnswers);
        if (stage == Stage.CHOOSING) {
            beganAtMillis = Math.min(beganAtMillis, nowMillis);
            long waitedMillis = nowMillis - beganAtMillis;
            Optional<PatchChain> best = choice.below(maxAnswers);
            if (!waits
                    || best.flatMap(PatchChain::base).isPresent()
                    || waitedMillis >= MANIFEST_TIMEOUT_MILLIS
                    || !choice.expectsManifests(waitedMillis)) {
                best.ifPresentOrElse(it -> download(it, transfers, nowMillis, out), () -> stage = Stage.UNUSED);
            }
        } else if (stage == Stage.CHOOSING_WITHOUT_BASE) {
            choice.withoutBase(maxAnswers)
                    .ifPresentOrElse(it -> download(it, transfers, nowMillis, out), () -> stage = Stage.UNUSED);
        }
        if (stage == Stage.DOWNLOADING && downloads.isComplete()) {
            apply(out);
        } else if (stage == Stage.DOWNLOADING && !downloads.keepsGoing(nowMillis)) {
            fallBack("a patch could not be fetched", nowMillis, out);
        }
    }

    private void download(PatchChain chosen, Transfers transfers, long nowMillis, Effects<StateEffect> out) {
        stage = Stage.DOWNLOADING;
        chain = chosen;
        writtenBytes = 0;
        chain.base().map(Manifest::capsuleId).ifPresent(catalogue::use);
        catalogue
                .patches()
                .need(
                        transferId,
                        Stream.concat(chain.patches().stream().map(Manifest::capsuleId), intermediateFiles().stream())
                                .collect(Collectors.toSet()));
        downloads = new PatchDownloads(target, chain.patches(), choice.parts());
        downloads.start(transfers, choice.options(), choice.isListed(), nowMillis, out);
    }

    /** These files are named like capsules and have no owner, so they count against the quota, and a crash cannot leave them behind. */
    private List<Bytes32> intermediateFiles() {
        return chain.links().stream()
                .limit(chain.links().size() - 1L)
                .map(link -> Hashes.domain(
                        "patch-result",
                        transferId.getBytes(StandardCharsets.US_ASCII),
                        link.result().capsuleId().toArray()))
                .toList();
    }

    private void apply(Effects<StateEffect> out) {
        stage = Stage.APPLYING;
        List<Bytes32> files = new ArrayList<>(intermediateFiles());
        files.forEach(
                file -> out.add(new StateEffect.Persist(catalogue.keep(file, BaseOwner.NOBODY, choice.isListed()))));
        files.add(target.capsuleId());
        List<StateEffect.PatchStep> steps = new ArrayList<>();
        for (PatchChain.Link link : chain.links()) {
            steps.add(new StateEffect.PatchStep(
                    link.patch().capsuleId(),
                    files.get(steps.size()),
                    link.result().description().layout()));
        }
        BitSet stored = new BitSet();
        IntStream.range(0, target.description().layout().generations())
                .filter(window::isStored)
                .forEach(stored::set);
        out.add(new StateEffect.ApplyPatches(transferId, chain.base().map(Manifest::capsuleId), steps, stored));
    }

    /** Takes a report of the shell. Returns the records of all generations if the content is now complete and verified. */
    List<Write> take(StateInput.OfPatches report, long nowMillis, Effects<StateEffect> out) {
        if (stage != Stage.APPLYING) {
            return List.of();
        }
        switch (report) {
            case StateInput.PatchesProgressed(String _, long bytes) -> writtenBytes = bytes;
            case StateInput.PatchesFailed(String _, String reason) -> fallBack(reason, nowMillis, out);
            case StateInput.PatchesApplied(String _, List<List<Bytes32>> hashes) -> {
                if (target.describes(hashes)) {
                    return accept(hashes, nowMillis, out);
                }
                // Nobody is blamed, because this node's copy of the base may be damaged.
                fallBack("the patched content does not match the manifest", nowMillis, out);
                if (chain.base().isPresent()) {
                    stage = Stage.CHOOSING_WITHOUT_BASE;
                }
            }
        }
        return List.of();
    }

    private List<Write> accept(List<List<Bytes32>> hashes, long nowMillis, Effects<StateEffect> out) {
        end(nowMillis, out);
        stage = Stage.APPLIED;
        BitSet all = new BitSet();
        all.set(0, hashes.size());
        window.restore(all);
        out.add(new StateEffect.Counted(
                StateEffect.Happening.PATCH_APPLIED, chain.links().size()));
        return all.stream()
                .mapToObj(at -> Tables.generation(target.capsuleId(), at, hashes.get(at)))
                .toList();
    }

    private void fallBack(String reason, long nowMillis, Effects<StateEffect> out) {
        end(nowMillis, out);
        out.add(new StateEffect.Counted(StateEffect.Happening.PATCH_FAILED, 1));
        out.add(new StateEffect.Notify(
                "patch-failed",
                Map.of("transferId", transferId, "capsuleId", target.capsuleId().hex(), "reason", reason)));
    }

    /** Stops whatever is under way, and lets the base and the patches go. */
    void end(long nowMillis, Effects<StateEffect> out) {
        if (stage == Stage.APPLYING) {
            out.add(new StateEffect.ReleaseRoom(transferId));
        }
        if (stage == Stage.DOWNLOADING || stage == Stage.APPLYING) {
            chain.base().map(Manifest::capsuleId).ifPresent(catalogue::release);
            catalogue.patches().release(transferId);
            downloads.stop(nowMillis, out);
        }
        stage = Stage.UNUSED;
    }

    /** Shows the work on the patches as the fetch's own, because their transfers are not listed. */
    TransferInfo describe(TransferInfo own) {
        if (stage == Stage.UNUSED || stage == Stage.CHOOSING_WITHOUT_BASE) {
            return own;
        }
        List<TransferInfo> parts = downloads.infos();
        TransferInfo first = parts.isEmpty() ? own : parts.getFirst();
        return new TransferInfo(
                own.transferId(),
                own.capsuleId(),
                own.options(),
                own.state(),
                stage == Stage.CHOOSING
                        ? own.progress()
                        : progress(
                                own.progress(),
                                parts.stream().map(TransferInfo::progress).toList()),
                own.failure(),
                own.cause(),
                parts.stream().flatMap(it -> it.holders().stream()).distinct().toList(),
                own.startedAtMillis(),
                own.endedAtMillis(),
                own.options().direct() && !first.options().direct() ? own.anonymity() : first.anonymity(),
                first.legs(),
                first.fare(),
                stage == Stage.DOWNLOADING ? first.phase() : TransferPhase.ACTIVE);
    }

    private TransferProgress progress(TransferProgress own, List<TransferProgress> parts) {
        long fetchedBytes = chain.patchBytes()
                - parts.stream()
                        .mapToLong(it -> it.totalBytes() - it.doneBytes())
                        .sum();
        double share = DOWNLOAD_SHARE * fetchedBytes / chain.patchBytes()
                + (1 - DOWNLOAD_SHARE) * writtenBytes / chain.resultBytes();
        long doneBytes = Math.clamp((long) (share * own.totalBytes()), own.doneBytes(), own.totalBytes());
        return new TransferProgress(
                doneBytes,
                own.totalBytes(),
                own.readableBytes(),
                parts.stream().mapToInt(TransferProgress::verifiedChunks).sum(),
                parts.stream().mapToInt(TransferProgress::rebuiltChunks).sum(),
                parts.stream().mapToInt(TransferProgress::refusedShards).sum(),
                Math.max(0, doneBytes - fetchedBytes),
                parts.stream().mapToLong(TransferProgress::servedBytes).sum(),
                chain.patchBytes(),
                own.checkedBytes()
                        + parts.stream()
                                .mapToLong(TransferProgress::checkedBytes)
                                .sum());
    }
}
