package org.nonos.mesh.tests.model;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.owner.ShareRequest;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.zone.Petname;

/**
 * One action of a user, or one accident. Every step is valid in every state, so any part of a sequence is a sequence.
 *
 * @param a chooses the name, or another subject
 * @param b chooses the file, the node or the variant
 * @param moment when a share is cancelled (see {@link Interruption}), or after how many writes a node is killed
 * @param options they apply only if the step shares
 */
record Step(Kind kind, int a, int b, int moment, Set<Option> options) {
    /** The number says how often a kind is drawn. */
    enum Kind {
        UPDATE(10),
        SHARE(3),
        FRESH(4),
        SERVE_ALONE(2),
        OVERFLOW(5),
        MOVE(3),
        EXCLUDE(3),
        OVERWRITE(2),
        CANCEL(7),
        UPLOAD(2),
        KEEP_WATCH(4),
        RUN_WATCH(5),
        WEB_ON(2),
        WEB_OFF(2),
        EDIT(1),
        DELETE(2),
        EMPTY_SOURCE(3),
        INTERRUPTED_GET(2),
        LABEL(1),
        UNDO(2),
        WITHDRAW(3),
        NEW_LINK(1),
        GET(3),
        FOLLOW(8),
        EDIT_COPY(2),
        BACK_UP(3),
        RESTORE(4),
        RECOVER(2),
        RECOVER_NAME(2),
        ROTATE(3),
        REVOKE(1),
        FILL_QUOTA(2),
        OFFLINE(5),
        CLOCK_JUMP(3),
        KILL(3),
        RESTART(2),
        REPAIR(9),
        WAIT(6);

        final int weight;

        Kind(int weight) {
            this.weight = weight;
        }
    }

    Step(Kind kind) {
        this(kind, 0, 0, 0, Set.of());
    }

    boolean has(Option option) {
        return options.contains(option);
    }

    Step without(Option option) {
        Set<Option> rest = new TreeSet<>(options);
        rest.remove(option);
        return new Step(kind, a, b, moment, rest);
    }

    /** Most steps concern one zone. */
    String name() {
        return a < 9 ? "x" : "y";
    }

    String folder() {
        return has(Option.OTHER_FOLDER) ? "other-" + name() : name();
    }

    String file() {
        return List.of("a", "b", "pay.csv", "d/c").get(b % 4);
    }

    ShareRequest request() {
        return new ShareRequest(
                Optional.of(new Petname(name())),
                valueIf(Option.FOR_AN_HOUR, Intervals.HOUR).or(() -> valueIf(Option.FOR_A_MONTH, 30 * Intervals.DAY)),
                valueIf(Option.NO_COPIES, 0)
                        .or(() -> valueIf(Option.ONE_COPY, 1))
                        .or(() -> valueIf(Option.FIVE_COPIES, 5)),
                false,
                has(Option.FRESH),
                has(Option.FORCE),
                has(Option.DIRECT) ? DirectChoice.DIRECT : DirectChoice.REMEMBERED,
                Optional.empty());
    }

    private <T> Optional<T> valueIf(Option option, T value) {
        return has(option) ? Optional.of(value) : Optional.empty();
    }

    @Override
    public String toString() {
        return kind + " " + a + " " + b + (options.isEmpty() ? "" : " " + options)
                + (has(Option.CANCEL) || kind == Kind.KILL ? " at " + moment : "");
    }
}
