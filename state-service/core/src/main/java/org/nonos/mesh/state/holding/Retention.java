package org.nonos.mesh.state.holding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Eviction;
import org.nonos.mesh.state.api.FailureCause;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Answer;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.StoredContent;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.catalogue.BaseOwner;
import org.nonos.mesh.state.catalogue.CapsuleMarks;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.fetch.Transfers;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.time.AnchorChain;

/**
 * Deletes copies, according to the owners that {@link Ownership} gives them. A copy without an owner goes as soon as no local
 * client uses it, and the cache keeps to its limit.
 *
 * <p>When room is short, copies go in the order of {@link Rank}, and nothing goes unless that makes enough room. What the node has
 * published, what is pinned or needed, and what is being fetched, read, served or run stays.
 */
public final class Retention {
    /** An hour of default cycles. */
    static final int MAX_WITHDRAWAL_DELAY_CYCLES = 60;

    private static final long SWEEP_MILLIS = 1_000;
    private static final int MAX_DELETED = 256;

    /** Orders the copies that may be evicted. Within a rank, the least recently used or the oldest goes first. */
    private enum Rank {
        ORPHAN,
        UNFINISHED,
        PATCH,
        CACHED,
        SPARE,
        FETCHED_BY_OPERATOR,
        /** Its fetch waits for room itself. Two such fetches might wait for each other unless one begins anew. */
        SUSPENDED
    }

    private final NodeId self;
    private final Catalogue catalogue;
    private final CapsuleMarks marks;
    private final Transfers transfers;
    private final AnchorChain cycles;
    private final RandomGenerator random;
    private final Ownership ownership;
    private final CachePolicy cache;

    /** Maps recently deleted capsules to the ids of their last transfers, whose writes may still be under way. */
    private final Map<Bytes32, String> lastFetchOfDeleted = new BoundedMap<>(MAX_DELETED);

    /** Whether the last sweep has left something that must go when it is no longer in use. */
    private boolean waiting = true;

    private long seenChanges;
    private long sweepAtMillis = Long.MIN_VALUE;
    private long savedCycle;

    public Retention(
            NodeId self, Catalogue catalogue, Transfers transfers, AnchorChain cycles, RandomGenerator random) {
        this.self = self;
        this.catalogue = catalogue;
        this.marks = catalogue.marks();
        this.transfers = transfers;
        this.cycles = cycles;
        this.random = random;
        this.ownership = new Ownership(catalogue, transfers);
        this.cache = new CachePolicy(catalogue, ownership);
    }

    public void take(StateInput.OfRetention input, long nowMillis, Effects<StateEffect> out) {
        switch (input) {
            case StateInput.Pin(Bytes32 id, boolean pinned, var ask) ->
                out.add(new Answer<>(ask, pin(id, pinned, out)));
            case StateInput.Remove(Bytes32 id, boolean force, var ask) ->
                out.add(new Answer<>(ask, remove(id, force, out)));
            case StateInput.Claim claim -> {
                Reply<String> reply = ownership.claim(claim, out);
                if (seenChanges != changes()) {
                    sweep(nowMillis, out);
                }
                out.add(new Answer<>(claim.ask(), reply));
            }
            case StateInput.LimitCache(long bytes) -> {
                cache.limit(bytes);
                waiting = true;
            }
            case StateInput.MakeRoom wanted -> out.add(new Answer<>(wanted.ask(), makeRoom(wanted, nowMillis, out)));
            case StateInput.OpenLease(long lease, Bytes32 id, var ask) ->
                out.add(new Answer<>(ask, lease(lease, id, nowMillis)));
            case StateInput.CloseLease(long lease, boolean delivered) ->
                catalogue.leases().close(lease, delivered).ifPresent(id -> cache.used(id, nowMillis));
            case StateInput.Seeding(boolean seeds) -> out.add(new Persist(catalogue.seed(seeds)));
        }
    }

    /** Sets the copy's owners before its fetch begins. */
    public void fetching(StateInput.Fetch fetch, long nowMillis, Effects<StateEffect> out) {
        ownership.fetching(fetch, transfers.isFetching(fetch.capsuleId()), out);
        cache.used(fetch.capsuleId(), nowMillis);
    }

    public long cacheBytes() {
        return cache.usedBytes();
    }

    /** Returns when {@link #tick} has work next. */
    public long dueMillis() {
        return waiting || seenChanges != changes() ? sweepAtMillis : Long.MAX_VALUE;
    }

    private long changes() {
        return catalogue.holdChanges()
                + catalogue.claims().changes()
                + catalogue.cache().changes()
                + catalogue.patches().changes();
    }

    public void tick(long nowMillis, Effects<StateEffect> out) {
        catalogue.takeAbandoned().stream()
                .filter(this::hasNoCopy)
                .forEach(id -> out.add(new StateEffect.DeleteContent(id)));
        if (savedCycle != cycles.current()) {
            savedCycle = cycles.current();
            out.add(new Persist(catalogue.cache().save()));
        }
        if (nowMillis >= dueMillis()) {
            sweep(nowMillis, out);
        }
    }

    /** Far readers do not delay this, because strangers could then keep every old version on the disk. */
    private void sweep(long nowMillis, Effects<StateEffect> out) {
        Predicate<Bytes32> used = catalogue.leases().locallyAt(nowMillis).or(catalogue.running()::contains);
        waiting = false;
        for (Bytes32 id : marks.marked().filter(ownership::isOrphan).sorted().toList()) {
            if (!used.test(id)) {
                transfers.abort(
                        id,
                        FailureCause.CANCELLED,
                        "The fetch was cancelled, because no follow needs the capsule any more.",
                        nowMillis,
                        out);
                transfers.settle(out);
            }
            if (used.test(id) || catalogue.isInUse(id)) {
                waiting = true;
            } else {
                delete(id, "capsule-removed", out);
            }
        }
        cache.excess(used.or(catalogue::isInUse), nowMillis).forEach(id -> delete(id, "capsule-evicted", out));
        waiting |= cache.isOverLimit();
        seenChanges = changes();
        sweepAtMillis = nowMillis + SWEEP_MILLIS;
    }

    /** Deletes the file again if a write that was under way when its copy was deleted has made it anew. */
    public void written(String transferId, Effects<StateEffect> out) {
        transfers
                .ended(transferId)
                .map(TransferInfo::capsuleId)
                .filter(id -> transferId.equals(lastFetchOfDeleted.get(id)) && hasNoCopy(id))
                .filter(id -> transfers.latest(id).equals(Optional.of(transferId)))
                .ifPresent(id -> out.add(new StateEffect.DeleteContent(id)));
    }

    private boolean hasNoCopy(Bytes32 id) {
        return !catalogue.holds(id) && !catalogue.isInUse(id);
    }

    private Reply<Bytes32> lease(long lease, Bytes32 id, long nowMillis) {
        cache.used(id, nowMillis);
        return catalogue.leases().open(lease, id)
                ? Reply.given(id)
                : Reply.refused(Reply.Why.BUSY, "Too many capsules are being read at once; try again.");
    }

    private Reply<Bytes32> pin(Bytes32 id, boolean pinned, Effects<StateEffect> out) {
        if (catalogue.manifest(id) == null) {
            return unknown();
        }
        if (pinned && !catalogue.holds(id)) {
            return Reply.refused(Reply.Why.NOT_HELD, "This node does not hold the capsule; fetch it first.");
        }
        ownership.pin(id, pinned, out);
        return Reply.given(id);
    }

    private Reply<Bytes32> remove(Bytes32 id, boolean force, Effects<StateEffect> out) {
        if (catalogue.manifest(id) == null) {
            return unknown();
        }
        Optional<String> objection = ownership.objection(id, force);
        if (objection.isPresent()) {
            return Reply.refused(Reply.Why.IN_USE, objection.get());
        }
        if (catalogue.isInUse(id)) {
            return Reply.refused(Reply.Why.IN_USE, "The capsule is being fetched or checked; cancel that, or wait.");
        }
        delete(id, "capsule-removed", out);
        return Reply.given(id);
    }

    private static Reply<Bytes32> unknown() {
        return Reply.refused(
                Reply.Why.NOT_FOUND,
                "No manifest of this capsule is known here. Check the id, or try again after its"
                        + " announcement has arrived.");
    }

    private Eviction makeRoom(StateInput.MakeRoom wanted, long nowMillis, Effects<StateEffect> out) {
        // The publisher of a hidden site chooses when its follower needs room, and could watch which node withdraws an
        // offer.
        boolean hidden = wanted.wantedFor()
                .filter(id -> marks.isUnlisted(id)
                        && (catalogue.claims().isFollowed(id)
                                || catalogue.patches().isNeeded(id)))
                .isPresent();
        List<StoredContent> copies = wanted.files().stream()
                .filter(file -> mayGo(file.capsuleId(), wanted.anyCopy()))
                .filter(file -> !hidden || marks.isUnlisted(file.capsuleId()))
                .toList();
        List<StoredContent> order = unusedInOrder(copies, nowMillis);
        long missing = wanted.bytes();
        for (int count = 1; count <= order.size(); count++) {
            missing -= order.get(count - 1).bytes();
            if (missing <= 0) {
                order.subList(0, count).forEach(file -> evict(file.capsuleId(), out));
                return Eviction.DONE;
            }
        }
        return copies.stream().mapToLong(StoredContent::bytes).sum() >= wanted.bytes()
                ? Eviction.LATER
                : Eviction.IMPOSSIBLE;
    }

    private List<StoredContent> unusedInOrder(List<StoredContent> copies, long nowMillis) {
        Set<Bytes32> suspended = transfers.suspended();
        Predicate<Bytes32> used = catalogue
                .leases()
                .at(nowMillis)
                .or(catalogue.running()::contains)
                .or(id -> catalogue.isInUse(id) && !suspended.contains(id))
                .or(catalogue.patches()::isNeeded);
        return copies.stream()
                .filter(file -> !used.test(file.capsuleId()))
                .sorted(Comparator.comparing((StoredContent file) ->
                                suspended.contains(file.capsuleId()) ? Rank.SUSPENDED : rank(file.capsuleId()))
                        .thenComparingLong(file -> catalogue.cache().lastUse(file.capsuleId()))
                        .thenComparingLong(StoredContent::writtenAtMillis))
                .toList();
    }

    private Rank rank(Bytes32 id) {
        if (ownership.isOrphan(id)) {
            return Rank.ORPHAN;
        }
        if (!catalogue.holds(id)) {
            return Rank.UNFINISHED;
        }
        if (catalogue.baseOwner(id) == BaseOwner.NOBODY
                && catalogue.patchTarget(id).isPresent()) {
            return Rank.PATCH;
        }
        if (catalogue.baseOwner(id) == BaseOwner.OPERATOR) {
            return Rank.FETCHED_BY_OPERATOR;
        }
        return ownership.isOnlyCached(id) ? Rank.CACHED : Rank.SPARE;
    }

    private void evict(Bytes32 id, Effects<StateEffect> out) {
        delete(id, "capsule-evicted", out);
        transfers.evicted(id);
        if (transfers.fetchesUnlisted()) {
            // A withdrawal is signed: at this moment it would tell the holder of the unlisted capsule who fetches.
            catalogue.reviews().postpone(id, cycles.current() + 2 + random.nextInt(MAX_WITHDRAWAL_DELAY_CYCLES - 1));
        }
    }

    /** Content without a manifest may be this node's own, whose records were lost. */
    private boolean mayGo(Bytes32 id, boolean anyCopy) {
        StoredManifest known = catalogue.manifest(id);
        return known != null
                && !known.manifest().description().publisher().equals(self)
                && !marks.isPinned(id)
                && !catalogue.claims().isNeeded(id)
                && (anyCopy || catalogue.baseOwner(id) != BaseOwner.OPERATOR);
    }

    void delete(Bytes32 id, String event, Effects<StateEffect> out) {
        Optional<Manifest> manifest =
                Optional.ofNullable(catalogue.manifest(id)).map(StoredManifest::manifest);
        manifest.filter(it -> catalogue.patchTarget(id).isEmpty()).ifPresent(it -> deletePatches(it, event, out));
        boolean hidden = catalogue.isHidden(id);
        List<Write> writes = new ArrayList<>();
        // A fetch that begins anew keeps its marks.
        if (!catalogue.isInUse(id)) {
            writes.addAll(catalogue.unmark(id));
        } else if (marks.baseOwner(id) == BaseOwner.CACHE) {
            writes.add(catalogue.cache().stored(id, 0));
        }
        catalogue.loseHold(id, writes);
        manifest.map(catalogue::noGenerations).ifPresent(writes::addAll);
        transfers.latest(id).ifPresent(transferId -> lastFetchOfDeleted.put(id, transferId));
        out.add(new Persist(writes));
        out.add(new StateEffect.DeleteContent(id));
        manifest.filter(_ -> catalogue.patchTarget(id).isEmpty())
                .ifPresent(it -> out.add(new StateEffect.Notify(event, RecordIntake.about(it)).hiddenIf(hidden)));
    }

    /** Patches go with their target. An unlisted target takes no listed patch along, because the withdrawal would reveal it. */
    private void deletePatches(Manifest target, String event, Effects<StateEffect> out) {
        catalogue
                .patches()
                .leadingTo(target)
                .map(Manifest::capsuleId)
                .filter(id -> catalogue.holds(id) || marks.baseOwner(id) == BaseOwner.NOBODY)
                .filter(id -> marks.isUnlisted(id) || !marks.isUnlisted(target.capsuleId()))
                .filter(id -> !catalogue.isInUse(id)
                        && !catalogue.patches().isNeeded(id)
                        && !marks.isPinned(id)
                        && !catalogue.claims().isFollowed(id))
                .forEach(id -> delete(id, event, out));
    }
}
