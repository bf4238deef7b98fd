package org.nonos.mesh.routing;

/**
 * Watches whether the user of a circuit gets any answer. The last hop confirms each stream at once, and the gateway reports both the
 * opening of a circuit's only stream and that confirmation. Times are those of the steady clock.
 */
final class FirstAnswer {

    static final long TIMEOUT_MILLIS = 5_000;

    private enum Stage {
        NO_STREAM,
        AWAITED,
        OVERDUE,
        OVER
    }

    private Stage stage = Stage.OVER;
    private long bytesAtOpening;
    private long openedAtMillis;

    void lent() {
        stage = Stage.NO_STREAM;
    }

    /** Takes a report of the gateway, and returns whether it shows the first answer to the present user. */
    boolean arrives(RoutingInput.CircuitUse use, long nowMillis) {
        if (stage == Stage.NO_STREAM && use.openStreams() > 0) {
            stage = Stage.AWAITED;
            bytesAtOpening = use.bytesIn();
            openedAtMillis = nowMillis;
        } else if ((stage == Stage.AWAITED || stage == Stage.OVERDUE) && use.bytesIn() > bytesAtOpening) {
            stage = Stage.OVER;
            return true;
        }
        return false;
    }

    /** Returns true once, when the answer is overdue. */
    boolean timesOut(long nowMillis) {
        boolean due = nowMillis >= dueAtMillis();
        stage = due ? Stage.OVERDUE : stage;
        return due;
    }

    boolean isAwaited() {
        return stage == Stage.AWAITED;
    }

    long dueAtMillis() {
        return isAwaited() ? openedAtMillis + TIMEOUT_MILLIS : Long.MAX_VALUE;
    }
}
