package org.nonos.mesh.apps.sharing.zone.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.report.ReportRemoval;
import org.nonos.mesh.rollout.report.ReportTopic;
import org.nonos.mesh.rollout.report.SealedReport;
import org.nonos.mesh.zone.ZoneId;

/**
 * Keeps the newest sealed report of each follower for other nodes. A full store refuses new followers and says so to readers. It never
 * evicts a follower, because a missing failure would look like a success.
 */
public final class ReportStore {
    public static final int MAX_PER_TOPIC = 1_024;
    private static final int WRITES_PER_SECOND = 100;
    private static final long MAX_AGE_MILLIS = Intervals.DAY;

    /** Says which room a zone's reports may use. Anybody can make zones, so those that the operator has invited have their own. */
    public enum Room {
        COMMON,
        RESERVED
    }

    /** These limits count reports, of about 1 KB each. */
    public record Limits(int perTopic, int perZone, int perRoom) {
        public static final Limits DEFAULT = new Limits(MAX_PER_TOPIC, 4_096, 8_192);
    }

    private record Row(SealedReport report, Room room) {
        static final RowFormat<Row> FORMAT = new RowFormat<>(
                (it, out) -> {
                    it.report().write(out);
                    out.u8(it.room() == Room.RESERVED ? 1 : 0);
                },
                in -> new Row(SealedReport.read(in), in.flag() ? Room.RESERVED : Room.COMMON));
    }

    private record Slot(SealedReport.Header header, Room room, long cursor) {}

    private static final class Topic {
        final Map<Bytes32, Slot> slots = new HashMap<>();

        /** It begins at a random number, so that a reader's cursor from before a restart is either too low or too high. */
        long cursor;

        Topic(long cursor) {
            this.cursor = cursor;
        }
    }

    private final ZoneContext context;
    private final ReportDates dates;
    private final Limits limits;
    private final Function<Bytes32, Optional<Room>> roomOfZone;
    private final RowTable<Row> rows;
    private final RowTable<Long> overflowUntilMillis;
    private final Map<ReportTopic, Topic> topics = new HashMap<>();
    private final Map<ZoneId, Integer> usedByZone = new HashMap<>();
    private final Map<Room, Integer> usedByRoom = new EnumMap<>(Room.class);
    private final Map<Room, TokenBucket> writes = new EnumMap<>(Room.class);
    private long nextSweepMillis = Long.MIN_VALUE;

    /** @param roomOfZone returns nothing for the hash of a zone whose reports this node refuses */
    public ReportStore(
            ZoneContext context, RowTable.Source tables, Limits limits, Function<Bytes32, Optional<Room>> roomOfZone) {
        this.context = context;
        this.dates = new ReportDates(context);
        this.limits = limits;
        this.roomOfZone = roomOfZone;
        this.rows = tables.open("reports", Row.FORMAT);
        this.overflowUntilMillis =
                tables.open("report-overflows", new RowFormat<Long>((it, out) -> out.u63(it), ByteReader::u63));
        rows.values().forEach(it -> index(it.report().header(), it.room()));
    }

    public ZoneReply put(SealedReport report) {
        Optional<Room> room = roomOfZone.apply(report.header().topic().zone().hash());
        if (room.isEmpty()) {
            return ZoneReply.Refusal.NO_CONSENT;
        }
        long atMillis = report.header().atMillis();
        if (context.nowMillis() - atMillis > MAX_AGE_MILLIS || dates.isPostdated(atMillis) || !report.verifies()) {
            return ZoneReply.Refusal.INVALID;
        }
        return put(report, room.get());
    }

    private synchronized ZoneReply put(SealedReport report, Room room) {
        SealedReport.Header header = report.header();
        Slot old = slotsOf(header.topic()).get(header.slot());
        if (old != null && !dates.isNewer(header.atMillis(), old.header().atMillis())) {
            return ZoneReply.Refusal.OUTDATED;
        }
        long now = context.steadyMillis();
        if (!writes.computeIfAbsent(room, _ -> new TokenBucket(WRITES_PER_SECOND, 2.0 * MAX_PER_TOPIC, now))
                .take(now)) {
            context.count(ZoneEvent.BUSY);
            return ZoneReply.Refusal.BUSY;
        }
        if (old == null && !makeRoom(header.topic(), room)) {
            noteOverflow(header);
            return ZoneReply.Refusal.FULL;
        }
        Row row = new Row(report, old == null ? room : old.room());
        rows.put(keyOf(header), row);
        index(header, row.room());
        return new ZoneReply.Done();
    }

    private boolean makeRoom(ReportTopic topic, Room room) {
        if (isFull(topic, room)) {
            slotsOf(topic).values().stream()
                    .filter(it -> it.header().hasLeft())
                    .min(Comparator.comparingLong(it -> it.header().atMillis()))
                    .ifPresent(this::delete);
        }
        return !isFull(topic, room);
    }

    private boolean isFull(ReportTopic topic, Room room) {
        return slotsOf(topic).size() >= limits.perTopic()
                || usedByZone.getOrDefault(topic.zone(), 0) >= limits.perZone()
                || usedByRoom.getOrDefault(room, 0) >= limits.perRoom();
    }

    /** The mark lasts until the refused follower is due to report again. Only topics with reports get one, which bounds their number. */
    private void noteOverflow(SealedReport.Header refused) {
        Bytes32 key = refused.topic().hash();
        long untilMillis = Math.min(refused.untilMillis(), refused.atMillis() + SealedReport.RETENTION_MILLIS);
        if (topics.containsKey(refused.topic())
                && untilMillis > overflowUntilMillis.get(key).orElse(0L)) {
            overflowUntilMillis.put(key, untilMillis);
        }
    }

    public ZoneReply get(ZoneRequest.GetReports request) {
        return roomOfZone
                .apply(request.topic().zone().hash())
                .map(room -> page(request, room))
                .orElse(ZoneReply.Refusal.NO_CONSENT);
    }

    private synchronized ZoneReply page(ZoneRequest.GetReports request, Room room) {
        Topic topic = topics.get(request.topic());
        if (topic == null) {
            return new ZoneReply.Reports(List.of(), 0, isFull(request.topic(), room));
        }
        long after = request.cursor() > topic.cursor ? 0 : request.cursor();
        Iterator<Slot> newer = topic.slots.values().stream()
                .filter(it -> it.cursor() > after)
                .sorted(Comparator.comparingLong(Slot::cursor))
                .iterator();
        List<SealedReport> page = new ArrayList<>();
        long cursor = after;
        while (newer.hasNext() && page.size() < ZoneReply.Reports.PAGE_SIZE) {
            Slot slot = newer.next();
            rows.get(keyOf(slot.header())).ifPresent(it -> page.add(it.report()));
            cursor = slot.cursor();
        }
        return new ZoneReply.Reports(
                page, cursor, overflowUntilMillis.get(request.topic().hash()).orElse(0L) > context.nowMillis());
    }

    /** Returns whether a reader with this cursor has missed a report. */
    public synchronized boolean hasNews(ReportTopic topic, long cursor) {
        Topic known = topics.get(topic);
        return known != null
                && known.slots.values().stream().anyMatch(it -> it.cursor() > (cursor > known.cursor ? 0 : cursor));
    }

    public ZoneReply remove(ZoneRequest.RemoveReports request) {
        ReportRemoval removal = request.removal();
        if (!context.accepts(request.head()) || !removal.verifies(request.head())) {
            return ZoneReply.Refusal.INVALID;
        }
        Set<Bytes32> slots = Set.copyOf(removal.slots());
        deleteIf(it -> it.topic().equals(removal.topic())
                && slots.contains(it.slot())
                && it.atMillis() <= removal.untilMillis());
        return new ZoneReply.Done();
    }

    public void removeZone(Bytes32 zone) {
        deleteIf(it -> it.topic().zone().hash().equals(zone));
    }

    /** Deletes obsolete and wrongly dated reports once an hour. */
    public synchronized void tick() {
        if (!topics.isEmpty() && context.steadyMillis() >= nextSweepMillis) {
            nextSweepMillis = context.steadyMillis() + Intervals.HOUR;
            long now = context.confirmedMillis();
            deleteIf(it -> it.isObsolete(now) || dates.isWrong(it.atMillis()));
        }
    }

    private synchronized void deleteIf(Predicate<SealedReport.Header> condition) {
        topics.values().stream()
                .flatMap(it -> it.slots.values().stream())
                .filter(it -> condition.test(it.header()))
                .toList()
                .forEach(this::delete);
    }

    private void index(SealedReport.Header header, Room room) {
        Topic topic = topics.computeIfAbsent(
                header.topic(), _ -> new Topic(context.random().nextLong(Long.MAX_VALUE / 2)));
        Slot slot = new Slot(header, room, ++topic.cursor);
        if (topic.slots.put(header.slot(), slot) == null) {
            charge(slot, 1);
        }
    }

    private void delete(Slot slot) {
        ReportTopic topic = slot.header().topic();
        rows.remove(keyOf(slot.header()));
        slotsOf(topic).remove(slot.header().slot());
        charge(slot, -1);
        if (slotsOf(topic).isEmpty()) {
            topics.remove(topic);
            overflowUntilMillis.remove(topic.hash());
        }
    }

    private void charge(Slot slot, int count) {
        ZoneId zone = slot.header().topic().zone();
        usedByRoom.merge(slot.room(), count, Integer::sum);
        usedByZone.merge(zone, count, Integer::sum);
        usedByZone.remove(zone, 0);
    }

    private Map<Bytes32, Slot> slotsOf(ReportTopic topic) {
        Topic known = topics.get(topic);
        return known == null ? Map.of() : known.slots;
    }

    private static Bytes32 keyOf(SealedReport.Header header) {
        return Hashes.domain(
                "report-row", header.topic().hash().toArray(), header.slot().toArray());
    }
}
