package org.nonos.mesh.apps.releases.label;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;

/**
 * Keeps a release that has failed or was undone from returning, unless the publisher names it. Approvals name their release, so a move that
 * carries some passes.
 */
public record FailedReleases(HistoryTable table, ReleaseStore store) {

    /** Checks an undo whose target the node has chosen. */
    public void checkUndo(LabelHistory history, Bytes32 capsule, MoveOptions options) {
        Optional<LabelName> failed = failedUnder(capsule, List.of(history));
        if (failed.isEmpty() || !options.approvals().isEmpty()) {
            return;
        }
        String name = history.name().text();
        // A publish token may neither learn of other labels nor name a target.
        boolean isToken = options.token().isPresent();
        String label = isToken && !failed.get().equals(history.name())
                ? "another label"
                : failed.get().text();
        throw refusal(
                history,
                capsule,
                "has failed on a server of " + label,
                "The command mesh rollout history " + name + " shows how each release has fared, and "
                        + (isToken ? "the node's operator can choose one" : "you can choose any of them")
                        + ", as in --to " + ShortId.print(lastGood(history).orElse(capsule))
                        + ". Over REST, the field is named to.");
    }

    /** Returns the newest release besides the present one that is not known to have failed. */
    private Optional<Bytes32> lastGood(LabelHistory history) {
        List<Revision> revisions = history.revisions();
        return revisions.reversed().stream()
                .map(Revision::capsule)
                .filter(it -> !it.equals(revisions.getLast().capsule())
                        && failedUnder(it, List.of(history)).isEmpty())
                .findFirst();
    }

    public void checkPromotion(LabelHistory source, LabelHistory target, Bytes32 capsule, MoveOptions options) {
        refuseUnlessNamed(target, capsule, failedUnder(capsule, List.of(source, target)), options);
    }

    /**
     * Checks an upload against the label's newest release with the same bytes, because a job that runs again gives them a new id. A release
     * that stays current although it has become unhealthy passes, since its publish changes nothing.
     */
    public void checkPublish(LabelHistory history, Bytes32 capsule, MoveOptions options) {
        // Most labels have no bad release, and their publishes need not ask the store about each revision.
        if (history.revisions().stream()
                .noneMatch(it -> it.outcome().hasFailed() || it.cause() == Revision.Cause.UNDO)) {
            return;
        }
        sameContent(history, capsule)
                .filter(it -> !(history.names(capsule) && history.outcomeOf(it).hasCompleted()))
                .ifPresent(it -> refuseUnlessNamed(
                        history,
                        it,
                        Optional.of(history.name())
                                .filter(_ -> history.outcomeOf(it).hasFailed()),
                        options));
    }

    private Optional<Bytes32> sameContent(LabelHistory history, Bytes32 capsule) {
        return store.find(capsule)
                .flatMap(upload -> history.revisions().reversed().stream()
                        .filter(it -> it.contents().bytes() == upload.bytes())
                        .map(Revision::capsule)
                        .distinct()
                        .filter(id -> store.find(id)
                                .filter(it -> it.content().equals(upload.content()))
                                .isPresent())
                        .findFirst());
    }

    /** The labels of the move decide if one of them has a result. Otherwise a failure under any label of this node counts. */
    private Optional<LabelName> failedUnder(Bytes32 capsule, List<LabelHistory> involved) {
        boolean hasResult = involved.stream().anyMatch(it -> it.outcomeOf(capsule) != Revision.Outcome.UNKNOWN);
        return (hasResult ? involved.stream() : table.names().stream().map(table::of))
                .filter(it -> it.outcomeOf(capsule).hasFailed())
                .map(LabelHistory::name)
                .findFirst();
    }

    private static void refuseUnlessNamed(
            LabelHistory history, Bytes32 capsule, Optional<LabelName> failedUnder, MoveOptions options) {
        boolean named =
                options.retry().filter(it -> ReleaseChoice.isIdOf(it, capsule)).isPresent()
                        || !options.approvals().isEmpty();
        if (!named && (failedUnder.isPresent() || history.wasUndone(capsule))) {
            throw refusal(
                    history,
                    capsule,
                    failedUnder
                            .map(it -> "has failed on a server of " + it.text())
                            .orElse("was undone there"),
                    "Publish a repair. If the cause was not in the release, repeat the command with --retry "
                            + ShortId.print(capsule) + " (retry over REST).");
        }
    }

    private static ZoneFailure refusal(LabelHistory history, Bytes32 capsule, String reason, String remedy) {
        return new ZoneFailure(
                ZoneFailure.Reason.KNOWN_BAD,
                history.name().text() + " was not moved, because the release " + ShortId.print(capsule) + " " + reason
                        + ". " + remedy);
    }
}
