package org.nonos.mesh.apps.releases.follow;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.releases.report.ReportReader;
import org.nonos.mesh.apps.releases.report.ReportSender;
import org.nonos.mesh.apps.releases.report.ReportedLabel;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.report.FollowerDetails;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.report.ReportKey;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.rollout.writer.WriterRequest;
import org.nonos.mesh.zone.ZoneHead;

/** Connects one folder with the reports about its label. Calls block. */
public interface ReportBoard extends FollowReports.Sender {

    /** @param own is the slot of the folder's own reports */
    record Reading(Bytes32 own, List<ReportKey.Opened> all) {}

    /** Returns the reports of all servers that count, or nothing if some may be missing. */
    default Optional<Reading> read() {
        return Optional.empty();
    }

    /** Returns whether the folder cannot know whose reports count, because its public label has no list of accepted nodes here. */
    default boolean lacksList() {
        return false;
    }

    static ReportBoard of(ReportService reports, WriterRequest.Subject subject, boolean listed) {
        String follow = FollowJson.folderName(subject.jobId());
        Supplier<ReportedLabel> label = () -> reports.labelOf(subject.target());
        return new ReportBoard() {
            @Override
            public Optional<String> send(FollowSpec spec, FollowerReport report, OptionalLong nextInMillis) {
                return reports.sender()
                        .submit(
                                follow,
                                label.get(),
                                new ReportSender.Manner(listed, spec.live()),
                                report,
                                nextInMillis);
            }

            @Override
            public boolean lacksList() {
                try {
                    return !reports.countsAnybody(label.get())
                            && reports.reader().accepted().of(label.get()).isEmpty();
                } catch (ZoneFailure _) {
                    return false;
                }
            }

            @Override
            public Optional<Reading> read() {
                return readCounted(
                        reports,
                        label,
                        follow,
                        target -> listed ? circuitsOfFollow(target, true) : ReportReader.isolationOf(target.zone()));
            }
        };
    }

    /** A hidden follow reads over circuits of its own, so that no store can connect it with the user's questions. */
    static Optional<String> refuserOf(
            ReportService reports, Supplier<ReportedLabel> label, FollowSpec spec, String follow, Bytes32 capsule) {
        return readCounted(
                        reports,
                        label,
                        follow,
                        target -> circuitsOfFollow(target, spec.terms().listed()))
                .flatMap(reading -> reading.all().stream()
                        .filter(it -> !it.header().slot().equals(reading.own()))
                        .map(ReportKey.Opened::report)
                        .filter(it -> it.details().refused() == FollowerDetails.brief(capsule))
                        .map(FollowerReport::name)
                        .findFirst());
    }

    private static Isolation circuitsOfFollow(ReportedLabel target, boolean listed) {
        return Isolation.ofFollow("follow-reports", target.zone().hash(), listed)
                .withVanguards();
    }

    private static Optional<Reading> readCounted(
            ReportService reports,
            Supplier<ReportedLabel> label,
            String follow,
            Function<ReportedLabel, Isolation> circuits) {
        try {
            ReportedLabel target = label.get();
            List<NodeId> mirrors = reports.roles()
                    .resolver()
                    .stored(target.link().address().id().hash())
                    .map(ZoneHead::mirrors)
                    .orElse(List.of());
            boolean anybody = reports.countsAnybody(target);
            Set<NodeId> accepted = Set.copyOf(reports.reader().accepted().of(target));
            return reports.reader()
                    .readAll(target, mirrors, circuits.apply(target))
                    .map(all -> all.stream()
                            .filter(it -> anybody || accepted.contains(it.node()))
                            .toList())
                    .map(it -> new Reading(reports.sender().slotOf(follow, target), it));
        } catch (ZoneFailure _) {
            return Optional.empty();
        }
    }
}
