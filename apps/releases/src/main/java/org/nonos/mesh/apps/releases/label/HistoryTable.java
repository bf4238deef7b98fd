package org.nonos.mesh.apps.releases.label;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.follow.LabelName;

/** Stores the histories of all labels, and issues the tickets that order their changes. It is thread-safe. */
public final class HistoryTable {
    /** The capsule store protects the capsules of this many labels. */
    private static final int MAX_LABELS = 8_192;

    private final ZoneContext context;
    private final RowTable<LabelHistory> rows;
    private final Set<LabelName> names = new HashSet<>();

    /** Counts the labels that keep each capsule. */
    private final Map<Bytes32, Integer> keptBy = new HashMap<>();

    private final Map<PatchName, Integer> patchesKeptBy = new HashMap<>();
    private long lastTicket;

    public HistoryTable(ZoneContext context, RowTable.Source tables) {
        this.context = context;
        this.rows = tables.openConcealed("releases", LabelHistory.FORMAT);
        rows.values().forEach(this::index);
    }

    /** A ticket is the time of day in milliseconds, raised where needed so that it exceeds every earlier ticket. */
    public synchronized long nextTicket() {
        lastTicket = Math.max(lastTicket + 1, context.nowMillis());
        return lastTicket;
    }

    public synchronized Set<LabelName> names() {
        return Set.copyOf(names);
    }

    public LabelHistory of(LabelName name) {
        return rows.get(key(name)).orElseGet(() -> LabelHistory.empty(name));
    }

    /** Stores the history durably, and returns it. */
    public synchronized LabelHistory put(LabelHistory next) {
        LabelHistory before = of(next.name());
        if (!next.equals(before)) {
            makeRoomFor(next.name());
            rows.put(key(next.name()), next);
            unindex(before);
            index(next);
        }
        return next;
    }

    /** Records that the label names no capsule any more. */
    public LabelHistory end(LabelHistory history, long ticket) {
        return history.active() ? put(history.ended(ticket)) : history;
    }

    /** A full table forgets the label that ended first. */
    public synchronized void makeRoomFor(LabelName name) {
        if (names.size() < MAX_LABELS || names.contains(name)) {
            return;
        }
        LabelHistory oldest = rows.values()
                .filter(it -> it.kept().isEmpty())
                .min(Comparator.comparingLong(LabelHistory::ticket))
                .orElseThrow(() -> new ZoneFailure(
                        ZoneFailure.Reason.LIMIT_REACHED,
                        "This node keeps releases for at most " + MAX_LABELS
                                + " labels. Remove one with mesh zone unset."));
        rows.remove(key(oldest.name()));
        unindex(oldest);
    }

    synchronized int labelsKeeping(Bytes32 capsule) {
        return keptBy.getOrDefault(capsule, 0);
    }

    synchronized boolean keeps(PatchName patch) {
        return patchesKeptBy.containsKey(patch);
    }

    private void index(LabelHistory history) {
        names.add(history.name());
        history.keptPatches().forEach(it -> patchesKeptBy.merge(it, 1, Integer::sum));
        history.kept().forEach(id -> keptBy.merge(id, 1, Integer::sum));
        lastTicket = history.copies().uploads().stream()
                .mapToLong(ReleaseCopies.Upload::ticket)
                .reduce(Math.max(lastTicket, history.ticket()), Math::max);
    }

    private void unindex(LabelHistory history) {
        names.remove(history.name());
        history.keptPatches()
                .forEach(it -> patchesKeptBy.computeIfPresent(it, (_, count) -> count == 1 ? null : count - 1));
        history.kept().forEach(id -> keptBy.computeIfPresent(id, (_, count) -> count == 1 ? null : count - 1));
    }

    private static Bytes32 key(LabelName name) {
        return Hashes.sha256(name.text().getBytes(UTF_8));
    }
}
