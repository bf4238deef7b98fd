package org.nonos.mesh.gateway.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.gateway.event.EventMesh.MESSAGE;
import static org.nonos.mesh.gateway.event.EventMesh.words;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.core.Write;

/** A mended store lacks the rows that were damaged, so these tests delete rows behind the core's back. */
class EventDamageTest {
    private static final EventInput.Tick DAMAGE = new EventInput.Tick(5);

    private final EventMesh mesh = new EventMesh();
    private final EventMesh.Node node = mesh.add(1);
    private final EventMesh.Node peer = mesh.add(2);

    @BeforeEach
    void sendThreeBatches() {
        mesh.link(node, peer);
        List.of("a", "b", "c").forEach(text -> node.send("orders", text));
    }

    private void lose(String table, int row) {
        node.disk.write(List.of(Write.delete(
                table, node.disk.after(table, new byte[0], row + 1).get(row).key())));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aLostBatchIsFetchedAgainIntoItsOldPlace(int batch) {
        JournalReader reader = node.reader(0, Set.of(MESSAGE), Set.of());
        assertThat(words(node.read(reader))).containsExactly("a", "b", "c");

        lose(BatchRows.CONTENT, batch);
        node.tell(DAMAGE);

        assertThat(node.texts()).containsExactly("gap", "a", "b", "c");
        assertThat(words(node.read(reader))).containsExactly("gap");
    }

    @Test
    void aPeerThatLinksAfterARestartStillBringsIt() {
        mesh.unlink(node, peer);
        lose(BatchRows.CONTENT, 1);
        node.tell(DAMAGE);
        assertThat(node.texts()).containsExactly("gap", "a", "c");
        assertThat(listed()).isEqualTo(2);

        node.restart();
        mesh.link(node, peer);

        assertThat(node.texts()).containsExactly("gap", "a", "b", "c");
        assertThat(listed()).isEqualTo(3);
    }

    @Test
    void aBatchWhoseIndexRowIsLostIsCountedAgainAndNotFetchedTwice() {
        lose(BatchRows.INDEX, 2);
        node.restart();
        node.tell(DAMAGE);
        node.restart();
        mesh.link(node, peer);

        assertThat(listed()).isEqualTo(3);
        assertThat(node.texts()).containsExactly("gap", "a", "b", "c");
    }

    @Test
    void withoutItsTotalsTheJournalStillNumbersNewEventsAfterTheOldOnes() {
        node.restart();
        node.send("orders", "d");
        lose("totals", 0);
        node.restart();
        node.send("orders", "e");

        assertThat(node.texts()).containsExactly("a", "b", "c", "d", "e");
    }

    @Test
    void theLastRunsOnlyBatchIsFetchedAgainIfTheTotalsAreLostToo() {
        node.restart();
        node.restart();
        mesh.link(node, peer);
        node.send("orders", "d");
        lose(BatchRows.CONTENT, 3);
        lose("totals", 0);
        node.restart();
        node.tell(DAMAGE);
        mesh.link(node, peer);

        assertThat(node.texts()).containsExactly("gap", "a", "b", "c", "d");
    }

    @Test
    void aReaderOfARunWhoseCommitsAreAllLostGetsAGapAndThenTheNewEvents() {
        List<String> tables = List.of("totals", "losses", "feeds", BatchRows.INDEX, BatchRows.CONTENT);
        List<Write> beforeTheRun = node.disk.rows(tables);
        node.restart();
        node.send("orders", "lost");
        long lastSeenId = node.journal.lastId();
        node.disk.write(node.disk.rows(tables).stream()
                .map(row -> Write.delete(row.table(), row.key()))
                .toList());
        node.disk.write(beforeTheRun);

        node.restart();
        node.tell(DAMAGE);
        node.send("orders", "d");

        assertThat(words(node.read(node.reader(lastSeenId, Set.of(MESSAGE), Set.of()))))
                .containsExactly("gap", "d");
    }

    private int listed() {
        int[] total = new int[1];
        node.tell(new EventInput.ListNewest(Long.MAX_VALUE, 1, listing -> {
            total[0] = listing.total();
            return true;
        }));
        return total[0];
    }
}
