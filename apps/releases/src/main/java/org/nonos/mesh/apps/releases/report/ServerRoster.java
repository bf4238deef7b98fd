package org.nonos.mesh.apps.releases.report;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.report.ReportDates;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.report.ReportKey;
import org.nonos.mesh.rollout.report.ReportTopic;
import org.nonos.mesh.rollout.report.SealedReport;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Remembers on disk which servers a status has listed. Stores delete old reports and can lose them, and a rollout must not look
 * complete because a broken server has dropped out of the list. One thread at a time uses this class.
 */
final class ServerRoster {
    private static final int MAX_LABELS = 1_024;

    private record Member(Bytes32 slot, long atMillis, NodeId node, String name, String action) {
        static Member of(ReportKey.Opened opened) {
            return new Member(
                    opened.header().slot(),
                    opened.header().atMillis(),
                    opened.node(),
                    opened.report().name(),
                    opened.report().action());
        }

        static Member read(ByteReader in) {
            return new Member(
                    in.bytes32(),
                    in.u63(),
                    new NodeId(in.bytes32()),
                    in.text(RowFormat.MAX_LENGTH),
                    in.text(RowFormat.MAX_LENGTH));
        }

        void write(ByteWriter out) {
            out.bytes32(slot).u63(atMillis).bytes32(node.key()).text(name).text(action);
        }

        ReportKey.Opened asSilent(ReportTopic topic) {
            return new ReportKey.Opened(
                    new SealedReport.Header(topic, slot, atMillis, atMillis),
                    node,
                    new FollowerReport(
                            name,
                            action,
                            FollowerReport.State.UPDATING,
                            Optional.empty(),
                            Optional.empty(),
                            "",
                            ZoneVersion.FIRST,
                            ""));
        }
    }

    private final RowTable<List<Member>> rows;
    private final ReportDates dates;

    ServerRoster(RowTable.Source tables, ReportDates dates) {
        this.dates = dates;
        this.rows = tables.openConcealed(
                "listed-servers",
                new RowFormat<List<Member>>(
                        (row, out) -> Fields.writeList(out, row, it -> it.write(out)),
                        in -> Fields.readList(in, KnownReports.MAX_REPORTS, () -> Member.read(in))));
    }

    /**
     * Adds a silent report for each remembered server that has none among these, and remembers the result.
     *
     * @param listed is false for a server that has signed off or was forgotten
     */
    List<ReportKey.Opened> complete(
            ReportTopic topic, List<ReportKey.Opened> reports, Predicate<SealedReport.Header> listed) {
        List<Member> before = rows.get(topic.hash()).orElse(List.of());
        Map<Bytes32, ReportKey.Opened> bySlot = new LinkedHashMap<>();
        before.forEach(it -> bySlot.put(it.slot(), it.asSilent(topic)));
        reports.forEach(it -> bySlot.merge(it.header().slot(), it, this::newer));
        List<ReportKey.Opened> all =
                bySlot.values().stream().filter(it -> listed.test(it.header())).toList();
        List<Member> after = all.stream()
                .filter(it -> !it.report().details().replica())
                .limit(KnownReports.MAX_REPORTS)
                .map(Member::of)
                .toList();
        if (!after.equals(before)) {
            store(topic.hash(), after);
        }
        return all;
    }

    private ReportKey.Opened newer(ReportKey.Opened remembered, ReportKey.Opened read) {
        return dates.isNewer(remembered.header().atMillis(), read.header().atMillis()) ? remembered : read;
    }

    /** A full table forgets the label whose servers have been silent the longest. */
    private void store(Bytes32 label, List<Member> members) {
        try {
            if (!rows.keys().contains(label) && rows.keys().size() >= MAX_LABELS) {
                rows.remove(Collections.min(rows.keys(), Comparator.comparingLong(this::lastReportMillis)));
            }
            rows.put(label, members);
        } catch (ZoneFailure _) {
            // A full disk must not hide the status, and the next status stores the list again.
        }
    }

    private long lastReportMillis(Bytes32 label) {
        return rows.get(label).orElse(List.of()).stream()
                .mapToLong(Member::atMillis)
                .max()
                .orElse(0);
    }
}
