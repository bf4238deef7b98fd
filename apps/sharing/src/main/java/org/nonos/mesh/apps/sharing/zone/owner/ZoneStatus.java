package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.List;
import java.util.function.Predicate;
import org.nonos.mesh.zone.ZoneHead;

/**
 * How an owned zone stands since the node started.
 *
 * @param directories how many are known to have the head
 * @param sentBytes of {@code totalBytes}, in the upload that runs
 */
public record ZoneStatus(
        State state, int directories, long sentBytes, long totalBytes, List<OwnerWarning> problems, boolean overtaken) {

    /** Who can serve the zone. */
    public enum State {
        PLACING,
        MIRRORED,
        WAITING,
        LOCAL,
        LABELS,
        UNAVAILABLE,
        EXPIRED,
        WITHDRAWN
    }

    static ZoneStatus placing(long sentBytes, long totalBytes) {
        return new ZoneStatus(State.PLACING, 0, sentBytes, totalBytes, List.of(), false);
    }

    static ZoneStatus of(ZoneFacts facts, int directories, List<OwnerWarning> problems) {
        return new ZoneStatus(
                stateOf(facts),
                directories,
                0,
                0,
                List.copyOf(problems),
                facts.zone().isOvertaken());
    }

    /** Returns the problems as sentences for people. */
    public List<String> warnings() {
        return problems.stream().map(OwnerWarning::sentence).toList();
    }

    /** Returns whether the link may show other files than its owner intends, although this node has stored the change. */
    public boolean isIncomplete() {
        return problems.stream().anyMatch(OwnerWarning::leavesChangeIncomplete);
    }

    public boolean has(OwnerWarning.Kind kind) {
        return problems.stream().anyMatch(it -> it.kind() == kind);
    }

    ZoneStatus without(Predicate<OwnerWarning> obsolete) {
        return new ZoneStatus(
                state,
                directories,
                sentBytes,
                totalBytes,
                problems.stream().filter(obsolete.negate()).toList(),
                overtaken);
    }

    private static State stateOf(ZoneFacts facts) {
        OwnedZone zone = facts.zone();
        if (facts.staged()) {
            // A visit ends with a staged share only if its commit has failed.
            return State.UNAVAILABLE;
        }
        ZoneHead head = zone.head();
        if (!facts.isLive()) {
            return head.isWithdrawn() ? State.WITHDRAWN : State.EXPIRED;
        }
        if (zone.isWaiting()) {
            return State.WAITING;
        }
        if (head.packs().isEmpty()) {
            return State.LABELS;
        }
        if (!zone.holders().isEmpty()) {
            return State.MIRRORED;
        }
        return facts.served() ? State.LOCAL : State.UNAVAILABLE;
    }
}
