package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;

/** Decides which leg of an upload sends which chunk. Chunks are numbered in the order in which the mirror stores them. Thread-safe. */
final class UploadSchedule {
    /** Chunks in one write: they leave no cell half empty, and the mirror confirms them together. */
    private static final int BATCH = 4;

    private final int chunks;
    private final int legs;
    private final LegWindows windows = new LegWindows();

    /** Sent and not confirmed. */
    private final NavigableSet<Integer> open = new TreeSet<>();

    private final NavigableSet<Integer> lost = new TreeSet<>();
    private final BitSet repeated = new BitSet();
    private int next;

    UploadSchedule(int chunks, int legs) {
        this.chunks = chunks;
        this.legs = legs;
    }

    /** Empty if the leg is to wait for a confirmation; with nothing in flight, only at the end. */
    synchronized List<Integer> take(int leg, int inFlight) {
        int room = Math.min(BATCH, windows.room(leg, inFlight, legs, BATCH));
        List<Integer> batch = new ArrayList<>();
        while (batch.size() < room && !lost.isEmpty()) {
            batch.add(lost.removeFirst());
        }
        int end = Math.min(chunks, (open.isEmpty() ? next : open.first()) + ZoneRequest.PutChunk.MAX_AHEAD);
        for (; batch.size() < room && next < end; next++) {
            open.add(next);
            batch.add(next);
        }
        // An idle leg repeats what the others are late with, so none that stalls can stop the upload.
        if (batch.isEmpty() && inFlight == 0) {
            // At the end it works towards the slow leg, which is about to deliver its oldest.
            (next == chunks ? open.reversed() : open)
                    .stream()
                            .sorted(Comparator.comparing(repeated::get))
                            .limit(Math.min(room, BATCH / 2))
                            .forEach(batch::add);
            batch.forEach(repeated::set);
        }
        return batch;
    }

    /** Returns whether that is news. */
    synchronized boolean confirmed(int leg, int chunk) {
        windows.delivered(leg);
        lost.remove(chunk);
        return open.remove(chunk);
    }

    synchronized void legLost(Collection<Integer> inFlight) {
        inFlight.stream().filter(open::contains).forEach(lost::add);
    }
}
