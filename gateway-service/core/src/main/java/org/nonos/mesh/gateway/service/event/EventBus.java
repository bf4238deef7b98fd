package org.nonos.mesh.gateway.service.event;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.nonos.mesh.admin.event.EventAttribute;
import org.nonos.mesh.admin.event.EventType;
import org.nonos.mesh.admin.event.NodeEvent;
import org.nonos.mesh.admin.event.OperatorEventJson;
import org.nonos.mesh.gateway.event.Activity;
import org.nonos.mesh.gateway.event.EventInput;
import org.nonos.mesh.gateway.event.JournalReader;
import org.nonos.mesh.local.gateway.OperatorEvent;
import org.nonos.mesh.local.state.StoredEvents;
import org.nonos.mesh.protocol.layer.Layer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Takes the events of all layers into the journal, in the form that {@link EventType} defines, and streams the journal to readers. */
public final class EventBus {
    private static final Logger LOG = LoggerFactory.getLogger(EventBus.class);
    private static final int MAX_TEXT_CHARS = 1_024;

    static final List<String> KEPT_IN_MEMORY = idsOf(type -> type.kept() == EventType.Kept.MEMORY);

    private final EventLoop loop;
    private final OperatorEventService operatorEvents;
    private final LongSupplier clock;
    private final Set<Layer> attachedBefore = ConcurrentHashMap.newKeySet();

    EventBus(EventLoop loop, OperatorEventService operatorEvents, LongSupplier clock) {
        this.loop = loop;
        this.operatorEvents = operatorEvents;
        this.clock = clock;
    }

    /** Returns the types for which a start is a gap. The state layer keeps its events until they are stored here, and peers keep operator events. */
    static List<String> unseenWhileStopped() {
        // Hidden activity leaves no trace, so its types are named whether or not there was any.
        return idsOf(type -> type.kept() == EventType.Kept.MEMORY
                || type.attributes().contains(EventAttribute.HIDDEN)
                || (type.kept() == EventType.Kept.DISK
                        && type != EventType.OPERATOR_EVENT
                        && !type.layer().equals(Layer.STATE.id())));
    }

    private static List<String> idsOf(Predicate<EventType> wanted) {
        return Arrays.stream(EventType.values())
                .filter(wanted)
                .map(EventType::id)
                .toList();
    }

    /** Reports an event without waiting. If there is no room for it, readers get a gap instead. */
    public void publish(String type, long atMillis, Map<String, String> attributes) {
        defined(type, atMillis, attributes).ifPresent(activity -> {
            boolean durable = EventType.of(type).orElseThrow().kept() == EventType.Kept.DISK
                    && !attributes.containsKey(EventAttribute.HIDDEN.id());
            if (!loop.offer(new EventInput.Report(activity, durable))) {
                loop.journal().missed(List.of(type));
            }
        });
    }

    /** Notes that a layer has attached. Its events since an earlier attachment ended were dropped. */
    public void attached(Layer layer) {
        if (!attachedBefore.add(layer)) {
            droppedBy(layer);
        }
    }

    /** Gives readers a gap for the events that a layer sends over its attachment. */
    public void droppedBy(Layer layer) {
        loop.journal()
                .missed(idsOf(type -> type.layer().equals(layer.id())
                        && (layer != Layer.STATE || type.kept() != EventType.Kept.DISK)));
    }

    /** Stores events that the state layer has kept, and returns once they are on the disk. */
    void storeFromState(StoredEvents stored) throws InterruptedException, ExecutionException {
        List<Activity> activities = new ArrayList<>();
        for (OperatorEvent event : stored.getEventsList()) {
            if (event.getType().equals(EventType.GAP.id())) {
                loop.journal().missed(idsOf(type -> type.layer().equals(Layer.STATE.id())));
            } else if (KEPT_IN_MEMORY.contains(event.getType())) {
                // The state layer has stored this event before it had the list of such types.
                publish(event.getType(), event.getAtMillis(), event.getAttributesMap());
            } else {
                defined(event.getType(), event.getAtMillis(), event.getAttributesMap())
                        .ifPresent(activities::add);
            }
        }
        loop.<byte[]>askWithoutTimeout(ask -> new EventInput.FromState(
                        activities, stored.getPosition().toByteArray(), ask))
                .get();
    }

    byte[] statePosition() {
        return loop.journal().statePosition();
    }

    private static Optional<Activity> defined(String type, long atMillis, Map<String, String> attributes) {
        Optional<Activity> activity = EventType.of(type).map(it -> {
            Map<String, String> known = new TreeMap<>();
            for (EventAttribute attribute : it.attributes()) {
                String value = attributes.get(attribute.id());
                if (value != null) {
                    known.put(attribute.id(), value.substring(0, Math.min(value.length(), MAX_TEXT_CHARS)));
                }
            }
            return new Activity(type, atMillis, known);
        });
        if (activity.filter(it -> it.attributes().size() == attributes.size()).isEmpty()) {
            LOG.warn(
                    "A layer reported the event {} with the attributes {}, which this release does not define in that form.",
                    type,
                    attributes.keySet());
        }
        return activity;
    }

    /**
     * Streams the wanted events in order. The stream reads the journal only as fast as its subscriber takes them.
     *
     * @param lastSeenId is 0 to begin with the oldest event, or empty to begin with the recent ones
     * @param topics is empty for the operator events of all types
     */
    public Flux<NodeEvent> follow(OptionalLong lastSeenId, Set<EventType> types, Set<String> topics) {
        JournalReader.Filter filter = new JournalReader.Filter(
                Set.copyOf(idsOf(type -> type != EventType.GAP && types.contains(type))),
                EventType.OPERATOR_EVENT.id(),
                topics);
        return Flux.defer(() -> {
            JournalReader reader = new JournalReader(loop.journal(), loop.rows(), filter, lastSeenId);
            return loop.visibleIds()
                    .concatMap(visibleId -> pages(reader, visibleId))
                    .concatMapIterable(page -> page, 1)
                    .map(this::json);
        });
    }

    private static Flux<List<JournalReader.Item>> pages(JournalReader reader, long visibleId) {
        return Flux.<List<JournalReader.Item>>generate(sink -> {
                    if (reader.isBehind(visibleId)) {
                        sink.next(reader.next(visibleId));
                    } else {
                        sink.complete();
                    }
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    private NodeEvent json(JournalReader.Item item) {
        return switch (item) {
            case JournalReader.Gap(long afterId, Set<String> types) ->
                new NodeEvent(
                        afterId,
                        EventType.GAP.id(),
                        clock.getAsLong(),
                        Map.of(EventAttribute.TYPES.id(), String.join(",", types)),
                        null);
            case JournalReader.Happened(long id, Activity it) ->
                new NodeEvent(id, it.type(), it.atMillis(), it.attributes(), null);
            case JournalReader.Message message -> {
                OperatorEventJson event = operatorEvents.json(message);
                Map<String, String> attributes = Map.of(
                        EventAttribute.EVENT_ID.id(),
                        event.eventId(),
                        EventAttribute.ISSUER.id(),
                        event.issuer(),
                        EventAttribute.TOPIC.id(),
                        event.type());
                yield new NodeEvent(
                        message.id(), EventType.OPERATOR_EVENT.id(), message.heardAtMillis(), attributes, event);
            }
        };
    }
}
