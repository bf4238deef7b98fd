package org.nonos.mesh.state.service.publish;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Decides which uploads may run. An upload that has a place codes several generations at once.
 *
 * <p>An upload from a pipe may pause for an hour, and must not keep others out meanwhile. When a place is needed, a paused upload
 * therefore loses its place and continues with one generation at a time. When too many have lost their places, the one that has
 * paused longest is ended.
 */
final class PublishPlaces {

    /** A newcomer waits a little longer than this, so that it is never refused because of uploads that paused before it came. */
    static final long PAUSE_MILLIS = 1_000;

    /** After a pause of this length, an upload may lose its reserved disk space, or be ended. */
    static final long LONG_PAUSE_MILLIS = 10_000;

    /** Each of these holds one generation, which has at most 512 KiB with its parity. */
    static final int MAX_WITHOUT_PLACE = 16;

    private static final long WAIT_MILLIS = 1_500;
    private static final long RECHECK_MILLIS = 100;
    private static final int MAX_WAITING = 64;

    private final Semaphore places;
    private final LongSupplier steadyMillis;
    private final AtomicInteger waiting = new AtomicInteger();
    private final Set<Upload> placed = new HashSet<>();
    private final Set<Upload> withoutPlace = new HashSet<>();

    /** An upload as far as places are concerned. No method blocks, and any thread may call them. */
    interface Upload {

        /** Returns for how long the upload has waited for its client, or 0 while the node works on it. */
        long pausedMillis(long nowMillis);

        /** Frees the memory that only serves speed. */
        void slowDown();

        /** Gives up the disk space that is reserved for the bytes that have not arrived. */
        void dropReservation();

        /** Refuses the upload, after which its owner calls {@link #leave}. */
        void end();
    }

    PublishPlaces(int count, LongSupplier steadyMillis) {
        this.places = new Semaphore(count);
        this.steadyMillis = steadyMillis;
    }

    /** Waits briefly for a place, and returns false if there is none. {@link #occupy} or {@link #giveBack} must follow a success. */
    boolean take() throws InterruptedException {
        try {
            long attempts = waiting.incrementAndGet() > MAX_WAITING ? 0 : WAIT_MILLIS / RECHECK_MILLIS;
            for (long attempt = 0; attempt < attempts; attempt++) {
                if (tryTake() || places.tryAcquire(RECHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                    return true;
                }
            }
            return tryTake();
        } finally {
            waiting.decrementAndGet();
        }
    }

    /** Takes a free place or that of a paused upload, without waiting. */
    synchronized boolean tryTake() {
        if (places.tryAcquire()) {
            return true;
        }
        Optional<Upload> paused = longestPaused(placed, PAUSE_MILLIS);
        if (paused.isEmpty() || (withoutPlace.size() >= MAX_WITHOUT_PLACE && !endLongestPaused())) {
            return false;
        }
        placed.remove(paused.get());
        withoutPlace.add(paused.get());
        paused.get().slowDown();
        return true;
    }

    private boolean endLongestPaused() {
        Optional<Upload> longest = longestPaused(withoutPlace, LONG_PAUSE_MILLIS);
        longest.ifPresent(upload -> {
            withoutPlace.remove(upload);
            upload.end();
        });
        return longest.isPresent();
    }

    private Optional<Upload> longestPaused(Set<Upload> uploads, long leastMillis) {
        long now = steadyMillis.getAsLong();
        return uploads.stream()
                .filter(upload -> upload.pausedMillis(now) >= leastMillis)
                .max(Comparator.comparingLong(upload -> upload.pausedMillis(now)));
    }

    /** Frees the disk space that uploads have reserved before a long pause. They claim it again as their bytes arrive. */
    synchronized void dropPausedReservations() {
        long now = steadyMillis.getAsLong();
        Stream.concat(placed.stream(), withoutPlace.stream())
                .filter(upload -> upload.pausedMillis(now) >= LONG_PAUSE_MILLIS)
                .forEach(Upload::dropReservation);
    }

    synchronized void occupy(Upload upload) {
        placed.add(upload);
    }

    void giveBack() {
        places.release();
    }

    synchronized void leave(Upload upload) {
        withoutPlace.remove(upload);
        if (placed.remove(upload)) {
            giveBack();
        }
    }
}
