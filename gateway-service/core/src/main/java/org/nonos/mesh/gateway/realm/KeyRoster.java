package org.nonos.mesh.gateway.realm;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.realm.KeyReport;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.realm.RosterMessage;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Hashes;

/** Keeps the newest key report of each member, also of those that are offline. One thread uses it at a time. */
public final class KeyRoster {

    public static final int MAX_MEMBERS = 4_096;

    static final long DAY_MILLIS = 86_400_000;
    static final long KEEP_MILLIS = 30 * DAY_MILLIS;

    /** Links allow the same difference between two clocks. */
    private static final long MAX_AHEAD_MILLIS = 3 * DAY_MILLIS;

    /** @param serial grows with each report that this node accepts */
    record Row(long serial, KeyReport report, long digest, List<String> keys) {

        int slice() {
            return Byte.toUnsignedInt(report.node().toArray()[0]) % RosterMessage.SLICES;
        }
    }

    private final NodeId self;
    private final int capacity;
    private final Map<NodeId, Row> byNode = new HashMap<>();
    private final NavigableMap<Long, Row> bySerial = new TreeMap<>();
    private final SequencedSet<NodeId> excluded = new LinkedHashSet<>();
    private RealmKeys own;
    private long serial;

    public KeyRoster(NodeId self, RealmKeys own, int capacity) {
        this.self = self;
        this.own = own;
        this.capacity = capacity;
    }

    /** Judges all reports again if this node's keys have changed. */
    public void use(RealmKeys keys) {
        if (!keys.equals(own)) {
            own = keys;
            List.copyOf(bySerial.values())
                    .forEach(it -> put(new Row(
                            it.serial(), it.report(), it.digest(), it.report().fingerprints(keys))));
        }
    }

    /** Keeps a report that is genuine and newer than the known one. Returns the code of a refusal; an older report is no fault. */
    Optional<String> accept(KeyReport report, long wallMillis) {
        if (!isNews(report, wallMillis)) {
            return Optional.empty();
        }
        if (!report.isGenuine()) {
            return Optional.of("forged-key-report");
        }
        return keep(report) ? Optional.empty() : Optional.of("roster-full");
    }

    private boolean isNews(KeyReport report, long wallMillis) {
        return isTimely(report, wallMillis)
                && find(report.node()).map(it -> it.report().issuedAtMillis()).orElse(-1L) < report.issuedAtMillis();
    }

    private static boolean isTimely(KeyReport report, long wallMillis) {
        return report.issuedAtMillis() > wallMillis - KEEP_MILLIS
                && report.issuedAtMillis() <= wallMillis + MAX_AHEAD_MILLIS;
    }

    /** In a full roster only a member replaces an excluded node, so two reports cannot keep evicting each other. */
    private boolean keep(KeyReport report) {
        List<String> keys = report.fingerprints(own);
        if (byNode.size() >= capacity
                && !byNode.containsKey(report.node())
                && !report.node().equals(self)) {
            if (excluded.isEmpty() || Collections.disjoint(keys, own.fingerprints())) {
                return false;
            }
            remove(excluded.getFirst());
        }
        put(new Row(
                ++serial,
                report,
                ByteBuffer.wrap(Hashes.domain("key-report", report.encode()).toArray())
                        .getLong(),
                keys));
        return true;
    }

    private void put(Row row) {
        NodeId node = row.report().node();
        remove(node);
        byNode.put(node, row);
        bySerial.put(row.serial(), row);
        if (Collections.disjoint(row.keys(), own.fingerprints())) {
            excluded.add(node);
        }
    }

    private void remove(NodeId node) {
        Optional.ofNullable(byNode.remove(node)).ifPresent(it -> bySerial.remove(it.serial()));
        excluded.remove(node);
    }

    void expire(long wallMillis) {
        bySerial.values().stream()
                .map(Row::report)
                .filter(it -> !isTimely(it, wallMillis))
                .toList()
                .forEach(it -> remove(it.node()));
    }

    Optional<Row> find(NodeId node) {
        return Optional.ofNullable(byNode.get(node));
    }

    Collection<Row> after(long earlierSerial) {
        return bySerial.tailMap(earlierSerial, false).values();
    }

    List<Long> digests() {
        long[] digests = new long[RosterMessage.SLICES];
        bySerial.values().forEach(it -> digests[it.slice()] ^= it.digest());
        return LongStream.of(digests).boxed().toList();
    }

    /** Returns a number that grows with each accepted report. */
    public long serial() {
        return serial;
    }

    /** Returns whether there is no room for another member, so that some may be missing. */
    public boolean isFull() {
        return byNode.size() - excluded.size() >= capacity;
    }

    /** Returns whether that node's report proves one of this node's keys. */
    public boolean isMember(NodeId node) {
        return byNode.containsKey(node) && !excluded.contains(node);
    }

    /** @param linked has the keys that each linked peer has proved, which count even if it withholds its report */
    public List<Member> members(Map<NodeId, List<String>> linked) {
        return Stream.concat(byNode.keySet().stream(), linked.keySet().stream())
                .filter(it -> !it.equals(self))
                .distinct()
                .sorted()
                .map(it -> member(it, linked.getOrDefault(it, List.of())))
                .toList();
    }

    private Member member(NodeId node, List<String> proved) {
        Optional<Row> row = find(node);
        Stream<String> reported = row.stream()
                .flatMap(it -> it.keys().stream())
                .filter(it -> proved.isEmpty()
                        || proved.contains(it)
                        || !own.fingerprints().contains(it));
        return new Member(
                node,
                Stream.concat(reported, proved.stream()).distinct().toList(),
                !proved.isEmpty(),
                row.map(it -> it.report().issuedAtMillis()));
    }

    /** Returns the reports as {@link #restore} reads them. */
    public byte[] saved() {
        ByteWriter out = new ByteWriter();
        bySerial.values().forEach(it -> out.var(it.report().encode()));
        return out.toArray();
    }

    /** Reads this node's own file. Damaged reports are left out, because peers bring them again. */
    public void restore(byte[] saved) {
        ByteReader in = new ByteReader(saved);
        while (in.remaining() > 0 && !in.failed()) {
            KeyReport.decode(in.var(KeyReport.MAX_BYTES)).asOptional().ifPresent(it -> accept(it, it.issuedAtMillis()));
        }
    }
}
