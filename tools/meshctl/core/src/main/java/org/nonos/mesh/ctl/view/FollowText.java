package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.FollowedVersionJson;
import org.nonos.mesh.protocol.text.Durations;

/** Prints follows for {@code mesh capsule ps}. */
public final class FollowText {

    private FollowText() {}

    /**
     * Prints a table, and below it a sentence for each follow that waits or has a problem.
     *
     * @param folders the paths of the followed folders, by the ids of their jobs
     */
    public static void print(List<FollowJson> follows, Map<String, String> folders, PrintStream out) {
        Table table = new Table("FOLLOW", "ACTION", "STATE", "WANTED", "RUNNING", "REQUIRES", "CONFIRMED", "ADDRESS");
        follows.forEach(it -> table.row(
                it.name(),
                it.action() + (it.direct() ? ", direct" : ""),
                it.state() + (it.stale() ? ", stale" : ""),
                version(it.wanted()),
                version(it.running()),
                it.require().isEmpty()
                        ? "-"
                        : it.require().stream().map(FollowText::brief).collect(Collectors.joining(" or ")),
                age(it.confirmedAtMillis()),
                place(it, folders)));
        table.print(out, "");
        for (FollowJson follow : follows) {
            String name = follow.jobId() == null ? follow.name() : follow.name() + " in " + place(follow, folders);
            if (follow.listen() != null) {
                out.println(name + ": The site's HTTP port is " + follow.listen() + ".");
            }
            if (follow.folder() != null) {
                out.println(
                        name + ": The node writes each version to " + PeerText.plain(follow.folder()) + "/current.");
            }
            if (follow.switchAtMillis() > 0) {
                out.println(name + ": The delay ends at " + ZoneText.time(follow.switchAtMillis()) + ".");
            }
            if (follow.suspended() != null) {
                out.println(name + ": The version " + version(follow.suspended())
                        + " is suspended, because it no longer meets the follow's terms.");
            }
            if (follow.expiresSoon()) {
                out.println(name + ": The label expires at " + ZoneText.time(follow.expiresAtMillis())
                        + " unless the publisher's node comes online to renew it.");
            }
            Stream.of(follow.problem(), follow.lookupProblem(), follow.waitsFor(), follow.approvalProblem())
                    .filter(Objects::nonNull)
                    .distinct()
                    .forEach(problem -> out.println(name + ": " + PeerText.plain(problem)));
        }
    }

    public static String version(@Nullable FollowedVersionJson version) {
        if (version == null) {
            return "-";
        }
        return Sizes.brief(version.capsuleId())
                + (version.version().isEmpty() ? "" : " (" + PeerText.plain(version.version()) + ")");
    }

    private static String place(FollowJson follow, Map<String, String> folders) {
        return follow.jobId() == null
                ? Objects.requireNonNullElse(follow.address(), "-")
                : PeerText.plain(folders.getOrDefault(follow.jobId(), "job " + follow.jobId()));
    }

    /** Shortens the hash in a proof's name; {@code --json} has the whole name. */
    private static String brief(String proofName) {
        return PeerText.plain(proofName).replaceFirst("([0-9a-f]{8})[0-9a-f]{24,}", "$1…");
    }

    private static String age(long atMillis) {
        return atMillis == 0
                ? "never"
                : Durations.formatRounded(Math.max(0, System.currentTimeMillis() - atMillis)) + " ago";
    }
}
