package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.protocol.core.Effects;

/** Decides which holder is asked for which chunk of a zone, and when (docs/spec/mirrors.md, Fetching). It reports nobody to trust. */
final class FetchCore {
    private static final int LEGS = 3;
    private static final int MAX_LEGS = 6;
    private static final int CHUNKS_PER_LEG = 16;
    private static final int BATCH = 8;

    /** How long requests that nobody waits for are held back to fill a batch, since each write takes a whole cell. */
    private static final long BATCH_MILLIS = 200;

    /** Each such time without a chunk opens another leg. */
    private static final long STALL_MILLIS = 2 * Intervals.SECOND;

    private static final long IDLE_MILLIS = 5 * Intervals.SECOND;
    private static final long TIMEOUT_MILLIS = Intervals.MINUTE;
    /** On a slow line, a silence lasts this much longer before it counts, because chunks wait behind each other. */
    private static final long SLOW_LINE_MILLIS = 2 * Intervals.MINUTE;

    /** A leg that has brought a chunk within this time is not on a slow line, whatever other paths of the node do. */
    private static final long FAST_CHUNK_MILLIS = 3 * Intervals.SECOND;

    private static final long NEVER = Long.MAX_VALUE;

    private static final class Leg {
        final long id;
        final HolderRanking.Candidate holder;
        final int circuit;
        final Queue<WantedChunks.Wanted> inFlight = new ArrayDeque<>();
        final LegPace pace = new LegPace();
        long closeAtMillis = NEVER;

        Leg(long id, HolderRanking.Candidate holder, int circuit) {
            this.id = id;
            this.holder = holder;
            this.circuit = circuit;
        }
    }

    private final HolderRanking holders;
    private final LegWindows windows = new LegWindows();
    private final BitSet circuits = new BitSet();
    private final WantedChunks wanted = new WantedChunks();
    private final Map<Long, Leg> legs = new HashMap<>();

    /** The legs that have no effect outstanding. */
    private final Queue<Leg> idle = new ArrayDeque<>();

    private final SequencedMap<ChunkRequest, Long> awaitedSinceMillis = new LinkedHashMap<>();
    private long nextLeg;
    private long receivedAtMillis = Long.MIN_VALUE;
    private long slowAtMillis = Long.MIN_VALUE;
    private long wakeAtMillis = NEVER;

    FetchCore(HolderRanking holders) {
        this.holders = holders;
    }

    /** @param now milliseconds of the steady clock */
    void step(FetchInput input, long now, Effects<FetchEffect> out) {
        if (apply(input, now, out)) {
            reviewIdleLegs(now, out);
            if (!awaitedSinceMillis.isEmpty()) {
                openLegsOrFail(now, out);
            }
        }
        long dueMillis = Math.min(idleDueMillis(now), stallDueMillis(now));
        if (dueMillis < wakeAtMillis) {
            wakeAtMillis = dueMillis;
            out.add(new FetchEffect.Wake(dueMillis));
        }
    }

    /** Returns whether the input is a reason to act now. */
    private boolean apply(FetchInput input, long now, Effects<FetchEffect> out) {
        switch (input) {
            case FetchInput.Request(ChunkRequest request) -> {
                wanted.add(request);
                return wanted.size() % BATCH == 0;
            }
            case FetchInput.Await(ChunkRequest request) -> {
                if (!wanted.prioritise(request)) {
                    return false;
                }
                awaitedSinceMillis.put(request, now);
            }
            case FetchInput.Cancel(ChunkRequest request) -> {
                wanted.cancel(request);
                awaitedSinceMillis.remove(request);
                return false;
            }
            case FetchInput.Ready(long leg) -> refill(leg(leg), now, out);
            case FetchInput.Received(long leg, PackChunk chunk) -> received(leg(leg), chunk, now, out);
            case FetchInput.Lost(long leg, boolean lied) -> lost(leg(leg), lied, now);
            case FetchInput.LineSlow() -> {
                if (legs.values().stream().noneMatch(it -> it.pace.deliversWithin(FAST_CHUNK_MILLIS))) {
                    slowAtMillis = now;
                    wanted.lineWasSlow(now, SLOW_LINE_MILLIS);
                }
                return false;
            }
            case FetchInput.Tick(long dueMillis) -> {
                if (dueMillis != wakeAtMillis) {
                    return false;
                }
                wakeAtMillis = NEVER;
            }
        }
        return true;
    }

    private Leg leg(long id) {
        return Objects.requireNonNull(legs.get(id), "the leg has ended");
    }

    private void received(Leg leg, PackChunk chunk, long now, Effects<FetchEffect> out) {
        WantedChunks.Wanted answered = leg.inFlight.remove();
        leg.pace.delivered(answered.askedAtMillis(), now);
        for (ChunkRequest request : wanted.arrived(answered.id)) {
            awaitedSinceMillis.remove(request);
            out.add(new FetchEffect.Complete(request, Optional.of(chunk)));
        }
        leg.holder.delivered();
        windows.delivered(leg.id);
        receivedAtMillis = now;
        refill(leg, now, out);
    }

    private void refill(Leg leg, long now, Effects<FetchEffect> out) {
        int free = windows.room(leg.id, leg.inFlight.size(), legs.size(), BATCH);
        List<WantedChunks.Wanted> batch =
                free == 0 ? List.of() : wanted.assign(leg.pace, free, leg.inFlight.isEmpty(), now);
        leg.inFlight.addAll(batch);
        if (leg.inFlight.isEmpty()) {
            leg.closeAtMillis = Math.min(leg.closeAtMillis, now + IDLE_MILLIS);
            idle.add(leg);
        } else {
            leg.closeAtMillis = NEVER;
            out.add(new FetchEffect.Exchange(
                    leg.id, batch.stream().map(it -> it.id).toList(), leg.inFlight.element().id));
        }
    }

    private void lost(Leg leg, boolean lied, long now) {
        leg.inFlight.forEach(WantedChunks.Wanted::legLost);
        if (lied) {
            leg.holder.lied();
        }
        holders.failed(leg.holder, now);
        remove(leg);
    }

    private void remove(Leg leg) {
        leg.holder.legs.clear(leg.circuit);
        circuits.clear(leg.circuit);
        legs.remove(leg.id);
        idle.remove(leg);
    }

    /** Resumes one leg; its answer resumes the next if work is left. */
    private void reviewIdleLegs(long now, Effects<FetchEffect> out) {
        idle.stream().filter(it -> wanted.dueMillis(it.pace) <= now).findFirst().ifPresent(leg -> {
            idle.remove(leg);
            out.add(new FetchEffect.Resume(leg.id));
        });
        for (Leg leg : List.copyOf(idle)) {
            if (leg.closeAtMillis <= now) {
                remove(leg);
                out.add(new FetchEffect.Close(leg.id));
            }
        }
    }

    private void openLegsOrFail(long now, Effects<FetchEffect> out) {
        if (stalledMillis(now) >= TIMEOUT_MILLIS || (legs.isEmpty() && holders.isExhausted())) {
            fail(out);
            return;
        }
        long count = Math.min(LEGS, Math.ceilDiv(wanted.size(), CHUNKS_PER_LEG)) + stalledMillis(now) / STALL_MILLIS;
        while (legs.size() < Math.min(MAX_LEGS, count)) {
            Optional<HolderRanking.Candidate> holder = holders.choose(now);
            if (holder.isEmpty()) {
                return;
            }
            Leg leg = new Leg(nextLeg++, holder.get(), circuits.nextClearBit(0));
            circuits.set(leg.circuit);
            leg.holder.legs.set(leg.circuit);
            legs.put(leg.id, leg);
            out.add(new FetchEffect.Open(leg.id, leg.holder.destination, leg.circuit));
        }
    }

    private void fail(Effects<FetchEffect> out) {
        for (ChunkRequest request : awaitedSinceMillis.keySet()) {
            wanted.cancel(request);
            out.add(new FetchEffect.Complete(request, Optional.empty()));
        }
        awaitedSinceMillis.clear();
        holders.forgetFailures();
    }

    private long stalledMillis(long now) {
        long sinceMillis =
                Math.max(receivedAtMillis, awaitedSinceMillis.firstEntry().getValue());
        return now - Math.clamp(slowAtMillis, sinceMillis, sinceMillis + SLOW_LINE_MILLIS);
    }

    private long idleDueMillis(long now) {
        if (idle.isEmpty()) {
            return NEVER;
        }
        long workMillis =
                idle.stream().mapToLong(it -> wanted.dueMillis(it.pace)).min().orElseThrow();
        return idle.stream()
                .mapToLong(it -> it.closeAtMillis)
                .reduce(workMillis <= now ? now + BATCH_MILLIS : workMillis, Math::min);
    }

    /** Covers the timeout, which is a multiple of {@link #STALL_MILLIS}. */
    private long stallDueMillis(long now) {
        return awaitedSinceMillis.isEmpty()
                ? NEVER
                : Math.min(now + STALL_MILLIS - stalledMillis(now) % STALL_MILLIS, holders.nextRetryMillis(now));
    }
}
