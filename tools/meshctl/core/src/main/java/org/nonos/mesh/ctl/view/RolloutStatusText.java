package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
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
                                : FollowText.version(new FollowedVersionJson(it.running(), it.version(), 0)),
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

    public static String name(RolloutServerJson server) {
        return server.name().isBlank() ? server.id() : PeerText.plain(server.name());
    }
}
