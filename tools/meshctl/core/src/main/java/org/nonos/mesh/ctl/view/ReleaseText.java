package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.capsule.Visibility;
import org.nonos.mesh.admin.rollout.LabelMoveJson;
import org.nonos.mesh.admin.rollout.ReleaseCostJson;
import org.nonos.mesh.admin.rollout.ReleaseHistoryJson;
import org.nonos.mesh.admin.rollout.RevisionJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.protocol.text.Plurals;

/** Describes the releases of a label to its publisher. */
public final class ReleaseText {
    private ReleaseText() {}

    public static void print(ReleaseHistoryJson history, PrintStream out) {
        Table table = new Table(
                "REVISION",
                "DATE",
                "VERSION",
                "CAPSULE",
                "SIZE",
                "UPDATE",
                "FIRST DOWNLOAD",
                "HERE",
                "OUTCOME",
                "CAUSE");
        history.revisions()
                .forEach(it -> table.row(
                        it.revision() + (it.current() ? " (current)" : ""),
                        ZoneText.time(it.atMillis()),
                        it.version().isEmpty() ? "-" : PeerText.plain(it.version()),
                        Sizes.brief(it.capsuleId()),
                        size(it.bytes()),
                        size(it.cost() == null ? 0 : it.cost().updateBytes()),
                        size(it.cost() == null ? 0 : it.cost().firstDownloadBytes()),
                        it.held() ? "yes" : "no",
                        it.outcome() == null ? "-" : PeerText.plain(it.outcome()),
                        cause(it)));
        table.print(out, "");
        out.println(history.name() + " " + retention(history.retain()));
    }

    private static String size(long bytes) {
        return bytes == 0 ? "-" : Sizes.bytes(bytes);
    }

    private static String cause(RevisionJson revision) {
        if (revision.source().isEmpty()) {
            return revision.cause();
        }
        return revision.cause() + (revision.cause().equals("undo") ? " to " : " from ") + revision.source();
    }

    private static String retention(int retain) {
        return switch (retain) {
            case RolloutApi.RETAIN_ALL -> "keeps every release; publish with --retain to delete older ones";
            case 1 -> "keeps only its current release";
            default -> "keeps its last " + retain + " releases";
        };
    }

    public static String moved(LabelMoveJson move) {
        RevisionJson revision = move.revision();
        return move.name() + (move.changed() ? " now" : " already") + " names capsule "
                + Sizes.brief(revision.capsuleId())
                + (revision.version().isEmpty() ? "" : " (" + PeerText.plain(revision.version()) + ")")
                + ", as revision " + revision.revision()
                + (Visibility.PUBLIC.equals(revision.visibility())
                        ? "; every node of the mesh can read that capsule"
                        : "");
    }

    public static Optional<String> failedBefore(LabelMoveJson move) {
        return Optional.ofNullable(move.failedUnder())
                .map(it -> "warning: this release has failed on a server of " + it + "; mesh rollout undo --last-good "
                        + move.name() + " goes to the newest one that has completed");
    }

    /** Somebody who repeats an undo may mean to go back a second step. */
    public static Optional<String> undoneAlready(LabelMoveJson move) {
        return Optional.of(
                        "note: an earlier undo has led to this release; to go to another one, choose it from mesh rollout history "
                                + move.name() + ", and give it to mesh rollout undo --to")
                .filter(_ -> !move.changed() && move.revision().cause().equals("undo"));
    }

    /** Describes a command that has given new approvals to the release that the label names already. */
    public static Optional<String> renewed(LabelMoveJson move) {
        return Optional.of("the label now carries these approvals; mesh rollout status --wait " + move.name()
                        + " ends when its servers have accepted them")
                .filter(_ -> !move.changed());
    }

    /** Says that the node has not applied a publish token's {@code --retain}. */
    public static Optional<String> retainIgnored(LabelMoveJson move, @Nullable Integer asked) {
        return Optional.ofNullable(asked)
                .filter(it -> it != move.retain())
                .map(
                        _ -> "warning: " + move.name() + " "
                                + retention(move.retain()).replaceFirst(";.*", "")
                                + ", because a publish token cannot lower that, or keep fewer than two; give --retain once on the node's own machine");
    }

    /** A mistyped label would otherwise look like an update. A new zone has a notice of its own. */
    public static Optional<String> newLabel(LabelMoveJson move) {
        return move.changed() && move.revision().revision() == 1 && !move.zoneCreated()
                ? Optional.of(
                        "note: " + move.name()
                                + " is a new label, so only servers whose settings already declare it will get this release; check its spelling if you meant to update one")
                : Optional.empty();
    }

    public static Optional<String> pruned(LabelMoveJson move) {
        if (move.pruned() == 0) {
            return Optional.empty();
        }
        return Optional.of("the node deleted " + Plurals.count(move.pruned(), "older release") + ", because "
                + move.name() + " " + retention(move.retain()));
    }

    /** Says what each follower downloads because of this move. */
    public static Optional<String> cost(LabelMoveJson move) {
        return Optional.ofNullable(move.revision().cost())
                .filter(_ -> move.changed())
                .map(ReleaseText::cost);
    }

    private static String cost(ReleaseCostJson cost) {
        String first = size(cost.firstDownloadBytes());
        // After a small update, the node compresses the release only when the label has moved.
        boolean mayShrink =
                cost.updateBytes() < cost.firstDownloadBytes() && cost.firstDownloadBytes() == cost.unpatchedBytes();
        return cost.updateBytes() == 0
                ? "a first download costs " + first + ", with padding"
                : "the update costs each follower " + size(cost.updateBytes()) + " and a first download "
                        + (mayShrink ? "at most " : "") + first + ", with padding";
    }

    public static Optional<String> patchProblem(@Nullable String problem) {
        return Optional.ofNullable(problem)
                .map(it -> "note: a patch was not made, so followers may download more. " + PeerText.plain(it));
    }
}
