package org.nonos.mesh.apps.releases.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Schedule;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.report.ReportDates;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.report.SealedReport;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;
import org.nonos.mesh.zone.ZoneLink;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Sends the reports of this node's follows. It repeats no report by itself: each follow keeps submitting its own, and this class decides
 * when one is worth sending. A follow that has died therefore falls silent.
 */
public final class ReportSender {
    private static final int MAX_FOLLOWS = 512;
    private static final int HEARTBEATS_PER_ROUND = 12;

    // Each heartbeat costs a circuit, at this node and at every relay, so the pauses grow while a follow has nothing to
    // say.
    private static final Backoff HEARTBEATS = new Backoff(5 * Intervals.MINUTE, Intervals.HOUR);
    private static final Backoff METERED_HEARTBEATS = new Backoff(Intervals.HOUR, 4 * Intervals.HOUR);

    private static final long FIRST_RETRY_MILLIS = 2 * Intervals.SECOND;
    private static final long LINGER_MILLIS = 30 * Intervals.SECOND;
    private static final long FAREWELL_MILLIS = Intervals.DAY;
    private static final FollowerReport FAREWELL = new FollowerReport(
            "", "", FollowerReport.State.UPDATING, Optional.empty(), Optional.empty(), "", ZoneVersion.FIRST, "");

    /**
     * The node remembers where each follow has reported, so that it can sign the follow off after a restart too.
     *
     * @param leftAtMillis is 0 until the follow has ended
     * @param installation is the copy of the data folder that has reported, or 0 if that is unknown
     */
    private record Row(String follow, ReportedLabel target, long leftAtMillis, long installation) {
        static final RowFormat<Row> FORMAT = new RowFormat<>(
                (it, out) -> out.text(it.follow())
                        .text(it.target().link().secretText())
                        .text(it.target().label().text())
                        .u63(it.leftAtMillis())
                        .u32(it.installation()),
                in -> new Row(
                        in.text(RowFormat.MAX_LENGTH),
                        new ReportedLabel(
                                RowFormat.stored(ZoneLink.parse(in.text(RowFormat.MAX_LENGTH))),
                                new Label(in.text(RowFormat.MAX_LENGTH))),
                        in.u63(),
                        in.u32()));

        /** Each copy of a data folder has slots of its own. */
        String slotName() {
            return installation == 0 ? follow : follow + "@" + installation;
        }

        Bytes32 key() {
            return Hashes.domain(
                    "report-follow",
                    target.zone().toArray(),
                    (target.label().text() + " " + slotName()).getBytes(UTF_8));
        }
    }

    /**
     * @param listed whether the follow announces its copies, so that its reports need not wait for a full path
     * @param live whether readers must notice soon that the follow has died, however long it has been quiet
     */
    public record Manner(boolean listed, boolean live) {
        public static final Manner USUAL = new Manner(false, false);
    }

    private final ZoneContext context;
    private final ReportDates dates;
    private final ZoneNetwork network;
    private final Function<Bytes32, Optional<ZoneHead>> heads;
    private final Backoff heartbeatPauses;
    private final long installation;
    private final RowTable<Row> rows;
    private final Schedule farewells;
    private final Map<Bytes32, Channel> channels = new ConcurrentHashMap<>();

    /** @param heads returns the known head of a zone, which names its mirrors */
    public ReportSender(
            ZoneContext context,
            ZoneNetwork network,
            RowTable.Source tables,
            Function<Bytes32, Optional<ZoneHead>> heads,
            boolean metered,
            long installation) {
        this.context = context;
        this.dates = new ReportDates(context);
        this.network = network;
        this.heads = heads;
        this.heartbeatPauses = metered ? METERED_HEARTBEATS : HEARTBEATS;
        this.rows = tables.openConcealed("reporting", Row.FORMAT);
        this.farewells = new Schedule(context);
        context.repairs().subscribe(() -> channels.values().forEach(channel -> channel.repaired = true));
        this.installation = installation != 0
                ? installation
                : rows.values().mapToLong(Row::installation).max().orElse(0);
        for (Row row : rows.values().toList()) {
            // The original of a copied folder may still run, so the copy must not sign its follows off.
            if (row.installation() == 0 || row.installation() == this.installation) {
                index(row);
            } else {
                forgetIfPossible(row);
            }
        }
    }

    private void forgetIfPossible(Row row) {
        try {
            rows.remove(row.key());
        } catch (ZoneFailure _) {
            // The disk is full, and the next start tries again.
        }
    }

    /** Returns the slot in which readers find this follow's reports. */
    public Bytes32 slotOf(String follow, ReportedLabel target) {
        return target.key().slot(context.signer(), new Row(follow, target, 0, installation).slotName());
    }

    /**
     * Sends the report if it has changed or a heartbeat is due. This call blocks.
     *
     * @param follow tells this node's follows apart, and stays the same across restarts
     * @param nextInMillis is present in the last report of a run, and says how soon the follow counts as silent
     * @return why no other node has the report, or nothing if one has
     */
    public Optional<String> submit(
            String follow, ReportedLabel target, Manner manner, FollowerReport report, OptionalLong nextInMillis) {
        Channel channel = channelOf(new Row(follow, target, 0, installation));
        channel.listed = manner.listed();
        return channel.submit(report, nextInMillis, manner.live());
    }

    private synchronized Channel channelOf(Row row) {
        Channel known = channels.get(row.key());
        if (known != null && known.row.leftAtMillis() == 0 && known.row.target().isSame(row.target())) {
            return known;
        }
        // The follow may have reported on another label before, or in the slot of an unknown copy.
        retire(row.follow()::equals);
        if (known == null && channels.size() >= MAX_FOLLOWS) {
            // The evicted follow can still report, but can no longer be signed off.
            drop(Collections.min(channels.values(), Comparator.comparingLong(it -> it.sealedAtMillis)).row);
        }
        rows.put(row.key(), row);
        return index(row);
    }

    /** Signs these follows off in the background, so that readers no longer list them. */
    public synchronized void retire(Predicate<String> follows) {
        for (Channel channel : channels.values()) {
            Row row = channel.row;
            if (row.leftAtMillis() == 0 && follows.test(row.follow())) {
                Row left = new Row(row.follow(), row.target(), context.nowMillis(), row.installation());
                rows.put(left.key(), left);
                index(left);
            }
        }
    }

    private Channel index(Row row) {
        Channel channel = channels.computeIfAbsent(row.key(), _ -> new Channel(row));
        channel.row = row;
        if (row.leftAtMillis() != 0) {
            farewells.retryIn(row.key(), 0);
        }
        return channel;
    }

    /** Forgets a follow, unless it has begun again meanwhile. */
    private synchronized void drop(Row row) {
        Channel channel = channels.get(row.key());
        if (channel != null && channel.row.equals(row)) {
            rows.remove(row.key());
            channels.remove(row.key());
        }
    }

    public void tick() {
        farewells.runDue(key -> {
            Channel channel = channels.get(key);
            return channel == null || channel.signOff()
                    ? Schedule.NEVER
                    : farewells.delayAfter(key, false, Intervals.HOUR);
        });
    }

    /** Sends the reports of one follow, one at a time. */
    private final class Channel {
        volatile Row row;
        volatile boolean listed;
        volatile long sealedAtMillis;
        /** An outage has ended since the last attempt. */
        volatile boolean repaired;

        private Optional<FollowerReport> sent = Optional.empty();
        private Optional<String> problem = Optional.empty();
        private List<NodeId> stores = List.of();
        private long dueMillis;
        private long retryMillis;
        private long heartbeatMillis;
        private int heartbeats;

        Channel(Row row) {
            this.row = row;
        }

        synchronized Optional<String> submit(FollowerReport report, OptionalLong nextInMillis, boolean live) {
            boolean news = nextInMillis.isPresent() || !sent.equals(Optional.of(report));
            if (repaired) {
                repaired = false;
                if (problem.isPresent()) {
                    dueMillis = Long.MIN_VALUE;
                    retryMillis = 0;
                }
            }
            if (!news && context.steadyMillis() < dueMillis) {
                return problem;
            }
            boolean quiet = !news && !live && problem.isEmpty() && holdsNobodyUp(report);
            heartbeatMillis = heartbeatPauses.after(quiet ? heartbeatMillis : 0);
            SealedReport sealed = seal(report, context.nowMillis() + nextInMillis.orElse(3 * heartbeatMillis));
            if (news || !sendHeartbeat(sealed)) {
                sendToStores(sealed, isRoutine(report));
            }
            // During an update the next report follows soon, and after one a publisher may ask for a fresh report. At
            // other times an idle circuit would cost more than a new one.
            if (!news || nextInMillis.isPresent()) {
                network.release(isolation());
            } else if (report.state() != FollowerReport.State.UPDATING
                    && report.details().claim() == 0) {
                long atMillis = sealedAtMillis;
                context.executor()
                        .afterMillis(
                                LINGER_MILLIS,
                                () -> context.executor().execute(() -> releaseUnlessUsedAfter(atMillis)));
            }
            sent = Optional.of(report).filter(_ -> nextInMillis.isEmpty());
            retryMillis = problem.isEmpty() ? 0 : Math.clamp(2 * retryMillis, FIRST_RETRY_MILLIS, heartbeatMillis);
            dueMillis = context.steadyMillis() + context.jitter(problem.isEmpty() ? heartbeatMillis : retryMillis);
            return problem;
        }

        private synchronized void releaseUnlessUsedAfter(long atMillis) {
            if (sealedAtMillis == atMillis) {
                network.release(isolation());
            }
        }

        /** Returns false if another attempt is needed. */
        synchronized boolean signOff() {
            Row left = row;
            if (left.leftAtMillis() == 0) {
                return true;
            }
            sent = Optional.empty();
            sendToStores(seal(FAREWELL, 0), false);
            network.release(isolation());
            boolean over = problem.isEmpty() || context.confirmedMillis() - left.leftAtMillis() > FAREWELL_MILLIS;
            if (over) {
                drop(left);
            }
            return over;
        }

        private SealedReport seal(FollowerReport report, long untilMillis) {
            // After the clock was set back, stores would refuse dates that continue from the last report.
            long atMillis =
                    Math.max(context.nowMillis(), dates.isPostdated(sealedAtMillis + 1) ? 0 : sealedAtMillis + 1);
            sealedAtMillis = atMillis;
            return row.target()
                    .key()
                    .seal(
                            report.with(report.details().at(row.installation())),
                            context.signer(),
                            row.slotName(),
                            atMillis,
                            untilMillis,
                            context.random());
        }

        /** Readers take the newest report that any store has, so a heartbeat goes to only one, in turn. */
        private boolean sendHeartbeat(SealedReport report) {
            heartbeats++;
            return !stores.isEmpty()
                    && heartbeats % HEARTBEATS_PER_ROUND != 0
                    && put(stores.get(heartbeats % stores.size()), report).orElse(null) instanceof ZoneReply.Done;
        }

        /** @param routine whether one store is enough on a slow line, where each store costs seconds of the release's download */
        private void sendToStores(SealedReport report, boolean routine) {
            ZoneId zone = row.target().zone();
            List<NodeId> mirrors =
                    heads.apply(zone.hash()).map(ZoneHead::mirrors).orElse(List.of());
            List<NodeId> all = Stream.concat(mirrors.stream(), network.ring().directories(zone).stream())
                    .toList();
            List<NodeId> known = stores.stream().filter(all::contains).toList();
            ReportRound round = new ReportRound(context, node -> put(node, report));
            Map<NodeId, Optional<ZoneReply>> replies = network.isOwnLineSlow()
                    ? round.runInTurn(
                            Stream.concat(known.stream(), all.stream())
                                    .sorted(Comparator.comparing(context.self()::equals))
                                    .toList(),
                            () -> routine && !round.confirmed().isEmpty())
                    : round.run(
                            network.ring(),
                            zone,
                            mirrors,
                            _ -> !round.confirmed().isEmpty());
            // The stores that were left out get the report with the heartbeats.
            stores = Stream.concat(round.confirmed().stream(), known.stream().filter(it -> !replies.containsKey(it)))
                    .toList();
            problem = round.confirmed().isEmpty()
                    ? Optional.of(explain(
                            replies.values().stream().flatMap(Optional::stream).toList()))
                    : Optional.empty();
        }

        private Optional<ZoneReply> put(NodeId node, SealedReport report) {
            return network.ask(new Destination.Directory(node), isolation(), new ZoneRequest.PutReport(report));
        }

        /** A report names this node, so it shares neither circuits nor vanguards with any lookup. */
        private Isolation isolation() {
            return Isolation.ofFollow("report", row.target().zone().hash(), listed)
                    .withVanguards();
        }
    }

    /** Other servers and the publisher must hear of a claim, a refusal or a failure even if they reach only some stores. */
    private static boolean isRoutine(FollowerReport report) {
        return report.state() != FollowerReport.State.FAILED
                && report.details().claim() == 0
                && report.details().refused() == 0;
    }

    /** Other servers wait for one that is busy or has refused a release, until that server falls silent. */
    private static boolean holdsNobodyUp(FollowerReport report) {
        return report.state() == FollowerReport.State.CURRENT && isRoutine(report);
    }

    private static String explain(List<ZoneReply> replies) {
        if (replies.contains(ZoneReply.Refusal.FULL)) {
            return "The zone's directories and mirrors have no room for the report; the publisher can make some with mesh rollout forget.";
        }
        if (replies.contains(ZoneReply.Refusal.INVALID) || replies.contains(ZoneReply.Refusal.OUTDATED)) {
            return "The report was refused because of its date; check this machine's clock.";
        }
        return "No other node has taken the report. That is normal right after a start. If it lasts, check the connection with mesh doctor.";
    }
}
