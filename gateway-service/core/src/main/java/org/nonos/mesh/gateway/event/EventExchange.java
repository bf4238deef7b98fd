package org.nonos.mesh.gateway.event;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Gatherers;
import org.nonos.mesh.gateway.event.EventMessage.Aged;
import org.nonos.mesh.gateway.event.EventMessage.Batches;
import org.nonos.mesh.gateway.event.EventMessage.Have;
import org.nonos.mesh.gateway.event.EventMessage.Span;
import org.nonos.mesh.gateway.event.EventMessage.Summary;
import org.nonos.mesh.gateway.event.EventMessage.Want;
import org.nonos.mesh.gateway.event.FeedId.Topic;
import org.nonos.mesh.gateway.event.PeerOffers.Request;
import org.nonos.mesh.gateway.event.PeerOffers.Standing;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Spreads operator events over the links. A node announces each batch that it has stored, and its peers ask for those that they lack.
 * Nothing is taken unasked, so the receiver sets the pace, and a slow one is late instead of losing events.
 */
final class EventExchange {
    static final long SUMMARY_MILLIS = 600_000;
    /** After asking one peer for a topic's batches, the node waits this long before it asks other peers. */
    static final long EXCLUSIVE_MILLIS = 2_000;

    static final long REQUEST_MILLIS = 30_000;
    private static final int MAX_REQUESTS = 4;
    private static final int MAX_ANSWER_BYTES = EventMessage.MAX_BYTES - 1_024;

    private final HybridIdentity own;
    private final BatchTable table;
    private final JournalRepair repair;
    private final MissedFeeds missed;
    private final Rows rows;
    private final EventCore.Surroundings mesh;
    /** The peer that was asked last comes last, so that a slow one cannot keep a topic to itself. */
    private final SequencedMap<NodeId, PeerOffers> peers = new LinkedHashMap<>();

    private final Set<NodeId> vouched = Collections.newSetFromMap(new NewestMap<>(EventLimits.MAX_FEEDS));
    private final Map<Topic, Long> waitingSinceMillis = new NewestMap<>(EventLimits.MAX_FEEDS);

    EventExchange(
            HybridIdentity own,
            BatchTable table,
            JournalRepair repair,
            MissedFeeds missed,
            Rows rows,
            EventCore.Surroundings mesh) {
        this.own = own;
        this.table = table;
        this.repair = repair;
        this.missed = missed;
        this.rows = rows;
        this.mesh = mesh;
    }

    void linkUp(NodeId id, Step step) {
        // A command's temporary node is a guest, and has no use for the mesh's events.
        if (own.pinnable()) {
            PeerOffers peer = new PeerOffers(id, step.steadyMillis());
            peers.put(id, peer);
            summarise(peer, step);
        }
    }

    void linkDown(NodeId id) {
        peers.remove(id);
    }

    void vouched(NodeId issuer) {
        vouched.add(issuer);
    }

    void announce(Span span, Step step) {
        peers.values().stream()
                .filter(peer -> peer.listens)
                .forEach(peer -> step.send(peer.id, new Have(List.of(span))));
    }

    void received(NodeId from, byte[] payload, Step step) {
        PeerOffers peer = peers.get(from);
        if (peer == null) {
            return;
        }
        if (!(EventMessage.decode(payload) instanceof Decoded.Ok<EventMessage>(EventMessage message))) {
            step.refuse("bad-event-message");
            return;
        }
        switch (message) {
            case Summary(Bytes32 theirs) -> compare(peer, theirs, step);
            case Have(List<Span> spans) -> offered(peer, spans, step);
            case EventMessage.Gone(List<Span> spans) -> gone(peer, spans, step);
            case Want(Span span) -> serve(peer, span, step);
            case Batches answer -> take(peer, answer, step);
        }
    }

    private void compare(PeerOffers peer, Bytes32 theirs, Step step) {
        if (!peer.summaries.take(step.steadyMillis())) {
            step.refuse("event-request-rate");
            return;
        }
        List<Span> gone = peer.listens ? List.of() : table.gone();
        if (!gone.isEmpty()) {
            step.send(peer.id, new EventMessage.Gone(gone));
        }
        peer.listens = true;
        List<Span> spans = table.spans();
        if (theirs.equals(digest(spans))) {
            spans.forEach(table::delivered);
        } else {
            spans.stream()
                    .gather(Gatherers.windowFixed(EventMessage.MAX_SPANS))
                    .forEach(part -> step.send(peer.id, new Have(part)));
        }
    }

    /** A peer says this once for each link. It costs writes, so it takes from the budget of summaries. */
    private void gone(PeerOffers peer, List<Span> spans, Step step) {
        if (!peer.summaries.take(step.steadyMillis())) {
            step.refuse("event-request-rate");
            return;
        }
        spans.stream()
                .filter(span -> span.last() > table.feed(span.feed()).highest())
                .forEach(span -> missed.missed(span.feed(), span.last(), step.writes()));
    }

    private void offered(PeerOffers peer, List<Span> spans, Step step) {
        Set<FeedId> seen = new HashSet<>();
        for (Span span : spans) {
            // Searching a feed takes time, so a message cannot have it searched repeatedly.
            if (seen.add(span.feed())) {
                table.delivered(span);
                table.feed(span.feed())
                        .lacking(span)
                        .ifPresent(it -> peer.offer(
                                new Span(span.feed(), it.first(), span.last()),
                                table.isEstablished(span.feed().issuer())));
            }
        }
        ask(peer, step);
    }

    private void serve(PeerOffers peer, Span wanted, Step step) {
        if (!peer.served.has(step.steadyMillis())) {
            step.refuse("event-request-rate");
            return;
        }
        if (table.feed(wanted.feed()).highest() == 0) {
            step.refuse("event-unoffered");
            return;
        }
        List<Aged> batches = new ArrayList<>();
        long last = wanted.last();
        int bytes = 0;
        for (BatchRows.Entry entry : table.feed(wanted.feed())
                .batches
                .subMap(wanted.first(), true, last, true)
                .values()) {
            if (bytes + entry.bytes() > MAX_ANSWER_BYTES) {
                last = entry.number() - 1;
                break;
            }
            bytes += entry.bytes();
            long ageSeconds = Math.clamp(table.ageMillis(entry) / 1_000, 0, Integer.MAX_VALUE);
            BatchRows.encoded(rows, entry).ifPresent(encoded -> batches.add(new Aged(ageSeconds, encoded)));
        }
        charge(peer.served, bytes, step);
        step.send(peer.id, new Batches(new Span(wanted.feed(), wanted.first(), last), batches));
    }

    private void take(PeerOffers peer, Batches answer, Step step) {
        FeedId feed = answer.span().feed();
        Request request = peer.requests.get(feed.topic());
        if (request == null
                || !request.span().feed().equals(feed)
                || request.span().first() != answer.span().first()) {
            step.refuse("event-unasked");
            return;
        }
        peer.requests.remove(feed.topic());
        Span answered = new Span(
                feed,
                request.span().first(),
                Math.min(request.span().last(), answer.span().last()));
        peer.passed(feed, answered.last());
        charge(
                budget(peer, feed.issuer(), step),
                answer.batches().stream().mapToInt(it -> it.encoded().length).sum(),
                step);
        LongSummaryStatistics kept = new LongSummaryStatistics();
        for (Aged aged : answer.batches()) {
            Optional<EventBatch.Verified> batch = verify(aged.encoded(), answered, step);
            if (batch.isEmpty()) {
                break;
            }
            long number = batch.get().batch().number();
            if (table.feed(feed).lacking(new Span(feed, number, number)).isPresent()) {
                table.add(batch.get(), 1_000 * aged.ageSeconds(), step.wallMillis(), step.writes());
                kept.accept(number);
            }
        }
        if (answer.batches().isEmpty() && table.feed(feed).lacking(answered).isPresent()) {
            missed.missed(feed, answered.last(), step.writes());
        }
        if (kept.getCount() > 0) {
            waitingSinceMillis.remove(feed.topic());
            Span stored = new Span(feed, kept.getMin(), kept.getMax());
            // A restored node fetches its own events again, and the peer evidently has those.
            table.delivered(stored);
            announce(stored, step);
        }
        List.copyOf(peers.values()).forEach(each -> ask(each, feed.topic(), step));
        ask(peer, step);
    }

    private Optional<EventBatch.Verified> verify(byte[] encoded, Span answered, Step step) {
        Optional<EventBatch.Verified> batch = EventBatch.decode(encoded)
                .asOptional()
                .filter(it -> it.batch().feed().equals(answered.feed())
                        && it.batch().number() >= answered.first()
                        && it.batch().number() <= answered.last());
        if (batch.isEmpty()) {
            step.refuse("bad-event");
        } else if (!own.expectedKey(answered.feed().issuer())
                .map(batch.get().keyHash()::equals)
                .orElse(true)) {
            step.refuse("event-without-pinned-key");
            return Optional.empty();
        }
        return batch;
    }

    /** Charges an answer to the budget, and at least the size of a batch's signatures. A closed mesh has only members, so nothing is charged there. */
    private void charge(TokenBucket budget, int bytes, Step step) {
        if (!mesh.isClosed()) {
            budget.takeInDebt(Math.max(bytes, EventBatch.SEAL_BYTES), step.steadyMillis());
        }
    }

    private TokenBucket budget(PeerOffers peer, NodeId issuer, Step step) {
        Standing standing = table.isEstablished(issuer)
                ? Standing.ESTABLISHED
                : vouched.contains(issuer) ? Standing.VOUCHED : Standing.UNKNOWN;
        return peer.budget(standing, step.steadyMillis());
    }

    void tick(Step step) {
        for (PeerOffers peer : List.copyOf(peers.values())) {
            peer.requests.values().removeIf(it -> step.steadyMillis() - it.sentMillis() >= REQUEST_MILLIS);
            ask(peer, step);
            if (step.steadyMillis() >= peer.summaryDueMillis
                    || (peer.overflowed && peer.topics().isEmpty())) {
                summarise(peer, step);
            }
        }
    }

    private void ask(PeerOffers peer, Step step) {
        if (peer.requests.size() < MAX_REQUESTS) {
            peer.topics().stream()
                    .sorted(Comparator.comparing(topic -> !table.isEstablished(topic.issuer())))
                    .forEach(topic -> ask(peer, topic, step));
        }
    }

    private void ask(PeerOffers peer, Topic topic, Step step) {
        if (peer.requests.size() >= MAX_REQUESTS || peer.requests.containsKey(topic)) {
            return;
        }
        long nowMillis = step.steadyMillis();
        Optional<Span> lacking = firstLacking(peer, topic);
        Long since = waitingSinceMillis.get(topic);
        if (lacking.isEmpty()
                || (since != null && nowMillis - since < EXCLUSIVE_MILLIS)
                || !budget(peer, topic.issuer(), step).has(nowMillis)
                || mesh.postponesFetching()) {
            return;
        }
        waitingSinceMillis.putIfAbsent(topic, nowMillis);
        peer.requests.put(topic, new Request(lacking.get(), nowMillis));
        peers.putLast(peer.id, peer);
        step.send(peer.id, new Want(lacking.get()));
    }

    /** Also forgets the offers of what other peers have brought in the meantime. */
    private Optional<Span> firstLacking(PeerOffers peer, Topic topic) {
        for (Optional<Span> offer = peer.earliest(topic); offer.isPresent(); offer = peer.earliest(topic)) {
            Optional<Span> lacking = table.feed(offer.get().feed()).lacking(offer.get());
            if (lacking.isPresent()) {
                return lacking;
            }
            peer.passed(offer.get().feed(), offer.get().last());
        }
        return Optional.empty();
    }

    void summariseToAll(Step step) {
        peers.values().forEach(peer -> summarise(peer, step));
    }

    /** A summary of zeros equals no peer's own, so the peer answers with all that it has. */
    private void summarise(PeerOffers peer, Step step) {
        peer.summaryDueMillis = step.steadyMillis() + SUMMARY_MILLIS;
        peer.overflowed = false;
        step.send(peer.id, new Summary(repair.lacksBatches() ? Bytes32.ZERO : digest(table.spans())));
    }

    /** Nodes evict at different times, so the hash leaves out where each feed begins. */
    private static Bytes32 digest(List<Span> spans) {
        ByteWriter all = new ByteWriter();
        spans.stream()
                .map(span ->
                        span.feed().writeTo(new ByteWriter()).u32(span.last()).toArray())
                .sorted(Arrays::compareUnsigned)
                .forEach(all::bytes);
        return Hashes.domain("operator-events", all.toArray());
    }
}
