package org.nonos.mesh.apps.releases.service.web.follow;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.follow.RolloutServerJson;
import org.nonos.mesh.admin.follow.RolloutStatusJson;
import org.nonos.mesh.apps.releases.report.RolloutSummary;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.report.FollowerDetails;
import org.nonos.mesh.rollout.report.FollowerReport;

/** Translates between reports and their JSON. */
final class ReportMapper {

    private ReportMapper() {}

    static RolloutStatusJson status(String name, RolloutSummary summary, RolloutSummary.Expected expect) {
        return new RolloutStatusJson(
                name,
                summary.capsule().hex(),
                JsonEnums.text(summary.outcome(expect)),
                describe(summary, expect),
                summary.count(RolloutSummary.Standing.CURRENT),
                summary.coverage().overflow(),
                summary.coverage().storesAsked(),
                summary.coverage().storesRead(),
                servers(summary.servers(), summary.cloned()),
                summary.unconfirmed(),
                addresses(summary.members().accepted()),
                addresses(summary.members().missing()),
                summary.members().ignored().size(),
                servers(summary.members().ignored(), Set.of()));
    }

    static List<String> addresses(List<NodeId> nodes) {
        return nodes.stream().map(it -> it.onionAddress().text()).toList();
    }

    private static String describe(RolloutSummary summary, RolloutSummary.Expected expect) {
        int total = summary.servers().size();
        String others = Stream.of(RolloutSummary.Standing.values())
                .filter(it -> it != RolloutSummary.Standing.CURRENT && summary.count(it) > 0)
                .map(it -> summary.count(it) + " " + JsonEnums.text(it))
                .collect(Collectors.joining(", "));
        StringJoiner text = new StringJoiner(" ");
        text.add(
                total == 0
                        ? summary.members().ignored().isEmpty()
                                ? "No server has reported; a server reports only if it follows with --report."
                                : "No accepted server has reported."
                        : "The release runs on " + summary.count(RolloutSummary.Standing.CURRENT) + " of "
                                + Plurals.count(total, "server") + (others.isEmpty() ? "." : " (" + others + ")."));
        if (expect.servers() > Math.max(1, total)) {
            text.add("At least " + expect.servers() + " servers are expected.");
        }
        if (expect.machines() > Math.max(1, summary.machines())) {
            text.add("At least " + expect.machines() + " machines are expected, and the reports come from "
                    + summary.machines() + ".");
        }
        addCount(text, summary.unconfirmed(), "server has", "servers have", "yet to confirm that with a fresh report");
        addCount(text, summary.members().missing().size(), "accepted node has", "accepted nodes have", "not reported");
        addCount(
                text,
                summary.members().ignored().size(),
                "server does",
                "servers do",
                "not count, because mesh rollout accept does not list the node");
        addCount(
                text,
                summary.outcome(expect) == RolloutSummary.Outcome.COMPLETE
                        ? 0
                        : summary.gone().size(),
                "replica has",
                "replicas have",
                "left");
        addCount(text, summary.cloned().size(), "node reports", "nodes report", "from a cloned data folder");
        if (summary.coverage().overflow()) {
            text.add(
                    "Reports are missing, because the directories and mirrors have no room for them; remove retired servers with mesh rollout forget, or use a mirror that has invited you.");
        }
        if (summary.coverage().partial()) {
            text.add("The reports could not all be read; mesh doctor checks the connection.");
        }
        return text.toString();
    }

    private static void addCount(StringJoiner text, int count, String one, String many, String rest) {
        if (count > 0) {
            text.add(Plurals.count(count, one, many) + " " + rest + ".");
        }
    }

    static List<RolloutServerJson> servers(List<RolloutSummary.Server> servers, Set<NodeId> cloned) {
        return servers.stream()
                .map(it -> server(it, cloned.contains(it.node())))
                .toList();
    }

    private static RolloutServerJson server(RolloutSummary.Server server, boolean cloned) {
        FollowerReport report = server.report();
        Optional<FollowerDetails.Approvals> approvals = report.details().approvals();
        return new RolloutServerJson(
                server.id(),
                report.name(),
                server.node().onionAddress().text(),
                report.action(),
                JsonEnums.text(server.standing()),
                report.wanted().map(Bytes32::hex).orElse(null),
                report.running().map(Bytes32::hex).orElse(null),
                report.version(),
                server.reason().isEmpty() ? null : server.reason(),
                server.header().atMillis(),
                cloned,
                approvals
                        .map(it -> HexFormat.of().toHexDigits((int) it.policy()))
                        .orElse(null),
                approvals
                        .map(it -> TimeUnit.SECONDS.toMillis(it.expiresAtSeconds()))
                        .orElse(0L));
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, otherwise);
        }
    }
}
