package org.nonos.mesh.apps.releases.report;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneConnection;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.report.ReportDates;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.report.ReportKey;
import org.nonos.mesh.rollout.report.ReportRemoval;
import org.nonos.mesh.rollout.report.ReportTopic;
import org.nonos.mesh.rollout.report.SealedReport;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;

/** Collects the reports about a label when its user asks, and sends nothing in between. Its calls block. */
public final class ReportReader {
    private static final int MAX_TOPICS = 16;
    private static final int MAX_FORGOTTEN = 8_192;
    private static final long MIN_FRUITLESS_MILLIS = 500;
    private static final long MAX_WAIT_MILLIS = 2_000;

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final ReportDates dates;
    private final ServerRoster roster;
    private final AcceptedNodes accepted;
    private final Map<ReportTopic, KnownReports> known = new BoundedMap<>(MAX_TOPICS);

    /** The one row of this table has the time of the last report of each forgotten slot. */
    private final RowTable<Map<Bytes32, Long>> forgotten;

    public ReportReader(ZoneContext context, ZoneNetwork network, RowTable.Source tables) {
        this.context = context;
        this.network = network;
        this.dates = new ReportDates(context);
        this.roster = new ServerRoster(tables, dates);
        this.accepted = new AcceptedNodes(tables);
        this.forgotten = tables.open(
                "forgotten-servers",
                new RowFormat<Map<Bytes32, Long>>(
                        (row, out) -> Fields.writeList(
                                out,
                                row.entrySet(),
                                it -> out.bytes32(it.getKey()).u63(it.getValue())),
                        in -> Fields.readList(in, MAX_FORGOTTEN, () -> Map.entry(in.bytes32(), in.u63())).stream()
                                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))));
    }

    /** Returns the circuits of whoever asks about a zone's rollouts. */
    public static Isolation isolationOf(ZoneId zone) {
        return Isolation.of("rollout-status", zone.hash()).withVanguards();
    }

    public AcceptedNodes accepted() {
        return accepted;
    }

    public RolloutSummary read(
            ReportedLabel target, List<NodeId> mirrors, RolloutSummary.Wanted wanted, boolean isPrivate) {
        KnownReports reports = knownOf(target.key());
        RolloutSummary.Coverage coverage = collect(target, mirrors, reports, isolationOf(target.zone()));
        List<NodeId> nodes = accepted.of(target);
        long now = context.nowMillis();
        List<RolloutSummary.Server> all = listed(target.key().topic(), reports).stream()
                .map(it -> RolloutSummary.Server.of(it, wanted, now))
                .toList();
        Map<Boolean, List<RolloutSummary.Server>> servers = all.stream()
                .collect(Collectors.partitioningBy(
                        accepted.counting(target, isPrivate, wanted.capsule(), all, !coverage.partial())));
        return RolloutSummary.of(
                wanted.capsule(),
                servers.getOrDefault(true, List.of()),
                coverage,
                nodes,
                servers.getOrDefault(false, List.of()));
    }

    /** Waits for up to two seconds until a store has a report that {@link #read} has not seen. */
    public void awaitNews(ReportedLabel target) {
        KnownReports reports = knownOf(target.key());
        long pauseEndMillis = context.steadyMillis() + MIN_FRUITLESS_MILLIS;
        Mailbox<Boolean> answers = context.executor().newMailbox();
        reports.nextWait(context.self())
                .ifPresent(it -> context.executor().execute(() -> {
                    if (network.ask(new Destination.Directory(it.store()), isolationOf(target.zone()), it.request())
                                    .orElse(null)
                            instanceof ZoneReply.Done) {
                        answers.put(true);
                    }
                }));
        // A store may be silent, and the reader then looks by herself.
        if (answers.take(MAX_WAIT_MILLIS).isPresent() && !reports.takeChanged()) {
            // The last announcement has brought nothing, so this store must not keep the reader busy.
            context.executor().newMailbox().take(Math.max(0, pauseEndMillis - context.steadyMillis()));
        }
    }

    /** Returns the reports of the followers that have not signed off, or nothing if some may be missing. It stores nothing. */
    public Optional<List<ReportKey.Opened>> readAll(ReportedLabel target, List<NodeId> mirrors, Isolation circuits) {
        KnownReports reports = knownOf(target.key());
        RolloutSummary.Coverage coverage = collect(target, mirrors, reports, circuits);
        return Optional.of(reports.all().stream()
                        .filter(it -> !it.header().hasLeft())
                        .toList())
                .filter(_ -> !coverage.partial() && !coverage.overflow());
    }

    private RolloutSummary.Coverage collect(
            ReportedLabel target, List<NodeId> mirrors, KnownReports reports, Isolation circuits) {
        return reports.finish(new ReportRound(context, node -> readFrom(node, circuits, reports))
                .run(network.ring(), target.zone(), mirrors, reports::wereUnreachable));
    }

    private synchronized List<ReportKey.Opened> listed(ReportTopic topic, KnownReports reports) {
        Map<Bytes32, Long> hidden = forgotten.get(Bytes32.ZERO).orElse(Map.of());
        return roster.complete(
                topic,
                reports.all(),
                it -> !it.hasLeft()
                        && (!hidden.containsKey(it.slot())
                                || dates.isNewer(it.atMillis(), hidden.getOrDefault(it.slot(), 0L))));
    }

    /** A full table is read afresh, because the stores may have deleted many of its reports since. */
    private synchronized KnownReports knownOf(ReportKey key) {
        return known.compute(key.topic(), (_, old) -> old == null || old.isFull() ? new KnownReports(key, dates) : old);
    }

    private Optional<ZoneReply> readFrom(NodeId store, Isolation circuits, KnownReports reports) {
        try (ZoneConnection connection = network.open(new Destination.Directory(store), circuits)) {
            return Optional.of(reports.readFrom(store, connection));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Leaves these servers out on this node until they report again. Beyond the limit, the oldest entries are dropped. */
    public synchronized void forget(List<RolloutSummary.Server> servers) {
        Map<Bytes32, Long> all = new HashMap<>(forgotten.get(Bytes32.ZERO).orElse(Map.of()));
        servers.forEach(it -> all.put(it.header().slot(), it.header().atMillis()));
        forgotten.put(
                Bytes32.ZERO,
                all.entrySet().stream()
                        .sorted(Map.Entry.<Bytes32, Long>comparingByValue().reversed())
                        .limit(MAX_FORGOTTEN)
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** Has the stores free the room of these servers. A store that misses the order keeps their reports until they are obsolete. */
    public void removeAtStores(List<RolloutSummary.Server> servers, ZoneHead head, WorkingKey key) {
        int batch = ZoneRequest.RemoveReports.MAX_SLOTS;
        for (int from = 0; from < servers.size(); from += batch) {
            List<SealedReport.Header> headers = servers.stream()
                    .skip(from)
                    .limit(batch)
                    .map(RolloutSummary.Server::header)
                    .toList();
            ZoneRequest request = new ZoneRequest.RemoveReports(
                    head,
                    ReportRemoval.sign(
                            key,
                            headers.getFirst().topic(),
                            headers.stream().map(SealedReport.Header::slot).toList(),
                            headers.stream()
                                    .mapToLong(SealedReport.Header::atMillis)
                                    .max()
                                    .orElseThrow(),
                            context.random()));
            new ReportRound(
                            context,
                            node -> network.ask(new Destination.Directory(node), isolationOf(head.zone()), request))
                    .run(network.ring(), head.zone(), head.mirrors(), _ -> true);
        }
    }
}
