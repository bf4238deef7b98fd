package org.nonos.mesh.gateway.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.gateway.event.EventMesh.numbers;
import static org.nonos.mesh.gateway.event.EventMesh.words;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gateway.event.EventMesh.Node;

class JournalTest {
    private static final String LEARNED = "capsule-learned";
    private static final String ROUTINE = "gossip-item";
    private static final Set<String> ALL = Set.of(LEARNED, ROUTINE, "link-up", EventMesh.MESSAGE);

    private final EventMesh mesh = new EventMesh();
    private final Node node = mesh.add(1);

    private long report(String type, String text) {
        node.tell(new EventInput.Report(
                new Activity(type, node.wallMillis(), Map.of("text", text)), !type.equals(ROUTINE)));
        return node.journal.lastId();
    }

    private List<JournalReader.Item> after(long id, Set<String> types) {
        return node.read(node.reader(id, types, Set.of()));
    }

    @Test
    void aReaderResumesAtAnyIdAndGetsAllThreeKindsInOrder() {
        List<Long> ids = new ArrayList<>();
        for (int i = 0; i < 900; i++) {
            if (i % 50 == 0) {
                node.send("notice", String.valueOf(i));
                ids.add(node.journal.lastId());
            } else {
                ids.add(report(i % 3 == 0 ? ROUTINE : LEARNED, String.valueOf(i)));
            }
        }

        assertThat(words(after(0, ALL))).isEqualTo(numbers(0, 900));
        for (int seen = 0; seen < 900; seen += 37) {
            assertThat(words(after(ids.get(seen), ALL))).isEqualTo(numbers(seen + 1, 900));
        }
    }

    @Test
    void aReaderResumesInsideABatch() {
        node.send("notice", numbers(0, 10));

        assertThat(words(after(node.journal.lastId() - 3, ALL))).isEqualTo(numbers(7, 10));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -86_400_000})
    void storedEventsSurviveARestartAndOnlyTheTypesThatWentUnseenHaveAGap(long clockAheadMillis) {
        long seen = report(LEARNED, "seen");
        report(LEARNED, "with\na line break");
        long lastInMemory = report(ROUTINE, "forgotten");
        node.clockAheadMillis = clockAheadMillis;

        node.restart();

        assertThat(report(LEARNED, "new")).isGreaterThan(lastInMemory);
        assertThat(words(after(seen, Set.of(LEARNED)))).containsExactly("with\na line break", "new");
        assertThat(after(seen, ALL).getFirst()).isEqualTo(new JournalReader.Gap(seen, Set.of("link-up")));
    }

    @Test
    void theOldestEventsGoWhenTheBytesRunOutAndOnlyAReaderThatMissedThemIsTold() {
        mesh.limits = new EventLimits(EventMesh.WEEK_MILLIS, 100 * 36, 1 << 20);
        node.restart();
        List<Long> ids =
                numbers(100, 1_000).stream().map(text -> report(LEARNED, text)).toList();

        mesh.pass(1_000);
        node.restart();

        assertThat(words(after(ids.get(798), Set.of(LEARNED))))
                .startsWith("gap", "900")
                .hasSize(101);
        assertThat(words(after(ids.get(799), Set.of(LEARNED)))).isEqualTo(numbers(900, 1_000));
        assertThat(after(ids.getFirst(), Set.of("transfer-done"))).isEmpty();
    }

    @Test
    void eventsLeaveTheDiskAfterTheirTime() {
        report(LEARNED, "old");
        mesh.pass(EventMesh.WEEK_MILLIS - 1);
        report(LEARNED, "new");
        assertThat(words(after(0, ALL))).containsExactly("old", "new");

        mesh.pass(1);

        assertThat(words(after(0, ALL))).containsExactly("gap", "new");
    }

    @Test
    void aReaderThatFallsBehindIsToldOnceAndMissesNoStoredEvent() {
        JournalReader slow = node.reader(report(LEARNED, "seen"), ALL, Set.of());
        report(LEARNED, "stored");
        numbers(0, 5_000).forEach(text -> report(ROUTINE, text));

        assertThat(words(node.read(slow))).startsWith("gap", "stored", "904").containsOnlyOnce("gap");
    }

    @Test
    void eventsInMemoryLeaveNothingOnTheDisk() {
        List<String> before = contents();

        numbers(0, 5_000).forEach(text -> report(ROUTINE, text));
        mesh.pass(1_000);

        assertThat(contents()).isEqualTo(before);
    }

    private List<String> contents() {
        return node.disk.rows().stream()
                .map(row -> HexFormat.of().formatHex(Journal.valueOf(row)))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {17, Long.MAX_VALUE})
    void anIdOfAnotherJournalGetsAGapAndThenEverything(long id) {
        report(LEARNED, "kept");

        assertThat(words(after(id, Set.of(LEARNED)))).containsExactly("gap", "kept");
    }

    @Test
    void aDroppedEventAndADamagedStoreAreGaps() {
        JournalReader reader = node.reader(report(LEARNED, "seen"), Set.of(LEARNED), Set.of());

        node.journal.missed(List.of(LEARNED));
        mesh.pass(1_000);
        assertThat(words(node.read(reader))).containsExactly("gap");

        node.tell(new EventInput.Tick(5));
        assertThat(words(node.read(reader))).containsExactly("gap");
        node.tell(new EventInput.Tick(5));
        assertThat(node.read(reader)).isEmpty();
    }

    @Test
    void theStateLayersPositionIsStoredWithItsEvents() {
        node.tell(new EventInput.FromState(
                List.of(new Activity(LEARNED, node.wallMillis(), Map.of("text", "a"))), new byte[] {4, 2}, _ -> true));

        node.restart();

        assertThat(node.journal.statePosition()).containsExactly(4, 2);
        assertThat(words(after(0, Set.of(LEARNED)))).containsExactly("a");
    }
}
