package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.follow.FollowedVersionJson;
import org.nonos.mesh.admin.follow.RolloutServerJson;
import org.nonos.mesh.admin.follow.RolloutStatusJson;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.protocol.text.Plurals;

/** Prints the servers of a rollout. */
public final class RolloutStatusText {
    private RolloutStatusText() {}

    /** Prints a table, and below it the reason of each server that has given one. */
    public static void print(RolloutStatusJson status, NodeNames names, PrintStream out) {
        out.println(status.name() + " names " + Sizes.brief(status.capsuleId()));
        Table table = new Table("SERVER", "ID", "NODE", "ACTION", "STATE", "RUNNING", "REPORTED");
        status.servers()
                .forEach(it -> table.row(
                        name(it),
                        it.id(),
                        names.of(it.node()),
                        PeerText.plain(it.action()),
                        it.state(),
                        it.running() == null
                                ? "-"
                                : FollowText.version(new FollowedVersionJson(it.running(), it.version(), 0, 0)),
                        Durations.formatRounded(Math.max(0, System.currentTimeMillis() - it.reportedAtMillis()))
                                + " ago"));
        if (!table.isEmpty()) {
            table.print(out, "");
        }
        for (RolloutServerJson server : status.servers()) {
            if (server.reason() != null) {
                String about = server.wanted() == null || server.wanted().equals(status.capsuleId())
                        ? ""
                        : ", about " + Sizes.brief(server.wanted());
                out.println(name(server) + about + ": " + PeerText.plain(server.reason()));
            }
        }
        printApprovals(status.servers(), out);
        status.unaccepted()
                .forEach(it -> out.println("The server " + name(it) + " is " + it.state()
                        + ", but does not count. If it is yours, run: mesh rollout accept " + status.name() + " "
                        + PeerText.plain(it.node())));
        status.missing().forEach(it -> out.println("The accepted node " + names.of(it) + " has not reported."));
        status.servers().stream()
                .filter(RolloutServerJson::cloned)
                .collect(Collectors.groupingBy(
                        RolloutServerJson::node,
                        TreeMap::new,
                        Collectors.mapping(RolloutServerJson::id, Collectors.joining(", "))))
                .forEach(
                        (node, ids) -> out.println(
                                "The data folder of node " + names.of(node)
                                        + " has been cloned or restored, so the servers " + ids
                                        + " share one identity. Give a clone an empty data folder, and remove a replaced server with mesh rollout forget."));
        if (status.servers().stream().anyMatch(it -> it.knownState() == RolloutServerJson.State.SILENT)) {
            out.println(
                    "If a silent server is retired, remove it with mesh rollout forget " + status.name() + " SERVER.");
        }
        if (status.storesRead() < status.storesAsked()) {
            out.println("Only " + status.storesRead() + " of the "
                    + Plurals.count(status.storesAsked(), "node that keeps", "nodes that keep")
                    + " the reports answered.");
        }
    }

    /** A server without a policy is worth naming only beside others that have one. */
    private static void printApprovals(List<RolloutServerJson> servers, PrintStream out) {
        if (servers.stream().anyMatch(it -> it.policy() != null)) {
            servers.stream()
                    .filter(it -> it.running() != null)
                    .collect(Collectors.groupingBy(
                            RolloutStatusText::approvals,
                            TreeMap::new,
                            Collectors.mapping(RolloutStatusText::name, Collectors.joining(", "))))
                    .forEach((approvals, which) -> out.println(approvals + ": " + which));
        }
    }

    private static String approvals(RolloutServerJson server) {
        if (server.policy() == null) {
            return "Require no approvals";
        }
        return "Require approved:" + PeerText.plain(server.policy()) + "…"
                + (server.approvalExpiresAtMillis() == 0
                        ? ""
                        : ", with approvals until " + ZoneText.time(server.approvalExpiresAtMillis()));
    }

    public static String name(RolloutServerJson server) {
        return server.name().isBlank() ? server.id() : PeerText.plain(server.name());
    }
}
