package org.nonos.mesh.tests.model;

import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.owner.FileSource;
import org.nonos.mesh.apps.sharing.zone.owner.ShareAttempt;

/** Presses Ctrl-C at one moment of a share: while its files are read, or before one of the owner's requests. */
final class Interruption implements Consumer<ZoneRequest> {
    /** The cancellation arrives while the files are read, and the rest of them arrives too. */
    private static final int WHILE_READING = 0;

    /** The stream of files also breaks. */
    private static final int BROKEN_STREAM = 1;

    private static final int FIRST_REQUEST = 2;

    /** A small update reaches its commit point within this many moments. */
    private static final int EARLY_MOMENTS = 9;

    /** The longest share ends within this many moments. */
    private static final int ALL_MOMENTS = 24;

    private final ShareAttempt attempt;
    private final int moment;
    private int next = FIRST_REQUEST;

    Interruption(Step step, ShareAttempt attempt) {
        this.attempt = attempt;
        this.moment = step.has(Option.CANCEL) ? step.moment() : -1;
    }

    static int drawMoment(RandomGenerator random) {
        return random.nextInt(random.nextBoolean() ? EARLY_MOMENTS : ALL_MOMENTS);
    }

    FileSource around(FileSource files) {
        return sink -> {
            files.writeTo(sink);
            if (moment == WHILE_READING || moment == BROKEN_STREAM) {
                attempt.cancel();
            }
            if (moment == BROKEN_STREAM) {
                throw new ZoneFailure(ZoneFailure.Reason.BAD_INPUT, "The archive ends too early.");
            }
        };
    }

    @Override
    public void accept(ZoneRequest request) {
        if (next++ == moment) {
            attempt.cancel();
        }
    }

    /** Returns whether the user was told that the share is cancelled. A moment that the share did not reach comes after its end. */
    boolean hasCancelled() {
        return moment >= 0 && attempt.cancel() == ShareAttempt.Outcome.CANCELLED;
    }
}
