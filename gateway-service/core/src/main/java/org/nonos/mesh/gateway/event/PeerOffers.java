package org.nonos.mesh.gateway.event;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.nonos.mesh.gateway.event.EventMessage.Span;
import org.nonos.mesh.gateway.event.FeedId.Topic;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.identity.NodeId;

/** Tracks one linked peer's offers, this node's open requests to that peer, and the peer's budgets. */
final class PeerOffers {
    /** A peer may have this many open offers, and as many again for established issuers. */
    static final int MAX_OFFERS = 512;

    private static final int KIB = 1024;
    private static final int MIB = 1024 * KIB;

    /** Says how far this node can tell an issuer from a flood of new keys. A peer has a budget of bytes for each standing. */
    enum Standing {
        ESTABLISHED(256 * KIB, 16 * MIB),
        VOUCHED(64 * KIB, 8 * MIB),
        UNKNOWN(KIB, 8 * MIB);

        private final int bytesPerSecond;
        private final int burstBytes;

        Standing(int bytesPerSecond, int burstBytes) {
            this.bytesPerSecond = bytesPerSecond;
            this.burstBytes = burstBytes;
        }
    }

    /** A request that the peer has not answered yet. */
    record Request(Span span, long sentMillis) {}

    final NodeId id;
    final Map<Topic, Request> requests = new HashMap<>();
    final TokenBucket summaries;
    /** This exceeds the sum of the peer's budgets for this node, so an honest peer never uses it up. */
    final TokenBucket served;

    long summaryDueMillis;
    /** A peer gets announcements only after it has sent a summary, which a guest never does. */
    boolean listens;
    /** Some offers found no room, so the peer is asked again once the others are dealt with. */
    boolean overflowed;

    private final Map<Standing, TokenBucket> budgets = new EnumMap<>(Standing.class);
    private final SequencedMap<Topic, NavigableMap<Long, Span>> offersByRun = new LinkedHashMap<>();
    private int offers;

    PeerOffers(NodeId id, long nowMillis) {
        this.id = id;
        this.summaries = new TokenBucket(0.1, 16, nowMillis);
        this.served = new TokenBucket(512 * KIB, 40 * MIB, nowMillis);
    }

    TokenBucket budget(Standing standing, long nowMillis) {
        return budgets.computeIfAbsent(standing, it -> new TokenBucket(it.bytesPerSecond, it.burstBytes, nowMillis));
    }

    void offer(Span span, boolean established) {
        NavigableMap<Long, Span> runs = offersByRun.getOrDefault(span.feed().topic(), new TreeMap<>());
        Span before = runs.get(span.feed().run());
        if (before != null) {
            runs.put(
                    span.feed().run(),
                    new Span(
                            span.feed(), Math.min(before.first(), span.first()), Math.max(before.last(), span.last())));
        } else if (offers < (established ? 2 : 1) * MAX_OFFERS) {
            runs.put(span.feed().run(), span);
            offersByRun.put(span.feed().topic(), runs);
            offers++;
        } else {
            overflowed = true;
        }
    }

    /** Returns the topics with offers, beginning with the one that has waited for longest. */
    List<Topic> topics() {
        return List.copyOf(offersByRun.keySet());
    }

    /** Returns the offer of the topic's earliest run, so that events arrive in the order in which they were sent. */
    Optional<Span> earliest(Topic topic) {
        return Optional.ofNullable(offersByRun.get(topic))
                .map(runs -> runs.firstEntry().getValue());
    }

    /** Forgets the feed's offer up to that number, and gives the other topics their turn. */
    void passed(FeedId feed, long upTo) {
        NavigableMap<Long, Span> runs = offersByRun.remove(feed.topic());
        if (runs == null) {
            return;
        }
        Span offer = runs.get(feed.run());
        if (offer != null && offer.last() > upTo) {
            runs.put(feed.run(), new Span(feed, Math.max(offer.first(), upTo + 1), offer.last()));
        } else if (runs.remove(feed.run()) != null) {
            offers--;
        }
        if (!runs.isEmpty()) {
            offersByRun.putLast(feed.topic(), runs);
        }
    }
}
