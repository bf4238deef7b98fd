package org.nonos.mesh.gateway.service.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.event.NodeEvent;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

class EventBusTest {

    private static final long START_MILLIS = 1_800_000_000_000L;

    private final EventBus bus = new EventBus(START_MILLIS);
    private final List<String> read = new ArrayList<>();

    @Test
    void whatHappensBeforeTheReaderSubscribesIsNotLost() {
        publish(bus, "first");
        Flux<NodeEvent> events = bus.since(0);
        publish(bus, "between");
        read(events);
        publish(bus, "live");
        assertThat(read).containsExactly("first", "between", "live");
    }

    @Test
    void aReaderThatWasAwayGetsWhatItMissedOverARestartToo() {
        publish(bus, "seen");
        long seen = bus.since(0).map(NodeEvent::id).blockFirst();
        publish(bus, "missed");
        read(bus.since(seen));
        assertThat(read).containsExactly("missed");

        EventBus restarted = new EventBus(START_MILLIS + 1_000);
        publish(restarted, "after the restart");
        read(restarted.since(seen));
        assertThat(read).containsExactly("missed", "after the restart");

        EventBus clockPutBack = new EventBus(START_MILLIS - 86_400_000);
        publish(clockPutBack, "a day before");
        read(clockPutBack.since(seen));
        assertThat(read).containsExactly("missed", "after the restart", "a day before");
    }

    @Test
    void whoHasLeftIsToldNothing() {
        Disposable reader = read(bus.since(0));
        reader.dispose();
        publish(bus, "later");
        assertThat(read).isEmpty();
    }

    private Disposable read(Flux<NodeEvent> events) {
        return events.map(NodeEvent::type).subscribe(read::add);
    }

    private static void publish(EventBus bus, String type) {
        bus.publish(type, START_MILLIS, Map.of());
    }
}
