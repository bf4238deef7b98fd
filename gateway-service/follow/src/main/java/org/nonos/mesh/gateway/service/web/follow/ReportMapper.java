package org.nonos.mesh.gateway.service.web.follow;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.NewReportJson;
import org.nonos.mesh.admin.follow.RolloutServerJson;
import org.nonos.mesh.admin.follow.RolloutStatusJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.report.RolloutSummary;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.FollowerReport;
import org.nonos.mesh.zone.SealedReport;
import org.nonos.mesh.zone.ZoneVersion;

/** Translates between reports and their JSON. */
final class ReportMapper {
    private static final Pattern VERSION = Pattern.compile("([1-9]\\d{0,8})\\.([1-9]\\d{0,8})");

    private ReportMapper() {}

    static RolloutStatusJson status(String name, RolloutSummary summary, int expect) {
        return new RolloutStatusJson(
                name,
                summary.capsule().hex(),
                JsonEnums.text(summary.outcome(expect)),
                describe(summary, expect),
                summary.count(RolloutSummary.Standing.CURRENT),
                summary.coverage().overflow(),
                summary.coverage().storesAsked(),
                summary.coverage().storesRead(),
                servers(summary.servers()));
    }

    private static String describe(RolloutSummary summary, int expect) {
        int total = summary.servers().size();
        String others = Stream.of(RolloutSummary.Standing.values())
                .filter(it -> it != RolloutSummary.Standing.CURRENT && summary.count(it) > 0)
                .map(it -> summary.count(it) + " " + JsonEnums.text(it))
                .collect(Collectors.joining(", "));
        StringJoiner text = new StringJoiner(" ");
        text.add(
                total == 0
                        ? "No server has reported; a server reports only if it follows with --report."
                        : "The release runs on " + summary.count(RolloutSummary.Standing.CURRENT) + " of "
                                + Plurals.count(total, "server") + (others.isEmpty() ? "." : " (" + others + ")."));
        if (expect > Math.max(1, total)) {
            text.add("At least " + expect + " servers are expected.");
        }
        if (summary.coverage().overflow()) {
            text.add(
                    "Reports are missing, because the directories and mirrors have no room for them; remove retired servers with mesh rollout forget, or use a mirror that has invited you.");
        }
        if (summary.coverage().partial()) {
            text.add("The reports could not all be read; mesh doctor checks the connection.");
        }
        return text.toString();
    }

    static List<RolloutServerJson> servers(List<RolloutSummary.Server> servers) {
        return servers.stream().map(ReportMapper::server).toList();
    }

    private static RolloutServerJson server(RolloutSummary.Server server) {
        FollowerReport report = server.report();
        return new RolloutServerJson(
                server.id(),
                report.name(),
                server.node().onionAddress().text(),
                report.action(),
                JsonEnums.text(server.standing()),
                report.wanted().map(Bytes32::hex).orElse(null),
                report.running().map(Bytes32::hex).orElse(null),
                report.version(),
                report.reason().isEmpty() ? null : report.reason(),
                server.header().atMillis());
    }

    static String folder(String jobId) {
        require(jobId.matches("[0-9a-f]{8}"), "A job's id has 8 hexadecimal digits.");
        return FollowJson.folderName(jobId);
    }

    static FollowerReport report(NewReportJson body) {
        FollowerReport.State state = JsonEnums.parse(String.valueOf(body.state()), FollowerReport.State.UPDATING);
        require(JsonEnums.text(state).equals(body.state()), "state must be updating, waiting, current or failed.");
        Matcher attempt = VERSION.matcher(
                Objects.requireNonNullElse(body.attempt(), state == FollowerReport.State.FAILED ? "" : "1.1"));
        require(attempt.matches(), "attempt must be a version of the zone, such as 1.7.");
        return new FollowerReport(
                Objects.requireNonNullElse(body.name(), ""),
                FollowJson.FOLDER,
                state,
                capsule(body.wanted()),
                capsule(body.running()),
                Objects.requireNonNullElse(body.version(), ""),
                new ZoneVersion(Long.parseLong(attempt.group(1)), Long.parseLong(attempt.group(2))),
                Objects.requireNonNullElse(body.reason(), ""));
    }

    static OptionalLong silentAfterMillis(NewReportJson body) {
        Long seconds = body.silentAfterSeconds();
        if (seconds == null) {
            return OptionalLong.empty();
        }
        require(seconds >= 0, "silentAfterSeconds cannot be negative.");
        return OptionalLong.of(Math.min(TimeUnit.SECONDS.toMillis(seconds), SealedReport.RETENTION_MILLIS));
    }

    private static Optional<Bytes32> capsule(@Nullable String hex) {
        return Optional.ofNullable(hex)
                .map(it -> ZoneFailure.require(Bytes32.parseHex(it), ZoneFailure.Reason.BAD_INPUT));
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, otherwise);
        }
    }
}
