package org.nonos.mesh.gateway.service.web.event;

import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.event.EventType;
import org.nonos.mesh.admin.event.NodeEvent;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.event.EventBus;
import org.nonos.mesh.gateway.service.proof.EvidenceGuard;
import org.nonos.mesh.gateway.service.proof.ProvenEvents;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.kit.local.LocalChannels;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;

@ApiEndpoint(summary = "Streams this node's activity and the mesh's operator events as server-sent events.")
final class FollowEvents {

    private static final Duration HEARTBEAT = Duration.ofSeconds(15);
    private static final Pattern ID = Pattern.compile("[0-9]{1,18}");

    private final EventBus events;
    private final EvidenceGuard guard;
    private final LocalChannels channels;

    FollowEvents(EventBus events, EvidenceGuard guard, LocalChannels channels) {
        this.events = events;
        this.guard = guard;
        this.channels = channels;
    }

    /** The events after {@code Last-Event-ID} come first, or else the recent ones. A comment keeps a silent connection open. */
    @GetMapping(path = "/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    Flux<ServerSentEvent<NodeEvent>> events(
            @RequestHeader(name = "Last-Event-ID", defaultValue = "") String lastEventId,
            @RequestParam(required = false) @Nullable List<String> type,
            @RequestParam(required = false) @Nullable List<String> topic,
            @RequestParam(required = false) @Nullable List<String> require,
            @RequestParam(defaultValue = "false") boolean fetch,
            ServerWebExchange exchange) {
        // Spring splits a single value at its commas, which a topic may contain.
        List<String> topics = topic == null
                ? List.of()
                : exchange.getRequest().getQueryParams().getOrDefault("topic", topic);
        Set<EventType> possible = require == null ? EnumSet.allOf(EventType.class) : ProvenEvents.TYPES;
        Set<EventType> types = type == null && topics.isEmpty() ? possible : types(type, topics);
        if (!possible.containsAll(types) || (fetch && require == null)) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "The parameter require applies only to the types capsule-learned, receipt-verified and operator-event, and fetch applies only with require.");
        }
        Flux<NodeEvent> wanted = events.follow(
                id(lastEventId),
                types,
                topics.stream().map(OperatorEventChecks::topic).collect(Collectors.toSet()));
        Flux<ServerSentEvent<NodeEvent>> all = (require == null
                        ? wanted
                        : new ProvenEvents(guard, require, fetch, channels.clock()).among(wanted))
                .map(event -> ServerSentEvent.builder(event)
                        .id(String.valueOf(event.id()))
                        .build());
        Flux<ServerSentEvent<NodeEvent>> alive = Flux.interval(Duration.ZERO, HEARTBEAT)
                .onBackpressureDrop()
                .map(tick ->
                        ServerSentEvent.<NodeEvent>builder().comment("alive").build());
        return Flux.merge(all, alive);
    }

    /** A reader that names topics gets operator events, whichever other types it names. */
    private static Set<EventType> types(@Nullable List<String> named, List<String> topics) {
        Set<EventType> types = EnumSet.noneOf(EventType.class);
        if (!topics.isEmpty()) {
            types.add(EventType.OPERATOR_EVENT);
        }
        for (String list : Objects.requireNonNullElse(named, List.<String>of())) {
            Arrays.stream(list.split(",", -1))
                    .map(Params::word)
                    .map(FollowEvents::type)
                    .forEach(types::add);
        }
        if (types.isEmpty() || topics.contains("")) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "The parameters type and topic must not be empty.");
        }
        return types;
    }

    private static EventType type(String id) {
        return EventType.of(id)
                .orElseThrow(() -> CallFailure.badRequest(
                        ErrorCodes.BAD_REQUEST,
                        "The parameter type names no type of event. For the type of an operator event, use topic. The types are: "
                                + Arrays.stream(EventType.values())
                                        .map(EventType::id)
                                        .collect(Collectors.joining(", ")) + "."));
    }

    private static OptionalLong id(String text) {
        if (text.isBlank()) {
            return OptionalLong.empty();
        }
        if (!ID.matcher(text.strip()).matches()) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_CURSOR,
                    "Last-Event-ID must be the id of an event, or 0 for all events that the node keeps.");
        }
        return OptionalLong.of(Long.parseLong(text.strip()));
    }
}
