package org.nonos.mesh.apps.releases.report;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneConnection;
import org.nonos.mesh.apps.sharing.zone.report.ReportDates;
import org.nonos.mesh.apps.sharing.zone.report.ReportStore;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.report.ReportKey;
import org.nonos.mesh.rollout.report.SealedReport;

/** Merges what the stores have shown about one label. A slot never goes back to an older report, whichever store replays one. */
final class KnownReports {
    /** Full stores may each have accepted other followers. */
    static final int MAX_REPORTS = 2 * ReportStore.MAX_PER_TOPIC;

    private static final int MAX_PAGES = MAX_REPORTS / ZoneReply.Reports.PAGE_SIZE;
    private static final int MAX_STORES = 64;

    /** Records how far one store has been read. */
    private static final class Progress {
        final Set<Bytes32> slots = new HashSet<>();
        long cursor;
        boolean overflow;
        boolean unfinished;
        boolean unreachable;
    }

    private final ReportKey key;
    private final ReportDates dates;
    private final Map<Bytes32, ReportKey.Opened> newest = new HashMap<>();
    private final Map<NodeId, Progress> stores = new BoundedMap<>(MAX_STORES);
    private boolean full;

    /** This is false from a store's announcement of news until a new report has been merged. */
    private boolean changed = true;

    /** Names the store at which a reader waits, and what she asks there. */
    record Wait(NodeId store, ZoneRequest.AwaitReports request) {}

    KnownReports(ReportKey key, ReportDates dates) {
        this.key = key;
        this.dates = dates;
    }

    /** Reads what is new at one store, and returns its last reply. */
    ZoneReply readFrom(NodeId store, ZoneConnection connection) throws IOException {
        for (int pages = 0; pages < MAX_PAGES; pages++) {
            ZoneReply reply = connection.ask(new ZoneRequest.GetReports(key.topic(), cursorOf(store)));
            if (!(reply instanceof ZoneReply.Reports page) || !merge(store, page)) {
                return reply;
            }
        }
        throw new IOException("the store sends more reports than it may hold");
    }

    private synchronized long cursorOf(NodeId store) {
        return progressOf(store).cursor;
    }

    private Progress progressOf(NodeId store) {
        return stores.computeIfAbsent(store, _ -> new Progress());
    }

    /** Returns whether another page may follow. */
    private synchronized boolean merge(NodeId store, ZoneReply.Reports page) {
        Progress progress = progressOf(store);
        for (SealedReport report : page.reports()) {
            Bytes32 slot = report.header().slot();
            ReportKey.Opened known = newest.get(slot);
            if (known == null
                    || dates.isNewer(report.header().atMillis(), known.header().atMillis())) {
                key.open(report).ifPresent(this::add);
            }
            if (newest.containsKey(slot)) {
                progress.slots.add(slot);
            }
        }
        progress.cursor = page.cursor();
        progress.overflow = page.overflow();
        progress.unfinished = page.reports().size() == ZoneReply.Reports.PAGE_SIZE;
        return progress.unfinished;
    }

    private void add(ReportKey.Opened report) {
        if (newest.size() < MAX_REPORTS || newest.containsKey(report.header().slot())) {
            newest.put(report.header().slot(), report);
            changed = true;
        } else {
            full = true;
        }
    }

    /** Chooses the store that has shown the most followers, and among equals this node itself. */
    synchronized Optional<Wait> nextWait(NodeId self) {
        return stores.entrySet().stream()
                .filter(it -> !it.getValue().unreachable)
                .max(Comparator.comparingInt(
                        it -> 2 * it.getValue().slots.size() + (it.getKey().equals(self) ? 1 : 0)))
                .map(it -> new Wait(it.getKey(), new ZoneRequest.AwaitReports(key.topic(), it.getValue().cursor)));
    }

    /** Returns whether a report has arrived since the last call. */
    synchronized boolean takeChanged() {
        boolean was = changed;
        changed = false;
        return was;
    }

    /** Leaves out wrongly dated reports, because their servers would never fall silent. */
    synchronized List<ReportKey.Opened> all() {
        return newest.values().stream()
                .filter(it -> !dates.isWrong(it.header().atMillis()))
                .toList();
    }

    /** Returns whether a report was dropped here for lack of room. */
    synchronized boolean isFull() {
        return full;
    }

    /** Returns whether none of these stores answered in the last round. */
    synchronized boolean wereUnreachable(Set<NodeId> nodes) {
        return nodes.stream().allMatch(it -> progressOf(it).unreachable);
    }

    /** Ends a round. A store that was full or has broken off leaves a gap, unless one without such a fault has shown more followers. */
    synchronized RolloutSummary.Coverage finish(Map<NodeId, Optional<ZoneReply>> replies) {
        replies.forEach(
                (node, reply) -> progressOf(node).unreachable = !(reply.orElse(null) instanceof ZoneReply.Reports));
        List<Progress> asked = replies.keySet().stream().map(this::progressOf).toList();
        List<Progress> answered = asked.stream().filter(it -> !it.unreachable).toList();
        int best = answered.stream()
                .filter(it -> !it.overflow)
                .mapToInt(it -> it.slots.size())
                .max()
                .orElse(-1);
        return new RolloutSummary.Coverage(
                asked.size(),
                answered.size(),
                full || asked.stream().anyMatch(it -> it.overflow && it.slots.size() >= best),
                answered.isEmpty() || asked.stream().anyMatch(it -> it.unfinished && it.slots.size() >= best));
    }
}
