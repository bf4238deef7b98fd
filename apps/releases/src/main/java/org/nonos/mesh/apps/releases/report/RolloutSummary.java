package org.nonos.mesh.apps.releases.report;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.report.FollowerDetails;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.report.ReportKey;
import org.nonos.mesh.rollout.report.SealedReport;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Compares the reports about a label with the capsule that the label names now.
 *
 * @param servers holds those that count, beginning with those that need attention
 * @param gone holds the replicas that have fallen silent, which do not count
 * @param unconfirmed counts the servers that have yet to answer a request for a fresh report
 */
public record RolloutSummary(
        Bytes32 capsule, List<Server> servers, Coverage coverage, Members members, List<Server> gone, int unconfirmed) {

    /**
     * Holds what the label's head asks of its servers.
     *
     * @param since is the version of the zone from which refusals of the capsule count
     * @param companion is the capsule with the label's approvals
     */
    public record Wanted(Bytes32 capsule, ZoneVersion since, Optional<Bytes32> companion) {}

    /**
     * Applies the publisher's list of nodes.
     *
     * @param accepted is empty if there is no list
     * @param missing holds the accepted nodes that have no report
     * @param ignored holds the servers of all other nodes
     */
    public record Members(List<NodeId> accepted, List<NodeId> missing, List<Server> ignored) {}

    /** Holds the least numbers of servers and of different nodes that must report. */
    public record Expected(int servers, int machines) {}

    static RolloutSummary of(
            Bytes32 capsule, List<Server> all, Coverage coverage, List<NodeId> accepted, List<Server> ignored) {
        Set<NodeId> reporting = all.stream().map(Server::node).collect(Collectors.toSet());
        List<NodeId> missing =
                accepted.stream().filter(it -> !reporting.contains(it)).toList();
        return new RolloutSummary(capsule, List.of(), coverage, new Members(accepted, missing, ignored), List.of(), 0)
                .with(all, 0);
    }

    private RolloutSummary with(List<Server> all, int open) {
        return new RolloutSummary(
                capsule,
                all.stream()
                        .filter(it -> !it.isGone())
                        .sorted(Comparator.comparing(Server::standing)
                                .thenComparing(it -> it.report().name())
                                .thenComparing(Server::id))
                        .toList(),
                coverage,
                members,
                Stream.concat(gone.stream(), all.stream().filter(Server::isGone))
                        .toList(),
                open);
    }

    /**
     * Returns the summary in which a lasting follow counts only if it has answered this request.
     *
     * @param overdue is true for a server that has had enough time, and is therefore silent if it has not answered
     */
    public RolloutSummary confirmedBy(long request, Predicate<Server> overdue) {
        List<Server> all = servers.stream()
                .map(it -> it.owes(request) && overdue.test(it) ? it.silenced() : it)
                .toList();
        return with(all, (int)
                all.stream().filter(it -> it.owes(request) && !it.silent()).count());
    }

    /** Says where one server stands with that capsule. Those that need attention come first. */
    public enum Standing {
        FAILED,
        SILENT,
        /** The server has not seen that the label names the capsule. */
        BEHIND,
        UPDATING,
        WAITING,
        CURRENT
    }

    /** Says where the rollout stands as a whole. */
    public enum Outcome {
        COMPLETE,
        PENDING,
        FAILED,
        OVERFLOW
    }

    /**
     * Says whether reports may be missing.
     *
     * @param overflow whether there was no room for some follower
     * @param partial whether the reading of the reports has not come to an end
     */
    public record Coverage(int storesAsked, int storesRead, boolean overflow, boolean partial) {}

    /**
     * One follow of one node.
     *
     * @param silent is also true for a server that has failed and then fallen silent
     * @param reason says why the server is not current, or is empty
     */
    public record Server(
            SealedReport.Header header,
            NodeId node,
            FollowerReport report,
            Standing standing,
            boolean silent,
            String reason) {

        private static final int ID_CHARS = 12;

        static Server of(ReportKey.Opened opened, Wanted wanted, long nowMillis) {
            FollowerReport report = opened.report();
            Standing ofRelease = standingOf(report, wanted);
            boolean unseen = ofRelease == Standing.CURRENT && lacksApprovals(report, wanted);
            // A command that has stopped promises no further report, and that must show even if its clock is ahead.
            boolean silent = opened.header().untilMillis()
                    <= Math.max(nowMillis, opened.header().atMillis());
            Standing reported = unseen
                    ? Standing.BEHIND
                    : refusesApprovals(report, wanted) && report.wanted().equals(Optional.of(wanted.capsule()))
                            ? Standing.FAILED
                            : ofRelease;
            return new Server(
                    opened.header(),
                    opened.node(),
                    report,
                    silent && reported != Standing.FAILED ? Standing.SILENT : reported,
                    silent,
                    unseen ? "It has not seen the label's newest approvals." : report.reason());
        }

        /** Returns whether the server answers requests for a fresh report, and has not answered this one. */
        public boolean owes(long request) {
            return report.details().lasting() && !report.details().answered().contains(request);
        }

        private Server silenced() {
            return new Server(
                    header, node, report, Standing.SILENT, true, "It has not answered the request for a fresh report.");
        }

        private boolean isGone() {
            return silent && report.details().replica();
        }

        public String id() {
            return header.slot().hex().substring(0, ID_CHARS);
        }

        /** Returns whether the text is this server's id or name, or the short or whole address of its node. */
        public boolean isCalled(String typed) {
            return !typed.isEmpty()
                    && List.of(
                                    id(),
                                    report.name(),
                                    node.shortName(),
                                    node.onionAddress().text())
                            .contains(typed);
        }
    }

    private static Standing standingOf(FollowerReport report, Wanted wanted) {
        Optional<Bytes32> capsule = Optional.of(wanted.capsule());
        return !report.wanted().equals(capsule)
                ? Standing.BEHIND
                : switch (report.state()) {
                    case FAILED ->
                        report.attempt().compareTo(wanted.since()) >= 0 ? Standing.FAILED : Standing.UPDATING;
                    case CURRENT -> report.running().equals(capsule) ? Standing.CURRENT : Standing.UPDATING;
                    case WAITING -> Standing.WAITING;
                    case UPDATING -> Standing.UPDATING;
                };
    }

    private static boolean lacksApprovals(FollowerReport report, Wanted wanted) {
        return wanted.companion()
                .flatMap(id -> report.details().approvals().filter(it -> it.companion() != FollowerDetails.brief(id)))
                .isPresent();
    }

    private static boolean refusesApprovals(FollowerReport report, Wanted wanted) {
        return wanted.companion().isPresent()
                && !lacksApprovals(report, wanted)
                && report.details()
                        .approvals()
                        .filter(FollowerDetails.Approvals::companionRefused)
                        .isPresent();
    }

    /** Returns the nodes whose reports come from more than one copy of their data folder. */
    public Set<NodeId> cloned() {
        Map<NodeId, Long> first = new HashMap<>();
        Set<NodeId> cloned = new HashSet<>();
        for (Server server : servers) {
            long installation = server.report().details().installation();
            if (installation != 0 && first.computeIfAbsent(server.node(), _ -> installation) != installation) {
                cloned.add(server.node());
            }
        }
        return cloned;
    }

    /** Counts the different nodes. A node and its clones count once. */
    public int machines() {
        return (int) servers.stream().map(Server::node).distinct().count();
    }

    public int count(Standing standing) {
        return (int) servers.stream().filter(it -> it.standing() == standing).count();
    }

    /** @param expected the least number of servers that must report; a rollout without any is never complete */
    public Outcome outcome(int expected) {
        return outcome(new Expected(expected, 1));
    }

    public Outcome outcome(Expected expected) {
        if (count(Standing.FAILED) > 0) {
            return Outcome.FAILED;
        }
        // Strangers can fill the stores, which must not hide a list of nodes that have all got in.
        if (coverage.overflow()
                && (members.accepted().isEmpty() || !members.missing().isEmpty())) {
            return Outcome.OVERFLOW;
        }
        boolean allKnown = !coverage.partial()
                && servers.size() >= Math.max(1, expected.servers())
                && machines() >= expected.machines()
                && members.missing().isEmpty()
                && unconfirmed == 0;
        return allKnown && count(Standing.CURRENT) == servers.size() ? Outcome.COMPLETE : Outcome.PENDING;
    }
}
