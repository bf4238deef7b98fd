package org.nonos.mesh.gateway.service.stream;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.stream.Slice;

/** What a bonded stream has for its local program: bytes, room and its end. Guarded by the stream's lock. */
final class LocalDelivery {
    /** For the other end to acknowledge what it has, when both programs are done. */
    private static final long LAST_WORD_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Arrivals arrivals = new Arrivals();
    private final Runnable whenOver;
    private Runnable changed = () -> {};
    private boolean awaitsRoom;
    private boolean finished;
    private boolean heardEnd;
    private boolean failing;
    private boolean over;
    /** When the later of the two programs finished. */
    private long doneAtNanos;

    LocalDelivery(Runnable whenOver) {
        this.whenOver = whenOver;
    }

    // From the program

    void onChange(Runnable told) {
        changed = told;
    }

    void sent(boolean roomLeft) {
        awaitsRoom = !roomLeft;
    }

    void finished() {
        finished = true;
        doneAtNanos = System.nanoTime();
    }

    void failing() {
        failing = true;
    }

    @Nullable
    Slice poll() {
        return arrivals.poll();
    }

    StreamEnd.Outcome outcome() {
        if (!arrivals.isEmpty()) {
            return StreamEnd.Outcome.OPEN;
        }
        if (heardEnd) {
            return over ? StreamEnd.Outcome.OVER : StreamEnd.Outcome.ENDED;
        }
        return over ? StreamEnd.Outcome.BROKEN : StreamEnd.Outcome.OPEN;
    }

    // From the stream

    void add(Slice bytes) {
        arrivals.add(bytes);
        changed.run();
    }

    boolean awaitsRoom() {
        return awaitsRoom;
    }

    void roomCame() {
        awaitsRoom = false;
        changed.run();
    }

    void heardEnd() {
        heardEnd = true;
        doneAtNanos = System.nanoTime();
        changed.run();
    }

    void over() {
        over = true;
        if (failing) {
            arrivals.clear();
        }
        whenOver.run();
        changed.run();
    }

    boolean isOver() {
        return over;
    }

    boolean lastWordIsOverdue() {
        return !over && finished && heardEnd && System.nanoTime() - doneAtNanos > LAST_WORD_NANOS;
    }
}
