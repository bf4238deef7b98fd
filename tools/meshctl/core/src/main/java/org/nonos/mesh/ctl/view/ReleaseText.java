package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.util.Optional;
import org.nonos.mesh.admin.rollout.LabelMoveJson;
import org.nonos.mesh.admin.rollout.ReleaseHistoryJson;
import org.nonos.mesh.admin.rollout.RevisionJson;
import org.nonos.mesh.admin.rollout.RolloutApi;

/** Describes the releases of a label to its publisher. */
public final class ReleaseText {
    private ReleaseText() {}

    public static void print(ReleaseHistoryJson history, PrintStream out) {
        Table table = new Table("REVISION", "DATE", "VERSION", "CAPSULE", "SIZE", "HERE", "CAUSE");
        history.revisions()
                .forEach(it -> table.row(
                        it.revision() + (it.current() ? " (current)" : ""),
                        ZoneText.time(it.atMillis()),
                        it.version().isEmpty() ? "-" : PeerText.plain(it.version()),
                        Sizes.brief(it.capsuleId()),
                        it.bytes() == 0 ? "-" : Sizes.bytes(it.bytes()),
                        it.held() ? "yes" : "no",
                        cause(it)));
        table.print(out, "");
        out.println(history.name() + " " + retention(history.retain()));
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
                + ", as revision " + revision.revision();
    }

    /** A mistyped label would otherwise look like an update. A new zone has a notice of its own. */
    public static Optional<String> newLabel(LabelMoveJson move) {
        return move.changed() && move.revision().revision() == 1 && !move.zoneCreated()
                ? Optional.of("note: " + move.name()
                        + " is a new label, so no server follows it yet; check its spelling if you meant to update one")
                : Optional.empty();
    }

    public static Optional<String> pruned(LabelMoveJson move) {
        if (move.pruned() == 0) {
            return Optional.empty();
        }
        return Optional.of(
                "the node deleted " + move.pruned() + (move.pruned() == 1 ? " older release" : " older releases")
                        + ", because " + move.name() + " " + retention(move.retain()));
    }
}
