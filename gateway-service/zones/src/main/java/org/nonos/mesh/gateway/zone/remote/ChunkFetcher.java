package org.nonos.mesh.gateway.zone.remote;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.ZoneEvent;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.message.ChunkId;
import org.nonos.mesh.gateway.zone.message.ChunkVerifier;
import org.nonos.mesh.gateway.zone.message.PackChunk;
import org.nonos.mesh.gateway.zone.message.ZoneReply;
import org.nonos.mesh.gateway.zone.message.ZoneRequest;
import org.nonos.mesh.zone.ZoneId;

/**
 * Fetches and verifies chunks of one zone over several legs, each with a virtual thread that ends when it has no work. It
 * reports nobody to trust. Thread-safe; callers bound how much they request.
 */
public final class ChunkFetcher {
    private static final int LEGS = 3;
    private static final int MAX_LEGS = 6;
    private static final int WINDOW = 16;

    /** After so long another leg asks for a late chunk too, and a stalled fetch opens another leg. */
    private static final long HEDGE_MILLIS = 2 * Intervals.SECOND;

    private static final long IDLE_MILLIS = 5 * Intervals.SECOND;
    private static final long TIMEOUT_MILLIS = Intervals.MINUTE;
    private static final long POLL_MILLIS = 200;

    /** A chunk that was requested. All who want it at the same time share one. */
    public static final class Pending {
        private final ChunkId id;
        private @Nullable PackChunk chunk;
        private int users;
        private int legs;
        private long askedAtMillis;

        private Pending(ChunkId id) {
            this.id = id;
        }
    }

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final Isolation isolation;
    private final ZoneId zone;
    private final HolderRanking holders;
    private final ChunkVerifier verifier = new ChunkVerifier();
    private final SequencedMap<ChunkId, Pending> wanted = new LinkedHashMap<>();
    private int legs;
    private long fetchedBytes;
    private long failures;

    /** @param holders best first */
    public ChunkFetcher(
            ZoneContext context, ZoneNetwork network, Isolation isolation, ZoneId zone, List<Destination> holders) {
        this.context = context;
        this.network = network;
        this.isolation = isolation;
        this.zone = zone;
        this.holders = new HolderRanking(context, holders);
    }

    public synchronized Pending request(ChunkId id) {
        Pending pending = wanted.computeIfAbsent(id, Pending::new);
        pending.users++;
        if (wanted.size() % (WINDOW / 2) == 0) {
            notifyAll();
        }
        return pending;
    }

    /** At most once for each request, and not after {@link #await}. */
    public synchronized void cancel(Pending pending) {
        if (--pending.users == 0) {
            wanted.remove(pending.id, pending);
        }
    }

    /** @throws ZoneFailure to all who wait, when every holder has failed, or none has sent anything for a minute */
    public synchronized PackChunk await(Pending pending) {
        if (pending.chunk == null && pending.legs == 0) {
            wanted.putFirst(pending.id, pending);
            notifyAll();
        }
        long failuresBefore = failures;
        long progressAtMillis = context.steadyMillis();
        for (long seenBytes = fetchedBytes; pending.chunk == null; pause()) {
            if (seenBytes != fetchedBytes) {
                seenBytes = fetchedBytes;
                progressAtMillis = context.steadyMillis();
            }
            long stalledMillis = context.steadyMillis() - progressAtMillis;
            if (failures == failuresBefore
                    && (stalledMillis > TIMEOUT_MILLIS || (legs == 0 && holders.isExhausted()))) {
                failures++;
                holders.forgetFailures();
                notifyAll();
            }
            if (failures != failuresBefore) {
                cancel(pending);
                throw new ZoneFailure(
                        ZoneFailure.Reason.UNREACHABLE,
                        "The link is valid, but no node that has its files could be reached; try again when its owner or a mirror is online.");
            }
            openLegs(Math.min(LEGS, Math.ceilDiv(wanted.size(), WINDOW)) + stalledMillis / HEDGE_MILLIS);
        }
        return pending.chunk;
    }

    /** What the legs have received, proofs included. */
    public synchronized long fetchedBytes() {
        return fetchedBytes;
    }

    private void openLegs(long count) {
        while (legs < Math.min(MAX_LEGS, count)) {
            Optional<HolderRanking.Candidate> holder = holders.choose();
            if (holder.isEmpty()) {
                return;
            }
            int number = holder.get().legs.nextClearBit(0);
            holder.get().legs.set(number);
            legs++;
            Thread.ofVirtual().name("mesh-zone-leg").start(() -> runLeg(holder.get(), number));
        }
    }

    private void runLeg(HolderRanking.Candidate holder, int number) {
        Deque<Pending> inFlight = new ArrayDeque<>();
        boolean idle = false;
        try (ZoneConnection connection = network.open(holder.destination, isolation.withLeg(number))) {
            for (List<ZoneRequest> batch = take(inFlight); !inFlight.isEmpty(); batch = take(inFlight)) {
                connection.send(batch);
                if (!(connection.receive() instanceof ZoneReply.Chunk(PackChunk chunk))) {
                    throw new IOException("the holder refused");
                }
                deliver(holder, inFlight, chunk, verifier.verifies(inFlight.element().id, chunk));
            }
            idle = true;
        } catch (IOException e) {
            // Other legs take over, and whoever waits learns when none is left.
        } finally {
            endLeg(holder, number, inFlight, idle);
        }
    }

    /** Refills a leg's window once half of it is free. An idle leg waits a while for work. */
    private synchronized List<ZoneRequest> take(Deque<Pending> inFlight) {
        List<ZoneRequest> batch = new ArrayList<>();
        long idleUntilMillis = context.steadyMillis() + IDLE_MILLIS;
        while (inFlight.size() <= WINDOW / 2) {
            long now = context.steadyMillis();
            boolean mayHedge = inFlight.isEmpty();
            for (Pending pending : wanted.values()) {
                if (inFlight.size() < WINDOW
                        && (pending.legs == 0 || (mayHedge && now - pending.askedAtMillis >= HEDGE_MILLIS))) {
                    pending.legs++;
                    pending.askedAtMillis = now;
                    inFlight.add(pending);
                    batch.add(new ZoneRequest.GetChunk(zone, pending.id));
                }
            }
            if (!inFlight.isEmpty() || now >= idleUntilMillis) {
                break;
            }
            pause();
        }
        return batch;
    }

    private synchronized void deliver(
            HolderRanking.Candidate holder, Deque<Pending> inFlight, PackChunk chunk, boolean verified)
            throws IOException {
        if (!verified) {
            holder.lied();
            throw new IOException("the holder sent a false chunk");
        }
        Pending pending = inFlight.remove();
        pending.chunk = chunk;
        wanted.remove(pending.id, pending);
        holder.delivered();
        fetchedBytes += PackChunk.BYTES;
        context.count(ZoneEvent.CHUNK_FETCHED);
        notifyAll();
    }

    private synchronized void endLeg(
            HolderRanking.Candidate holder, int number, Deque<Pending> inFlight, boolean idle) {
        inFlight.forEach(pending -> pending.legs--);
        holder.legs.clear(number);
        legs--;
        if (!idle) {
            holders.failed(holder);
        }
        notifyAll();
    }

    /** Both callers loop. */
    @SuppressWarnings("WaitNotInLoop")
    private void pause() {
        try {
            wait(POLL_MILLIS);
        } catch (InterruptedException e) {
            throw ZoneFailure.interrupted();
        }
    }
}
