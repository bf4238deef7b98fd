package org.nonos.mesh.gateway.service.event;

import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.event.OperatorEventJson;
import org.nonos.mesh.gateway.event.BatchRows;
import org.nonos.mesh.gateway.event.BatchTable;
import org.nonos.mesh.gateway.event.EventInput;
import org.nonos.mesh.gateway.event.JournalReader;
import org.nonos.mesh.gateway.event.SendOutcome;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.core.publisher.Mono;

/** Sends this node's operator events, and lists those that it keeps. Safe for all threads. */
public final class OperatorEventService {
    /** This attribute is meant for people. */
    public static final String TEXT = "text";

    private static final int MAX_RECENT = 4_096;

    private final EventLoop loop;
    private final HybridIdentity identity;
    private final LongSupplier clock;
    private final Set<Bytes32> recentIds =
            Collections.synchronizedSet(Collections.newSetFromMap(new NewestMap<>(MAX_RECENT)));

    OperatorEventService(EventLoop loop, HybridIdentity identity, LongSupplier clock) {
        this.loop = loop;
        this.identity = identity;
        this.clock = clock;
    }

    /**
     * Signs an event. Equal events of one millisecond get later times, so that each has an id of its own.
     *
     * @throws IllegalArgumentException if a field breaks a limit of {@link OperatorEvent}
     */
    public OperatorEvent sign(String type, SortedMap<String, String> attributes) {
        for (long atMillis = clock.getAsLong(); ; atMillis++) {
            OperatorEvent event = OperatorEvent.sign(identity.classical(), atMillis, type, attributes);
            if (recentIds.add(event.id())) {
                return event;
            }
        }
    }

    /**
     * Completes once the event is on the disk, and fails with a {@link CallFailure} if the peers could not take it in time.
     *
     * @param key stands for the request's idempotency key; if an event was sent with it before, the answer is that event
     */
    public Mono<OperatorEventJson> send(OperatorEvent event, Optional<Bytes32> key) {
        return loop.<SendOutcome>call(ask -> new EventInput.Send(event, key, ask))
                .map(outcome -> switch (outcome.kind()) {
                    case STORED ->
                        ownJson(outcome.earlier().map(it -> repeat(event, it)).orElse(event));
                    case TOO_FAST ->
                        throw notSent(
                                "this node has exceeded the rate of events that an open mesh allows. Send more slowly.",
                                outcome);
                    case UNDELIVERED ->
                        throw notSent(
                                "this node keeps too many events that no peer has fetched. Check its connections with mesh peers.",
                                outcome);
                });
    }

    /** The signature is deterministic, so the same fields at the earlier time give the earlier event. */
    private OperatorEvent repeat(OperatorEvent asked, SendOutcome.Earlier earlier) {
        OperatorEvent event =
                OperatorEvent.sign(identity.classical(), earlier.atMillis(), asked.type(), asked.attributes());
        if (!event.id().equals(earlier.eventId())) {
            throw CallFailure.keyReused();
        }
        return event;
    }

    private OperatorEventJson ownJson(OperatorEvent event) {
        return json(new JournalReader.Message(
                0, event.atMillis(), identity.postQuantum().publicKey().hash(), event));
    }

    private static CallFailure notSent(String cause, SendOutcome outcome) {
        return CallFailure.tooSoon(
                ErrorCodes.TOO_MANY_EVENTS,
                "The event was not sent, because " + cause,
                Math.toIntExact(Math.ceilDiv(outcome.waitMillis(), 1_000)));
    }

    /** Returns a page of the events before that journal id, newest first. The cursor is the id of its last event. */
    public Mono<Page<OperatorEventJson>> newest(long beforeId, int limit) {
        return loop.<BatchTable.Listing>call(ask -> new EventInput.ListNewest(beforeId, limit + 1, ask))
                .map(listing -> {
                    List<JournalReader.Message> found = listing.lastIds().stream()
                            .flatMap(lastId -> BatchRows.messages(loop.rows(), lastId).reversed().stream())
                            .filter(it -> it.id() < beforeId)
                            .toList();
                    return new Page<>(
                            found.stream().limit(limit).map(this::json).toList(),
                            found.size() > limit
                                    ? HexFormat.of()
                                            .toHexDigits(found.get(limit - 1).id())
                                    : null,
                            listing.total());
                });
    }

    OperatorEventJson json(JournalReader.Message message) {
        OperatorEvent event = message.event();
        Map<String, String> others = new TreeMap<>(event.attributes());
        String text = Objects.requireNonNullElse(others.remove(TEXT), "");
        return new OperatorEventJson(
                event.id().hex(),
                event.issuer().onionAddress().text(),
                event.issuer().equals(identity.classical().nodeId()),
                event.atMillis(),
                message.heardAtMillis(),
                event.type(),
                text,
                others,
                identity.expectedKey(event.issuer())
                        .filter(message.keyHash()::equals)
                        .isPresent());
    }
}
