package org.nonos.mesh.gateway.event;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.gateway.event.EventMessage.Span;
import org.nonos.mesh.gateway.event.FeedId.Topic;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.gossip.OperatorEvent;

/** Admits this node's operator events only as fast as its peers will take them, and signs them in batches. */
final class OwnFeeds {
    /** In an open mesh, this is half of what a peer fetches of the issuers for which gossip has vouched. */
    static final int OPEN_BYTES_PER_SECOND = 32 * 1024;

    static final int OPEN_BURST_BYTES = 2 * 1024 * 1024;
    private static final long UNDELIVERED_WAIT_MILLIS = 1_000;
    private static final int GOSSIPED_PER_SECOND = 2;
    private static final int GOSSIP_BURST = 16;
    private static final int RUN_RANDOM_BITS = 21;
    /** A later time than this one, in the year 2096, would leave too few bits for the runs that follow. */
    private static final long MAX_RUN_MILLIS = 4_000_000_000_000L;

    private final HybridIdentity own;
    private final RandomGenerator random;
    private final BatchTable table;
    private final EventExchange exchange;
    private final SentKeys keys;
    private final EventLimits limits;
    private final EventCore.Surroundings mesh;
    private final TokenBucket rate;
    private final TokenBucket gossiped;
    private final Map<String, Unsigned> unsigned = new LinkedHashMap<>();
    /** A topic that is evicted from here begins a new feed. */
    private final Map<String, Span> lastBatches = new NewestMap<>(EventLimits.MAX_FEEDS);

    private long unsignedBytes;

    private static final class Unsigned {
        final List<EventInput.Send> sends = new ArrayList<>();
        int bytes = EventBatch.SEAL_BYTES;
    }

    OwnFeeds(
            HybridIdentity own,
            RandomGenerator random,
            BatchTable table,
            EventExchange exchange,
            SentKeys keys,
            EventLimits limits,
            EventCore.Surroundings mesh,
            long steadyMillis) {
        this.own = own;
        this.random = random;
        this.table = table;
        this.exchange = exchange;
        this.keys = keys;
        this.limits = limits;
        this.mesh = mesh;
        this.rate = new TokenBucket(OPEN_BYTES_PER_SECOND, OPEN_BURST_BYTES, steadyMillis);
        this.gossiped = new TokenBucket(GOSSIPED_PER_SECOND, GOSSIP_BURST, steadyMillis);
    }

    void send(EventInput.Send send, Step step) {
        Optional<SendOutcome.Earlier> earlier = send.key().flatMap(keys::find);
        if (earlier.isPresent()) {
            // The earlier event may still wait for its signature, and the answer must follow its commit.
            seal(step);
            step.answer(send.ask(), new SendOutcome(SendOutcome.Kind.STORED, 0, earlier));
            return;
        }
        Optional<SendOutcome> refusal = refusal(step);
        if (refusal.isPresent()) {
            step.answer(send.ask(), refusal.get());
            return;
        }
        keys.admitted(send);
        if (unsigned.isEmpty()) {
            step.effects().add(new EventEffect.SealSoon());
        }
        String type = send.event().type();
        int eventBytes = Short.BYTES + send.event().encode().length;
        int costBytes = eventBytes + (unsigned.containsKey(type) ? 0 : EventBatch.SEAL_BYTES);
        if (!mesh.isClosed()) {
            rate.takeInDebt(costBytes, step.steadyMillis());
        }
        unsignedBytes += costBytes;
        Unsigned batch = unsigned.computeIfAbsent(type, _ -> new Unsigned());
        batch.sends.add(send);
        batch.bytes += eventBytes;
        if (batch.bytes >= EventBatch.FULL_BYTES) {
            unsigned.remove(type);
            seal(type, batch, step);
        }
    }

    private Optional<SendOutcome> refusal(Step step) {
        if (table.undeliveredBytes() + unsignedBytes >= limits.undeliveredBytes()) {
            return Optional.of(new SendOutcome(SendOutcome.Kind.UNDELIVERED, UNDELIVERED_WAIT_MILLIS));
        }
        long waitMillis = rate.takeInDebt(0, step.steadyMillis());
        return waitMillis > 0 ? Optional.of(new SendOutcome(SendOutcome.Kind.TOO_FAST, waitMillis)) : Optional.empty();
    }

    void seal(Step step) {
        unsigned.forEach((type, batch) -> seal(type, batch, step));
        unsigned.clear();
    }

    /**
     * Peers fetch a topic's lowest run first, so a new run must exceed the stored ones even if the clock was set back. The time does that
     * for a node that has lost its journal, and the random part tells the copies of a node apart.
     */
    private long nextRun(Step step) {
        long byClock = Math.clamp(step.wallMillis(), 1, MAX_RUN_MILLIS) << RUN_RANDOM_BITS;
        return Math.max(byClock, table.highestOwnRun() + 1) + random.nextInt(1 << RUN_RANDOM_BITS);
    }

    private void seal(String type, Unsigned batch, Step step) {
        Span last = lastBatches.get(type);
        FeedId feed = last != null
                ? last.feed()
                : new FeedId(new Topic(own.classical().nodeId(), type), nextRun(step));
        long number = last != null ? last.last() + 1 : 1;
        Span span = new Span(feed, number, number);
        lastBatches.put(type, span);
        List<OperatorEvent> events =
                batch.sends.stream().map(EventInput.Send::event).toList();
        unsignedBytes -= batch.bytes;
        table.add(new EventBatch(feed, number, events).sign(own), 0, step.wallMillis(), step.writes());
        batch.sends.forEach(send -> keys.store(send, step));
        exchange.announce(span, step);
        if (gossiped.take(step.steadyMillis())) {
            step.effects().add(new EventEffect.Gossip(events.getFirst()));
        }
        batch.sends.forEach(send -> step.answer(send.ask(), SendOutcome.STORED));
    }
}
