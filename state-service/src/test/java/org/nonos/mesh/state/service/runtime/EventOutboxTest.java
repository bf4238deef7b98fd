package org.nonos.mesh.state.service.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.local.gateway.OperatorEvent;
import org.nonos.mesh.local.state.StoredEvents;

class EventOutboxTest {
    private Store store;
    private EventOutbox outbox;

    private static final class Answer implements StreamObserver<StoredEvents> {
        StoredEvents events = StoredEvents.getDefaultInstance();

        @Override
        public void onNext(StoredEvents value) {
            events = value;
        }

        @Override
        public void onError(Throwable error) {}

        @Override
        public void onCompleted() {}

        List<String> types() {
            return events.getEventsList().stream().map(OperatorEvent::getType).toList();
        }
    }

    @BeforeEach
    void open(@TempDir Path folder) {
        store = SqliteStore.open(folder.resolve("state.db"));
        outbox = new EventOutbox(store, 3, 1);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void keep(String... types) {
        for (String type : types) {
            store.commit(outbox.keep(OperatorEvent.newBuilder().setType(type).build()));
        }
        outbox.answerWaiting();
    }

    private Answer takeAfter(Answer stored) {
        Answer answer = new Answer();
        outbox.take(stored.events.getPosition().toByteArray(), answer);
        return answer;
    }

    @Test
    void eventsComeAgainUntilTheGatewayHasStoredThemAlsoAfterARestart() {
        keep("a", "b");
        Answer first = takeAfter(new Answer());
        outbox = new EventOutbox(store, 3, 2);
        keep("c");

        assertThat(first.types()).containsExactly("a", "b");
        assertThat(takeAfter(new Answer()).types()).containsExactly("a", "b", "c");
        assertThat(takeAfter(first).types()).containsExactly("c");
    }

    @Test
    void anOldPositionDeletesNoNewEventAndACallWaitsForTheNextOne() {
        keep("a");
        Answer first = takeAfter(new Answer());
        Answer waiting = takeAfter(first);
        assertThat(waiting.types()).isEmpty();
        keep("b");
        assertThat(waiting.types()).containsExactly("b");

        takeAfter(waiting);
        outbox = new EventOutbox(store, 3, 2);
        keep("c", "d");

        assertThat(takeAfter(waiting).types()).containsExactly("c", "d");
    }

    @Test
    void aFullOutboxKeepsOneGap() {
        keep("a", "b", "c", "d", "e");
        Answer full = takeAfter(new Answer());
        Answer next = takeAfter(full);
        keep("f");

        assertThat(full.types()).containsExactly("a", "b", "c", "gap");
        assertThat(next.types()).containsExactly("f");
    }

    @Test
    void allTypesAreStoredUntilTheGatewaySaysWhichItKeepsInMemory() {
        assertThat(outbox.stores("roots-agree")).isTrue();
        outbox.skip(List.of("roots-agree"));
        assertThat(outbox.stores("roots-agree")).isFalse();
        assertThat(outbox.stores("capsule-learned")).isTrue();
    }
}
