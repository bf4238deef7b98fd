package org.nonos.mesh.gateway.zone.report;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.FollowerReport;
import org.nonos.mesh.zone.ReportKey;
import org.nonos.mesh.zone.SealedReport;
import org.nonos.mesh.zone.ZoneVersion;

/** Compares the reports about a label with the capsule that the label names now. */
public record RolloutSummary(Bytes32 capsule, List<Server> servers, Coverage coverage) {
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

    /** One follow of one node. */
    public record Server(SealedReport.Header header, NodeId node, FollowerReport report, Standing standing) {
        private static final int ID_CHARS = 12;

        /** @param since the version of the zone from which refusals count */
        static Server of(ReportKey.Opened opened, Bytes32 capsule, ZoneVersion since, long nowMillis) {
            return new Server(
                    opened.header(),
                    opened.node(),
                    opened.report(),
                    standingOf(opened, Optional.of(capsule), since, nowMillis));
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

    private static Standing standingOf(
            ReportKey.Opened opened, Optional<Bytes32> capsule, ZoneVersion since, long nowMillis) {
        FollowerReport report = opened.report();
        Standing reported = !report.wanted().equals(capsule)
                ? Standing.BEHIND
                : switch (report.state()) {
                    case FAILED -> report.attempt().compareTo(since) >= 0 ? Standing.FAILED : Standing.UPDATING;
                    case CURRENT -> report.running().equals(capsule) ? Standing.CURRENT : Standing.UPDATING;
                    case WAITING -> Standing.WAITING;
                    case UPDATING -> Standing.UPDATING;
                };
        // A command that has stopped promises no further report, and that must show even if its clock is ahead.
        boolean silent = opened.header().untilMillis()
                <= Math.max(nowMillis, opened.header().atMillis());
        return silent && reported != Standing.FAILED ? Standing.SILENT : reported;
    }

    public int count(Standing standing) {
        return (int) servers.stream().filter(it -> it.standing() == standing).count();
    }

    /** @param expected the least number of servers that must report; a rollout without any is never complete */
    public Outcome outcome(int expected) {
        if (count(Standing.FAILED) > 0) {
            return Outcome.FAILED;
        }
        if (coverage.overflow()) {
            return Outcome.OVERFLOW;
        }
        boolean allKnown = !coverage.partial() && servers.size() >= Math.max(1, expected);
        return allKnown && count(Standing.CURRENT) == servers.size() ? Outcome.COMPLETE : Outcome.PENDING;
    }
}
