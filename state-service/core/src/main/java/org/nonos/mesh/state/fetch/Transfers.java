package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.FailureCause;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.Reply.Why;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Counted;
import org.nonos.mesh.state.api.StateEffect.Happening;
import org.nonos.mesh.state.api.StateEffect.Notify;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;
import org.nonos.mesh.state.catalogue.BaseOwner;
import org.nonos.mesh.state.catalogue.CapsuleMarks;
import org.nonos.mesh.state.catalogue.CapsuleMarks.PartsOrigin;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.intake.FoundContent;

/** All fetches: those that run, those that wait, and the last that ended. */
public final class Transfers {

    private final Transfer.Parts parts;
    private final FoundContent foundContent;
    private final LinkedHashMap<String, Transfer> live = new LinkedHashMap<>();
    private final TransferHistory history;
    private final List<TransferInfo> toResume = new ArrayList<>();
    private final List<Transfer> padding = new ArrayList<>();

    /** @param foundContent what may be here already, and need not be fetched */
    public Transfers(Transfer.Parts parts, FoundContent foundContent) {
        this.parts = parts;
        this.foundContent = foundContent;
        this.history = new TransferHistory(parts.limits().transferHistory());
    }

    /** From the store; those that ran go on with the first tick. */
    public void restore(TransferInfo info) {
        history.restore(info);
        if (info.state() == TransferState.RUNNING) {
            toResume.add(info);
            parts.catalogue().use(info.capsuleId());
        }
    }

    public Reply<TransferInfo> fetch(StateInput.Fetch request, long nowMillis, Effects<StateEffect> out) {
        resumeAll(nowMillis);
        Bytes32 capsuleId = request.capsuleId();
        Reply<TransferInfo> reply = fetch(capsuleId, request.options(), nowMillis, out);
        if (!parts.catalogue().holds(capsuleId)) {
            ofCapsule(capsuleId).ifPresent(it -> it.wantedBy(request));
        } else if (!request.forFollow() || !parts.catalogue().claims().isFollowed(capsuleId)) {
            parts.catalogue().leases().awaitPickup(capsuleId, 1, nowMillis);
        }
        return reply;
    }

    private Reply<TransferInfo> fetch(
            Bytes32 capsuleId, FetchOptions options, long nowMillis, Effects<StateEffect> out) {
        StoredManifest stored = parts.catalogue().manifest(capsuleId);
        if (stored == null) {
            return Reply.refused(Why.NOT_FOUND, parts.catalogue().whyUnknown(capsuleId));
        }
        if (parts.catalogue().holds(capsuleId)) {
            return Reply.refused(Why.ALREADY_HELD, "This node holds the capsule already.");
        }
        Manifest manifest = stored.manifest();
        if (parts.catalogue().isWithdrawn(manifest)) {
            return Reply.refused(Why.WITHDRAWN, "The publisher has withdrawn this capsule, so no node serves it.");
        }
        if (manifest.isPrivate() && parts.catalogue().access().key(capsuleId).isEmpty()) {
            return Reply.refused(
                    Why.PRIVATE,
                    "This capsule is a private release, and this node has no valid link for it. Fetch it through its label.");
        }
        if (manifest.description().length() > parts.limits().maxCapsuleBytes()) {
            return Reply.refused(
                    Why.TOO_LARGE,
                    "The capsule has " + manifest.description().length() + " bytes; this node accepts at most "
                            + parts.limits().maxCapsuleBytes() + " (mesh.state.limits.max-capsule-bytes).");
        }
        Optional<Transfer> running = ofCapsule(capsuleId);
        if (running.isPresent()) {

            return Reply.given(running.get().info());
        }
        if (live.size() >= parts.limits().maxTransfers() + parts.limits().maxQueuedTransfers()) {
            return Reply.refused(
                    Why.BUSY,
                    Plurals.count(live.size(), "fetch is", "fetches are")
                            + " already running or waiting; try again later.");
        }
        return Reply.given(begin(manifest, options, nowMillis, out));
    }

    /** Starts or joins the fetch of a patch. Returns nothing if the patch is held, or cannot be fetched now. */
    Optional<Transfer> fetchPatch(Bytes32 patchId, FetchOptions options, long nowMillis, Effects<StateEffect> out) {
        Reply<TransferInfo> _ = fetch(patchId, options, nowMillis, out);
        return ofCapsule(patchId);
    }

    public Reply<Bytes32> cancel(Bytes32 capsuleId, long nowMillis, Effects<StateEffect> out) {
        Optional<Transfer> running = ofCapsule(capsuleId);
        running.ifPresent(it -> it.fail(
                FailureCause.CANCELLED,
                "The fetch was cancelled. The data received so far is kept; fetch again to resume.",
                nowMillis,
                out));
        return running.isPresent()
                ? Reply.given(capsuleId)
                : Reply.refused(Why.NOT_FOUND, "This capsule is not being fetched, so there is nothing to cancel.");
    }

    /** Fails the capsule's fetch, also one that is yet to resume. */
    public void abort(Bytes32 capsuleId, String sentence, long nowMillis, Effects<StateEffect> out) {
        abort(capsuleId, FailureCause.OTHER, sentence, nowMillis, out);
    }

    public void abort(
            Bytes32 capsuleId, FailureCause cause, String sentence, long nowMillis, Effects<StateEffect> out) {
        resumeAll(nowMillis);
        ofCapsule(capsuleId).ifPresent(it -> it.fail(cause, sentence, nowMillis, out));
    }

    private TransferInfo begin(Manifest manifest, FetchOptions options, long nowMillis, Effects<StateEffect> out) {
        keepPartsApart(manifest, options.direct(), out);
        String id = newId(manifest.capsuleId());
        Transfer transfer = new Transfer(id, manifest, options, parts, nowMillis);
        live.put(id, transfer);
        parts.catalogue().use(manifest.capsuleId());
        history.began(id);
        TransferInfo info = transfer.info();
        out.add(new Persist(List.of(Tables.transfer(info))));
        if (isShown(info)) {
            out.add(new Notify("transfer-started", about(info)));
        }
        return info;
    }

    /** Deletes what an earlier fetch has stored, if {@link PartsOrigin} forbids this one to resume from it. */
    private void keepPartsApart(Manifest manifest, boolean direct, Effects<StateEffect> out) {
        Bytes32 id = manifest.capsuleId();
        CapsuleMarks marks = parts.catalogue().marks();
        if (direct
                ? marks.hasParts(id, PartsOrigin.UNLISTED)
                : marks.isUnlisted(id) && marks.hasParts(id, PartsOrigin.DIRECT)) {
            out.add(new Persist(parts.catalogue().noGenerations(manifest)));
            out.add(new Persist(marks.forgetParts(id)));
            out.add(new StateEffect.DeleteContent(id));
        }
        if (direct) {
            out.add(new Persist(marks.noteParts(id, PartsOrigin.DIRECT)));
        }
    }

    /** Of capsule and time of day; a clock that was set back may come by the same time twice. */
    private String newId(Bytes32 capsuleId) {
        long start = parts.time().nowMillis();
        String id = id(capsuleId, start);
        while (history.knows(id)) {
            start++;
            id = id(capsuleId, start);
        }
        return id;
    }

    private static String id(Bytes32 capsuleId, long start) {
        byte[] time = new ByteWriter(8).i64(start).toArray();
        return Hashes.domain("transfer", capsuleId.toArray(), time).hex().substring(0, 16);
    }

    /** Fetches again what was held, without being asked; quietly does nothing when there is no room. */
    public void repair(Bytes32 capsuleId, long nowMillis, Effects<StateEffect> out) {
        Reply<TransferInfo> ignored = fetch(capsuleId, FetchOptions.DEFAULT, nowMillis, out);
    }

    public boolean isIdle() {
        return live.isEmpty() && padding.isEmpty() && toResume.isEmpty();
    }

    public void tick(long nowMillis, Effects<StateEffect> out) {
        if (isIdle()) {
            return;
        }
        resumeAll(nowMillis);
        Set<Transfer> before = Set.copyOf(live.values());
        List<Transfer> ready = live.values().stream()
                .filter(transfer ->
                        !foundContent.isBeingChecked(transfer.manifest().capsuleId()))
                .toList();
        for (Transfer transfer : ready) {
            if (transfer.advancePatches(this, nowMillis, out)) {
                transfer.advance(nowMillis, out);
                finish(transfer, nowMillis, out);
            }
        }
        // The downloads of patches that have just been chosen begin at once.
        live.values().stream().filter(it -> !before.contains(it)).toList().forEach(it -> it.advance(nowMillis, out));
        padding.forEach(transfer -> transfer.advance(nowMillis, out));
        padding.removeIf(Transfer::isOver);
        settle(out);
    }

    private void resumeAll(long nowMillis) {
        toResume.forEach(info -> resume(info, nowMillis));
        toResume.clear();
    }

    /** A start that lies ahead is of a clock that was wrong then, or is now. */
    private void resume(TransferInfo info, long nowMillis) {
        StoredManifest stored = parts.catalogue().manifest(info.capsuleId());
        if (stored != null && !parts.catalogue().holds(info.capsuleId())) {
            long startedAtMillis = Math.min(nowMillis, parts.time().steadyAt(info.startedAtMillis()));
            Transfer transfer = new Transfer(
                    info.transferId(),
                    stored.manifest(),
                    info.options().paying(FareOrder.FREE),
                    parts,
                    startedAtMillis);
            if (parts.catalogue().baseOwner(info.capsuleId()) != BaseOwner.NOBODY) {
                transfer.joined();
            }
            live.put(info.transferId(), transfer);
        } else {
            parts.catalogue().release(info.capsuleId());
        }
    }

    /** Passes something to a running transfer, then sees whether it has ended. */
    public void with(String transferId, Effects<StateEffect> out, Consumer<Transfer> action) {
        Transfer transfer = live.get(transferId);
        if (transfer != null) {
            action.accept(transfer);
            settle(out);
        }
    }

    public void roomAnswered(StateInput.RoomAnswered answer, long nowMillis, Effects<StateEffect> out) {
        Transfer transfer = live.get(answer.transferId());
        if (transfer == null) {
            out.add(new StateEffect.ReleaseRoom(answer.transferId()));
        } else {
            transfer.roomAnswered(answer.reserved(), nowMillis, out);
        }
    }

    /** Capsules whose fetch waits for room, and begins anew if what it has is {@link #evicted}. */
    public Set<Bytes32> suspended() {
        return live.values().stream()
                .filter(Transfer::isSuspended)
                .map(transfer -> transfer.manifest().capsuleId())
                .collect(Collectors.toSet());
    }

    public void contentRead(StateInput.ContentRead read, Effects<StateEffect> out) {
        ofCapsule(read.capsuleId()).ifPresent(it -> it.contentRead(read.bytes(), out));
    }

    public void evicted(Bytes32 capsuleId) {
        ofCapsule(capsuleId).ifPresent(Transfer::evicted);
    }

    public boolean fetchesUnlisted() {
        return live.values().stream()
                .anyMatch(transfer ->
                        parts.catalogue().marks().isUnlisted(transfer.manifest().capsuleId()));
    }

    /** Generations of a fetch are in its file: from now on they may be read. */
    public void stored(String transferId, List<Integer> generations, long nowMillis, Effects<StateEffect> out) {
        boolean ofPatch = live.containsKey(transferId)
                && PatchName.isPatch(live.get(transferId).manifest());
        persist(transferId, transfer -> transfer.stored(generations, nowMillis, out), nowMillis, out);
        if (ofPatch && !live.containsKey(transferId)) {
            advancePatches(nowMillis, out);
        }
    }

    /** Lets the fetches that wait for a patch go on before the next tick, because something has arrived that they may need. */
    public void advancePatches(long nowMillis, Effects<StateEffect> out) {
        if (live.values().stream().anyMatch(Transfer::awaitsPatches)) {
            tick(nowMillis, out);
        }
    }

    /** The same for chunks that were copied from a previous version. */
    public void reused(String transferId, BitSet chunks, long nowMillis, Effects<StateEffect> out) {
        persist(transferId, transfer -> transfer.reused(chunks, nowMillis, out), nowMillis, out);
    }

    public void patched(StateInput.OfPatches report, long nowMillis, Effects<StateEffect> out) {
        persist(report.transferId(), transfer -> transfer.patched(report, nowMillis, out), nowMillis, out);
    }

    private void persist(
            String transferId, Function<Transfer, List<Write>> records, long nowMillis, Effects<StateEffect> out) {
        Transfer transfer = live.get(transferId);
        if (transfer == null) {
            return;
        }
        List<Write> writes = new ArrayList<>(records.apply(transfer));
        Bytes32 capsuleId = transfer.manifest().capsuleId();
        if (parts.catalogue().marks().baseOwner(capsuleId) == BaseOwner.CACHE) {
            writes.add(parts.catalogue().cache().stored(capsuleId, transfer.storedBytes()));
        }
        if (!writes.isEmpty()) {
            out.add(new StateEffect.PersistProgress(writes));
        }
        finish(transfer, nowMillis, out);
    }

    /** If a fetch has all: now the capsule is held, and only now does anyone hear of it. */
    private void finish(Transfer transfer, long nowMillis, Effects<StateEffect> out) {
        if (!transfer.complete(nowMillis, out)) {
            return;
        }
        List<Write> writes = new ArrayList<>();
        parts.catalogue().hold(transfer.manifest().capsuleId(), 0, writes);
        writes.add(Tables.transfer(transfer.info()));
        out.add(new Persist(writes));
        if (!parts.catalogue().marks().isUnlisted(transfer.manifest().capsuleId())) {
            out.add(new StateEffect.KeepManifest(transfer.manifest()));
        }
        if (isShown(transfer.info())) {
            out.add(new Counted(Happening.CAPSULE_FETCHED, 1));
            out.add(new Notify("transfer-done", about(transfer.info())));
        }
        retire(transfer.info(), out);
        padding.add(transfer);
        if (padding.size() > parts.limits().maxTransfers()) {
            padding.removeFirst().end(out);
        }
    }

    /** Moves failed transfers to the history. */
    public void settle(Effects<StateEffect> out) {
        if (live.isEmpty()) {
            return;
        }
        for (Transfer transfer : List.copyOf(live.values())) {
            if (transfer.state() == TransferState.FAILED) {
                TransferInfo info = transfer.info();
                out.add(new Persist(List.of(Tables.transfer(info))));
                if (isShown(info)) {
                    out.add(new Counted(Happening.FETCH_FAILED, 1));
                    Map<String, String> attributes = new HashMap<>(about(info));
                    attributes.put("failureCode", info.cause().code());
                    out.add(new Notify("transfer-failed", attributes));
                }
                retire(info, out);
            }
        }
    }

    private void retire(TransferInfo info, Effects<StateEffect> out) {
        live.remove(info.transferId());
        parts.catalogue().release(info.capsuleId());
        history.ended(info).forEach(oldest -> out.add(new Persist(List.of(Tables.noTransfer(oldest)))));
    }

    public boolean isFetching(Bytes32 capsuleId) {
        return ofCapsule(capsuleId).isPresent()
                || toResume.stream().anyMatch(info -> info.capsuleId().equals(capsuleId));
    }

    private Optional<Transfer> ofCapsule(Bytes32 capsuleId) {
        return live.values().stream()
                .filter(transfer -> transfer.manifest().capsuleId().equals(capsuleId))
                .findFirst();
    }

    private static Map<String, String> about(TransferInfo info) {
        return Map.of(
                "transferId", info.transferId(),
                "capsuleId", info.capsuleId().hex(),
                "totalBytes", Long.toString(info.progress().totalBytes()),
                "failure", info.failure());
    }

    /** The fetch of a patch shows only as the progress of its target's fetch. */
    private boolean isShown(TransferInfo info) {
        return parts.catalogue().patchTarget(info.capsuleId()).isEmpty();
    }

    /** Returns the fetches that users see, newest first. */
    public List<TransferInfo> shown() {
        return list().stream().filter(this::isShown).toList();
    }

    private List<TransferInfo> list() {
        return history.newestFirst(this::liveInfo);
    }

    public Reply<TransferInfo> one(String transferId) {
        return history.find(transferId, this::liveInfo)
                .map(Reply::given)
                .orElseGet(() -> Reply.refused(
                        Why.NOT_FOUND, "This node has no transfer with that id. It remembers only recent transfers."));
    }

    /** Returns the id of the capsule's newest transfer, if it is still remembered. */
    public Optional<String> latest(Bytes32 capsuleId) {
        return list().stream()
                .filter(info -> info.capsuleId().equals(capsuleId))
                .findFirst()
                .map(TransferInfo::transferId);
    }

    public Optional<TransferInfo> ended(String transferId) {
        return history.find(transferId, _ -> Optional.empty());
    }

    private Optional<TransferInfo> liveInfo(String transferId) {
        return Optional.ofNullable(live.get(transferId)).map(Transfer::info);
    }

    /** How much of a capsule that is not held can be read already, from its beginning. */
    public long readableBytes(Bytes32 capsuleId) {
        return list().stream()
                .filter(info -> info.capsuleId().equals(capsuleId))
                .findFirst()
                .filter(info -> info.state() != TransferState.DONE)
                .map(info -> info.progress().readableBytes())
                .orElse(0L);
    }

    int running() {
        return live.size();
    }
}
