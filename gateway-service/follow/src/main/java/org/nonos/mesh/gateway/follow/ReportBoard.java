package org.nonos.mesh.gateway.follow;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.nonos.mesh.gateway.zone.node.ReportService;
import org.nonos.mesh.gateway.zone.report.ReportedLabel;
import org.nonos.mesh.install.writer.WriterRequest;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.FollowerReport;
import org.nonos.mesh.zone.ReportKey;
import org.nonos.mesh.zone.ZoneHead;

/** Connects one folder with the reports about its label. Calls block. */
public interface ReportBoard extends FollowReports.Sender {

    /** @param own is the slot of the folder's own reports */
    record Reading(Bytes32 own, List<ReportKey.Opened> all) {}

    /** Returns the reports of all servers, or nothing if some may be missing. */
    default Optional<Reading> read() {
        return Optional.empty();
    }

    static ReportBoard of(NodeRoles roles, WriterRequest.Subject subject) {
        String follow = FollowJson.folderName(subject.jobId());
        Supplier<ReportedLabel> label = () -> new ReportService(roles).labelOf(subject.target());
        return new ReportBoard() {
            @Override
            public Optional<String> send(FollowSpec spec, FollowerReport report, OptionalLong nextInMillis) {
                return roles.reportSender().submit(follow, label.get(), report, nextInMillis);
            }

            @Override
            public Optional<Reading> read() {
                try {
                    ReportedLabel target = label.get();
                    List<NodeId> mirrors = roles.resolver()
                            .stored(target.link().address().id().hash())
                            .map(ZoneHead::mirrors)
                            .orElse(List.of());
                    return roles.reportReader()
                            .readAll(target, mirrors)
                            .map(it -> new Reading(roles.reportSender().slotOf(follow, target), it));
                } catch (ZoneFailure _) {
                    return Optional.empty();
                }
            }
        };
    }
}
