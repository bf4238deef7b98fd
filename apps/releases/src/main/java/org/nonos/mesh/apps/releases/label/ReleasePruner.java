package org.nonos.mesh.apps.releases.label;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;

/**
 * Deletes the copies that a label no longer keeps. A copy that something else needs stays in the label's list, and is deleted
 * by a later call. The caller holds the lock of the label's zone.
 */
public final class ReleasePruner {
    private static final long UPLOAD_LIFETIME_MILLIS = Intervals.DAY;

    /** Finds room for an upload, as far as its sender may evict other copies. */
    @FunctionalInterface
    public interface Room {
        /** Returns the reason if the quota or the disk lacks room for this many bytes. */
        Optional<String> shortage(long bytes);

        /** Returns whether the sender has only a publish token. */
        default boolean isLimited() {
            return false;
        }
    }

    private final ZoneContext context;
    private final HistoryTable table;
    private final ReleaseStore store;

    /** Holds a capsule once for each label that is moving to it. */
    private final List<Bytes32> spared = new ArrayList<>();

    public ReleasePruner(ZoneContext context, HistoryTable table, ReleaseStore store) {
        this.context = context;
        this.table = table;
        this.store = store;
    }

    /** Keeps the labels of other zones from pruning a capsule until the move has been recorded. */
    public <T> T sparing(Bytes32 capsule, Supplier<T> move) {
        synchronized (this) {
            spared.add(capsule);
        }
        try {
            return move.get();
        } finally {
            synchronized (this) {
                spared.remove(capsule);
            }
        }
    }

    /** Returns how many copies were deleted. */
    public int prune(LabelName name) {
        LabelHistory before = table.of(name);
        ReleaseCopies copies = withoutAbsent(
                before.copies().abandoning(it -> context.confirmedMillis() - it.atMillis() > UPLOAD_LIFETIME_MILLIS));
        LabelHistory history = table.put(before.with(copies));
        return delete(
                history,
                copies.beyond(copies.keptCount()).stream()
                        .filter(Predicate.not(history.kept()::contains))
                        .toList(),
                () -> false);
    }

    /** An earlier release that this node lacks, as after restoring a backup, must not displace a copy to which the label can go back. */
    private ReleaseCopies withoutAbsent(ReleaseCopies copies) {
        if (copies.beyond(copies.keptCount()).isEmpty()) {
            return copies;
        }
        return copies.without(copies.released().stream()
                .skip(1)
                .filter(id -> store.find(id).filter(ReleaseStore.Capsule::held).isEmpty())
                .collect(Collectors.toSet()));
    }

    /** Deletes the patches that no label keeps, including those of a move that was cancelled or crashed. It needs no zone's lock. */
    public void prunePatches() {
        store.patches().forEach(this::deleteUnlessKept);
    }

    private synchronized void deleteUnlessKept(PatchStore.Patch patch) {
        if (!table.keeps(patch.name()) && !spared.contains(patch.name().target())) {
            store.remove(patch.id());
        }
    }

    /** Deletes an upload that has turned out to repeat the current release. */
    public void discard(Bytes32 duplicate) {
        delete(duplicate, Set.of());
    }

    /**
     * Makes room for an upload by deleting patches, and then what its release would make obsolete. Nothing is deleted unless that makes
     * enough room, and the current release always stays. Returns the reason if the upload does not fit.
     */
    public Optional<String> makeRoom(
            LabelHistory history, Optional<Integer> retain, long ticket, long bytes, Room room) {
        Optional<String> shortage = room.shortage(bytes);
        if (shortage.isEmpty()) {
            return shortage;
        }
        ReleaseCopies planned =
                history.copies().retaining(room.isLimited() ? history.copies().retainForToken(retain) : retain);
        List<Bytes32> obsolete =
                planned.retain() == ReleaseCopies.RETAIN_ALL ? List.of() : obsolete(planned, ticket, room.isLimited());

        // A token may cost only its own label something.
        Predicate<PatchStore.Patch> deletable = it -> !room.isLimited()
                || history.revisionOf(it.name().target()).isPresent()
                || history.copies().upload(it.name().target()).isPresent();
        if (room.shortage(Math.max(0, bytes - patchBytes(deletable) - deletableBytes(obsolete, history.kept())))
                .isPresent()) {
            return shortage;
        }
        // If deleting every patch would not save a release, the releases go first and the patches may stay.
        BooleanSupplier patchesSuffice =
                () -> room.shortage(Math.max(0, bytes - patchBytes(deletable))).isEmpty();
        if (!patchesSuffice.getAsBoolean()) {
            delete(history, obsolete, patchesSuffice);
        }
        deletePatches(deletable, () -> room.shortage(bytes).isEmpty());
        return room.shortage(bytes);
    }

    private long patchBytes(Predicate<PatchStore.Patch> deletable) {
        return store.patches().stream()
                .filter(deletable)
                .mapToLong(PatchStore.Patch::bytes)
                .sum();
    }

    private void deletePatches(Predicate<PatchStore.Patch> deletable, BooleanSupplier enough) {
        Iterator<PatchStore.Patch> largestFirst = store.patches().stream()
                .filter(deletable)
                .sorted(Comparator.comparingLong(PatchStore.Patch::bytes).reversed())
                .iterator();
        while (largestFirst.hasNext() && !enough.getAsBoolean()) {
            store.remove(largestFirst.next().id());
        }
    }

    /** A token could announce an upload that never comes, so it costs neither the previous release nor the last complete one. */
    private static List<Bytes32> obsolete(ReleaseCopies copies, long ticket, boolean limited) {
        int staying = Math.min(copies.released().size(), Math.max(limited ? 2 : 1, copies.retain() - 1));
        return copies.abandoning(it -> it.ticket() < ticket).beyond(staying).stream()
                .filter(it -> !limited || !it.equals(copies.lastComplete()))
                .sorted(Comparator.comparing(copies.lastComplete()::equals))
                .toList();
    }

    private long deletableBytes(List<Bytes32> capsules, Set<Bytes32> own) {
        return capsules.stream()
                .filter(id -> !isKeptElsewhere(id, own))
                .flatMap(id -> store.find(id).stream())
                .filter(it -> it.held() && !it.claimed())
                .mapToLong(ReleaseStore.Capsule::bytes)
                .sum();
    }

    private enum Deletion {
        DONE,
        ALREADY_GONE,
        REFUSED
    }

    private int delete(LabelHistory history, List<Bytes32> capsules, BooleanSupplier enough) {
        Set<Bytes32> own = history.kept();
        Set<Bytes32> gone = new HashSet<>();
        int deleted = 0;
        for (Bytes32 id : capsules) {
            Deletion deletion = delete(id, own);
            if (deletion != Deletion.REFUSED) {
                gone.add(id);
            }
            if (deletion == Deletion.DONE) {
                deleted++;
                if (enough.getAsBoolean()) {
                    break;
                }
            }
        }
        table.put(history.with(history.copies().without(gone)));
        return deleted;
    }

    private synchronized Deletion delete(Bytes32 id, Set<Bytes32> own) {
        if (isKeptElsewhere(id, own)) {
            return Deletion.REFUSED;
        }
        return store.find(id)
                .filter(ReleaseStore.Capsule::held)
                .map(it -> !it.claimed() && store.remove(id) ? Deletion.DONE : Deletion.REFUSED)
                .orElse(Deletion.ALREADY_GONE);
    }

    private synchronized boolean isKeptElsewhere(Bytes32 id, Set<Bytes32> own) {
        return spared.contains(id) || table.labelsKeeping(id) > (own.contains(id) ? 1 : 0);
    }
}
