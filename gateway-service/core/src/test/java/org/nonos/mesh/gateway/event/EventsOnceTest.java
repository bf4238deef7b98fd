package org.nonos.mesh.gateway.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;

class EventsOnceTest {
    private final EventMesh mesh = new EventMesh();
    private final EventMesh.Node node = mesh.add(1);
    private final List<SendOutcome> answers = new ArrayList<>();

    private EventInput.Send keyed(String text) {
        return new EventInput.Send(
                EventMesh.event(node.identity, node.wallMillis(), "orders", text),
                Optional.of(Bytes32.ZERO),
                answers::add);
    }

    @Test
    void aKeySurvivesARestartExactlyIfItsEventDoes() {
        node.step(keyed("unsigned"));
        node.restart();
        EventInput.Send stored = keyed("stored");
        node.tell(stored);
        node.restart();

        node.tell(keyed("repeated"));

        assertThat(node.texts()).containsExactly("stored");
        assertThat(answers.getLast().earlier().map(SendOutcome.Earlier::eventId))
                .contains(stored.event().id());
    }

    @Test
    void aRetryThatOvertakesTheSignatureIsAnsweredAfterTheEventIsStored() {
        node.step(keyed("first"));
        node.step(keyed("repeated"));

        assertThat(node.texts()).containsExactly("first");
        assertThat(answers).map(it -> it.earlier().isPresent()).containsExactly(false, true);
    }

    @Test
    void aKeyLastsForADayWhateverTheClockSays() {
        node.tell(keyed("first"));
        node.clockAheadMillis = 40 * SentKeys.LIFETIME_MILLIS;
        mesh.pass(1_000);
        node.clockAheadMillis = 0;
        mesh.pass(SentKeys.LIFETIME_MILLIS - 60_000);
        node.tell(keyed("too early"));
        mesh.pass(120_000);

        node.tell(keyed("second"));

        assertThat(node.texts()).containsExactly("first", "second");
    }

    @Test
    void afterARestoreAReaderGetsAGapAndNothingFromBeforeTheBackup() {
        EventMesh.Node peer = mesh.add(2);
        mesh.link(node, peer);
        peer.send("orders", "before");
        List<Write> backup = node.disk.rows();
        node.restart();
        node.restart();
        mesh.link(node, peer);
        peer.send("orders", "after");
        long lastSeenId = node.journal.lastId();

        node.disk.write(node.disk.rows().stream()
                .map(row -> Write.delete(row.table(), row.key()))
                .toList());
        node.disk.write(backup);
        node.restart();
        node.journal.restored();
        mesh.link(node, peer);

        assertThat(EventMesh.words(node.read(node.reader(lastSeenId, Set.of(EventMesh.MESSAGE), Set.of()))))
                .containsExactly("gap", "after");
    }

    @Test
    void aNodeThatIsShortOfDiskFetchesItsPeersEventsLater() {
        EventMesh.Node peer = mesh.add(2);
        mesh.link(node, peer);
        node.shortOfDisk = true;
        peer.send("orders", "theirs");
        node.send("orders", "own");
        mesh.pass(60_000);
        assertThat(node.texts()).containsExactly("own");

        node.shortOfDisk = false;
        mesh.pass(1_000);

        assertThat(node.texts()).containsExactly("own", "theirs");
    }
}
