package org.nonos.mesh.gateway.event;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.event.EventMessage.Ref;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.EstablishedNodes;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Reconciles operator events with linked peers, and fetches the countersignatures that gossip does not carry. Nothing is taken unasked,
 * so the receiver sets the pace. One thread at a time.
 */
public final class EventExchange {
    static final long SUMMARY_MILLIS = 600_000;
    /** For so long, an event that one peer was asked for is not asked of another. */
    private static final long ANSWER_MILLIS = 2_000;

    private static final int WANTS_PER_SECOND = 4;
    static final int WANT_BURST = 16;
    /** Events that did not pass gossip's flood control, after a whole table of them. */
    private static final double UNGOSSIPED_PER_SECOND = 0.1;

    private static final int MAX_REMEMBERED = 4_096;

    private final EventLog log;
    private final BiConsumer<NodeId, byte[]> sender;
    private final Consumer<String> refusals;
    private final Map<NodeId, Peer> peers = new LinkedHashMap<>();

    /** With the issuer's rank. */
    private final Map<Bytes32, Integer> gossiped = new NewestMap<>(MAX_REMEMBERED);

    private final Map<Ref, Long> firstAskedMillis = new NewestMap<>(MAX_REMEMBERED);

    private static final class Peer {
        final NodeId id;
        final Set<Ref> offered = Collections.newSetFromMap(new NewestMap<>(OperatorEventTable.MAX_EVENTS));
        final Set<Bytes32> asked = Collections.newSetFromMap(new NewestMap<>(8 * WANT_BURST));
        final TokenBucket wants;
        final TokenBucket ungossiped;
        final TokenBucket answers;
        long summaryDueMillis;

        Peer(NodeId id, long nowMillis) {
            this.id = id;
            this.wants = new TokenBucket(WANTS_PER_SECOND, WANT_BURST, nowMillis);
            this.ungossiped = new TokenBucket(UNGOSSIPED_PER_SECOND, OperatorEventTable.MAX_EVENTS, nowMillis);
            this.answers = new TokenBucket(2 * WANTS_PER_SECOND, 2 * WANT_BURST, nowMillis);
        }
    }

    /** @param sender takes the payload of a frame to a linked peer */
    public EventExchange(EventLog log, BiConsumer<NodeId, byte[]> sender, Consumer<String> refusals) {
        this.log = log;
        this.sender = sender;
        this.refusals = refusals;
    }

    /** What it has taken. */
    public EventLog log() {
        return log;
    }

    /** Begins to reconcile. */
    public void linkUp(NodeId id, Clocks now) {
        Peer peer = new Peer(id, now.steadyMillis());
        peers.put(id, peer);
        summarise(peer, now);
    }

    /** Forgets what the peer offered. */
    public void linkDown(NodeId id) {
        peers.remove(id);
    }

    /** An event that gossip brought. If its issuer is pinned, it counts only once a peer brings its countersignature. */
    public void gossiped(byte[] payload, Clocks now) {
        OperatorEvent.decode(payload).asOptional().ifPresent(event -> {
            gossiped.put(EventRecord.idOf(event), log.rankOf(event.issuer()));
            log.add(new EventRecord(event, Optional.empty()), now.wallMillis());
        });
    }

    /** Keeps a verified record, and announces it if it is new. */
    public void keep(EventRecord record, Clocks now) {
        if (log.add(record, now.wallMillis())) {
            EventMessage news = new EventMessage.Have(List.of(record.ref()));
            peers.values().forEach(peer -> send(peer, news));
        }
    }

    /** The payload of a peer's frame. */
    public void received(NodeId from, byte[] payload, Clocks now) {
        Peer peer = peers.get(from);
        if (peer != null && EventMessage.decode(payload) instanceof Decoded.Ok<EventMessage>(EventMessage message)) {
            take(peer, message, now);
        } else {
            refusals.accept("bad-event-message");
        }
    }

    private void take(Peer peer, EventMessage message, Clocks now) {
        switch (message) {
            case EventMessage.Summary(Bytes32 theirs) -> {
                if (mayAnswer(peer, now) && !theirs.equals(digest(now))) {
                    send(peer, new EventMessage.Have(log.refs(now.wallMillis())));
                }
            }
            case EventMessage.Have(List<Ref> refs) -> {
                refs.stream().filter(log::lacks).forEach(peer.offered::add);
                ask(peer, now.steadyMillis());
            }
            case EventMessage.Want(Bytes32 id) -> {
                if (mayAnswer(peer, now)) {
                    log.get(id).ifPresent(record -> send(peer, new EventMessage.Item(id, record.encode())));
                }
            }
            case EventMessage.Item item -> item(peer, item, now);
        }
    }

    private boolean mayAnswer(Peer peer, Clocks now) {
        boolean may = peer.answers.take(now.steadyMillis());
        if (!may) {
            refusals.accept("event-request-rate");
        }
        return may;
    }

    private void item(Peer peer, EventMessage.Item item, Clocks now) {
        if (!peer.asked.remove(item.id())) {
            refusals.accept("event-unasked");
        } else if (EventRecord.decode(item.encoded()) instanceof Decoded.Ok<EventRecord>(EventRecord record)
                && record.ref().id().equals(item.id())) {
            if (!log.isAuthentic(record)) {
                refusals.accept("event-without-pinned-key");
            }
            keep(record, now);
        } else {
            refusals.accept("bad-event");
        }
    }

    /** About once a second. */
    public void tick(Clocks now) {
        for (Peer peer : peers.values()) {
            ask(peer, now.steadyMillis());
            if (now.steadyMillis() >= peer.summaryDueMillis) {
                summarise(peer, now);
            }
        }
    }

    private void ask(Peer peer, long nowMillis) {
        peer.offered.removeIf(ref -> !log.lacks(ref));
        List<Ref> bestFirst = peer.offered.stream()
                .sorted(Comparator.comparingInt(ref -> gossiped.getOrDefault(ref.id(), EstablishedNodes.STRANGER)))
                .toList();
        for (Ref ref : bestFirst) {
            Long since = firstAskedMillis.get(ref);
            boolean vetted = gossiped.containsKey(ref.id());
            if ((since != null && nowMillis - since < ANSWER_MILLIS) || (!vetted && !peer.ungossiped.has(nowMillis))) {
                continue;
            }
            if (!peer.wants.take(nowMillis)) {
                return;
            }
            peer.ungossiped.take(vetted ? 0 : 1, nowMillis);
            peer.offered.remove(ref);
            peer.asked.add(ref.id());
            firstAskedMillis.putIfAbsent(ref, nowMillis);
            send(peer, new EventMessage.Want(ref.id()));
        }
    }

    private void summarise(Peer peer, Clocks now) {
        peer.summaryDueMillis = now.steadyMillis() + SUMMARY_MILLIS;
        send(peer, new EventMessage.Summary(digest(now)));
    }

    private Bytes32 digest(Clocks now) {
        List<Ref> sorted = log.refs(now.wallMillis()).stream()
                .sorted(Comparator.comparing(Ref::id))
                .toList();
        return Hashes.domain("operator-events", new EventMessage.Have(sorted).encode());
    }

    private void send(Peer peer, EventMessage message) {
        sender.accept(peer.id, message.encode());
    }
}
