package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.FollowedVersionJson;
import org.nonos.mesh.protocol.text.Durations;

/** Prints follows for {@code mesh capsule ps}. */
public final class FollowText {

    private FollowText() {}

    /** Prints a table, and below it a sentence for each follow that waits or has a problem. */
    public static void print(List<FollowJson> follows, PrintStream out) {
        Table table = new Table("FOLLOW", "ACTION", "STATE", "WANTED", "RUNNING", "CONFIRMED", "ADDRESS");
        follows.forEach(it -> table.row(
                it.name(),
                it.action(),
                it.state() + (it.stale() ? ", stale" : ""),
                version(it.wanted()),
                version(it.running()),
                age(it.confirmedAtMillis()),
                Objects.requireNonNullElse(it.address(), "-")));
        table.print(out, "");
        for (FollowJson follow : follows) {
            if (follow.switchAtMillis() > 0) {
                out.println(follow.name() + ": The delay ends at " + ZoneText.time(follow.switchAtMillis()) + ".");
            }
            Stream.concat(Stream.ofNullable(follow.problem()), Stream.ofNullable(follow.lookupProblem()))
                    .distinct()
                    .forEach(problem -> out.println(follow.name() + ": " + PeerText.plain(problem)));
        }
    }

    public static String version(@Nullable FollowedVersionJson version) {
        if (version == null) {
            return "-";
        }
        return Sizes.brief(version.capsuleId())
                + (version.version().isEmpty() ? "" : " (" + PeerText.plain(version.version()) + ")");
    }

    private static String age(long atMillis) {
        return atMillis == 0
                ? "never"
                : Durations.formatRounded(Math.max(0, System.currentTimeMillis() - atMillis)) + " ago";
    }
}
