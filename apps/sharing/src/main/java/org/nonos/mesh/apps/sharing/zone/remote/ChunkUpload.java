package org.nonos.mesh.apps.sharing.zone.remote;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;

/** Sends chunks to a mirror over one or several legs, each on a thread of its own. {@link UploadSchedule} decides. */
final class ChunkUpload {
    /** 4 kB/s: a mirror cannot hold an upload up for longer by answering slowly. */
    private static final long MAX_MILLIS_PER_CHUNK = 16 * Intervals.SECOND;

    /** At 64 kbit/s, three legs need almost two minutes for the four chunks that a mirror confirms together. */
    private static final long FIRST_MILLIS = 3 * Intervals.MINUTE;

    /** Opens the leg of that number. */
    @FunctionalInterface
    interface Legs {
        ZoneConnection open(int number) throws IOException;
    }

    /** The result of an upload, which the thread of a leg hands to the caller's thread. */
    @FunctionalInterface
    private interface Outcome {
        Optional<ZoneReply> get() throws IOException;
    }

    private final ZoneContext context;
    private final List<ChunkId> chunks;
    private final Predicate<ChunkId> gate;
    private final Function<ChunkId, ZoneRequest> requests;
    private final IntConsumer progress;
    private final int legs;
    private final UploadSchedule schedule;
    private final Mailbox<Outcome> outcome;
    private long deadlineMillis;
    private int confirmed;
    private int lostLegs;
    private volatile boolean over;

    /**
     * @param gate is asked before each chunk is sent, and stops the upload by returning false
     * @param progress is told how many are confirmed
     */
    ChunkUpload(
            ZoneContext context,
            List<ChunkId> chunks,
            Predicate<ChunkId> gate,
            Function<ChunkId, ZoneRequest> requests,
            IntConsumer progress,
            int legs) {
        this.context = context;
        this.chunks = chunks;
        this.gate = gate;
        this.requests = requests;
        this.progress = progress;
        this.legs = legs;
        this.schedule = new UploadSchedule(chunks.size(), legs);
        this.outcome = context.executor().newMailbox();
        this.deadlineMillis = context.steadyMillis() + FIRST_MILLIS;
    }

    /**
     * Returns DONE once all are confirmed, or the first other reply; BUSY if the mirror is too slow; nothing if the gate has
     * stopped the upload.
     *
     * @throws IOException if all legs have broken
     */
    Optional<ZoneReply> run(Legs source) throws IOException {
        try {
            IntStream.range(0, legs).forEach(leg -> context.executor().execute(() -> runLeg(leg, source)));
            return outcome.take().get();
        } finally {
            over = true;
        }
    }

    private void runLeg(int leg, Legs source) {
        Queue<Integer> inFlight = new ArrayDeque<>();
        try (ZoneConnection connection = source.open(leg)) {
            while (!over) {
                List<Integer> batch = schedule.take(leg, inFlight.size());
                inFlight.addAll(batch);
                if (inFlight.isEmpty()) {
                    return;
                }
                if (batch.isEmpty()) {
                    ZoneReply reply = connection.receive();
                    replied(leg, inFlight.remove(), reply);
                } else if (!batch.stream().map(chunks::get).allMatch(gate)) {
                    end(Optional::empty);
                } else {
                    connection.send(
                            batch.stream().map(chunks::get).map(requests).toList());
                }
            }
        } catch (IOException e) {
            lose(inFlight);
        } catch (RuntimeException e) {
            end(() -> {
                throw e;
            });
        }
    }

    private synchronized void replied(int leg, int chunk, ZoneReply reply) {
        if (!(reply instanceof ZoneReply.Done)) {
            end(() -> Optional.of(reply));
        } else if (context.steadyMillis() > deadlineMillis) {
            end(() -> Optional.of(ZoneReply.Refusal.BUSY));
        } else if (!over && schedule.confirmed(leg, chunk)) {
            deadlineMillis += MAX_MILLIS_PER_CHUNK;
            context.count(ZoneEvent.CHUNK_UPLOADED);
            progress.accept(++confirmed);
            if (confirmed == chunks.size()) {
                end(() -> Optional.of(reply));
            }
        }
    }

    private synchronized void lose(Collection<Integer> inFlight) {
        schedule.legLost(inFlight);
        if (++lostLegs == legs) {
            end(() -> {
                throw new IOException("all legs have broken");
            });
        }
    }

    private synchronized void end(Outcome result) {
        if (!over) {
            over = true;
            outcome.put(result);
        }
    }
}
