package org.nonos.mesh.apps.releases.label;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Finds the release that a publisher means by a revision's number or by a short id. */
public final class ReleaseChoice {
    private ReleaseChoice() {}

    /** Returns the revision to which an undo goes back. Without a number or an id, that is the previous release, or the current one if an undo has led there. */
    public static Revision forUndo(LabelHistory history, Optional<Long> number, Optional<String> id) {
        if (number.isPresent() && id.isPresent()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT, "Give either a revision or a capsule's id, but not both.");
        }
        if (number.isPresent()) {
            return history.revisions().stream()
                    .filter(it -> it.number() == number.get())
                    .findFirst()
                    .orElseThrow(() -> lacks(history, "revision " + number.get()));
        }
        if (id.isPresent()) {
            return TypedId.parse(id.get())
                    .asOptional()
                    .or(() -> single(history.matching(shortId(id.get()))))
                    .flatMap(history::revisionOf)
                    .orElseThrow(() -> lacks(history, "release with that id"));
        }
        if (history.endsWithUndo()) {
            return history.current().orElseThrow();
        }
        Revision previous = history.previous().orElseThrow(() -> lacks(history, "earlier release"));
        if (history.mayHaveGapAfter(previous.number())) {
            throw ZoneFailure.conflict(
                    ErrorCodes.VERSION_CHANGED,
                    "This node did not record the last move of "
                            + history.name().text()
                            + ", for example because it was restored from a backup, so releases may be missing after revision "
                            + previous.number() + ". Choose a release with --to-revision " + previous.number()
                            + ", or find it with mesh capsule list and give --to ID.");
        }
        return previous;
    }

    /** Returns the newest revision that has completed, unless its release has since been refused or undone. That is the current one only while it is healthy. */
    public static Revision lastGood(LabelHistory history) {
        return history.revisions().reversed().stream()
                .filter(it -> it.outcome().hasCompleted()
                        && history.outcomeOf(it.capsule()).hasCompleted()
                        && !history.wasUndone(it.capsule()))
                .filter(it ->
                        !history.names(it.capsule()) || history.outcomeOf(it.capsule()) == Revision.Outcome.COMPLETE)
                .findFirst()
                .orElseThrow(
                        () -> lacks(history, "release that has completed on the servers that follow with --report"));
    }

    /** Returns the capsule with this id if the history lacks it, but may have missed its release. */
    public static Optional<Bytes32> inGap(LabelHistory history, String id, ReleaseStore store) {
        if (!history.mayHaveGapAfter(0)) {
            return Optional.empty();
        }
        return TypedId.parse(id)
                .asOptional()
                .or(() -> find(shortId(id), history, store))
                .filter(it -> history.revisionOf(it).isEmpty());
    }

    /** The label's own releases come first, so that a stranger cannot make their short ids ambiguous. */
    public static Bytes32 expand(ShortId id, LabelHistory history, ReleaseStore store) {
        return find(id, history, store)
                .orElseThrow(
                        () -> new ZoneFailure(
                                ZoneFailure.Reason.NO_SUCH_CAPSULE,
                                "This node knows no capsule whose id begins with " + id.digits()
                                        + ". Check it with mesh capsule list, or give the whole id and --allow-missing (allowMissing over REST)."));
    }

    /** Returns whether the text is the whole or short id of this capsule. */
    public static boolean isIdOf(String typed, Bytes32 capsule) {
        return TypedId.parse(typed)
                .asOptional()
                .map(capsule::equals)
                .orElseGet(() -> shortId(typed).matches(capsule.hex()));
    }

    private static Optional<Bytes32> find(ShortId id, LabelHistory history, ReleaseStore store) {
        return single(history.matching(id)).or(() -> single(store.matching(id)));
    }

    private static ShortId shortId(String typed) {
        return ShortId.of(typed)
                .orElseThrow(() -> new ZoneFailure(
                        ZoneFailure.Reason.BAD_INPUT,
                        "Give at least the first 8 hexadecimal digits of the capsule's id."));
    }

    private static Optional<Bytes32> single(List<Bytes32> matches) {
        if (matches.size() > 1) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    "That short id is ambiguous, because it matches both "
                            + matches.get(0).hex() + " and " + matches.get(1).hex() + ". Give more digits.");
        }
        return matches.stream().findFirst();
    }

    private static ZoneFailure lacks(LabelHistory history, String what) {
        String name = history.name().text();
        return new ZoneFailure(
                ZoneFailure.Reason.NOT_FOUND,
                "The history of " + name + " has no " + what + "; mesh rollout history " + name
                        + " shows what it has.");
    }
}
