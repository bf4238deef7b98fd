package org.nonos.mesh.gateway.service.event;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArraySet;
import org.nonos.mesh.admin.event.NodeEvent;
import reactor.core.publisher.BufferOverflowStrategy;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;

/**
 * Events of all layers, for the operator's page. Keeps the last {@value #KEPT}; a reader that is slower than the events
 * loses the oldest of {@value #READER_BUFFER}.
 */
public final class EventBus {

    private static final int KEPT = 256;
    private static final int READER_BUFFER = 256;
    private static final int MAX_ATTRIBUTES = 16;
    private static final int MAX_TEXT_CHARS = 256;

    private final ArrayDeque<NodeEvent> kept = new ArrayDeque<>();
    private final Set<FluxSink<NodeEvent>> readers = new CopyOnWriteArraySet<>();
    private long lastId;

    /** @param nowMillis ids begin there, in thousandths, so that they rise over a restart */
    public EventBus(long nowMillis) {
        lastId = nowMillis * 1_000;
    }

    public synchronized void publish(String type, long atMillis, Map<String, String> attributes) {
        Map<String, String> bounded = new TreeMap<>();
        attributes.entrySet().stream()
                .limit(MAX_ATTRIBUTES)
                .forEach(e -> bounded.put(shorten(e.getKey()), shorten(e.getValue())));
        NodeEvent event = new NodeEvent(++lastId, shorten(type), atMillis, bounded);
        if (kept.size() == KEPT) {
            kept.removeFirst();
        }
        kept.addLast(event);
        readers.forEach(reader -> reader.next(event));
    }

    /**
     * Events after {@code afterId} that are still kept, then every new one. An id that is yet to come is of a process whose
     * clock was ahead, so all that are kept are new to its reader.
     */
    public Flux<NodeEvent> since(long afterId) {
        return Flux.<NodeEvent>create(reader -> begin(reader, afterId), FluxSink.OverflowStrategy.IGNORE)
                .onBackpressureBuffer(READER_BUFFER + KEPT, BufferOverflowStrategy.DROP_OLDEST);
    }

    /** Both under one lock: no event falls between those that are kept and those that come. */
    private synchronized void begin(FluxSink<NodeEvent> reader, long afterId) {
        kept.stream().filter(event -> event.id() > afterId || afterId > lastId).forEach(reader::next);
        readers.add(reader);
        reader.onDispose(() -> end(reader));
    }

    private synchronized void end(FluxSink<NodeEvent> reader) {
        readers.remove(reader);
    }

    private static String shorten(String text) {
        return text.length() <= MAX_TEXT_CHARS ? text : text.substring(0, MAX_TEXT_CHARS);
    }
}
