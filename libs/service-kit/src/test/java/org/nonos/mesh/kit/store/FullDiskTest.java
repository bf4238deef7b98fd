package org.nonos.mesh.kit.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.loop.CoreLoop;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.protocol.core.Answered;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Core;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.Question;
import org.nonos.mesh.protocol.core.Write;

/** SQLite's own limit on a file gives the very error of a full disk. */
class FullDiskTest {

    private static final int FULL = 1;
    private static final int ROOM = 1_000_000;

    @TempDir
    Path folder;

    @Test
    void aStoreThatWasFullTakesWritesAgainOnceThereIsRoom() {
        try (SqliteStore store = open()) {
            store.commit(List.of(put("before", 10)));
            store.limitPages(FULL);
            for (int attempt = 0; attempt < 3; attempt++) {
                assertThatThrownBy(() -> store.commit(List.of(put("small", 1), put("large", 100_000))))
                        .isInstanceOf(StoreException.class)
                        .hasMessageContaining("the disk is full")
                        .extracting(e -> ((StoreException) e).trouble())
                        .isEqualTo(StoreTrouble.FULL);
                assertThat(store.get("t", bytes("small"))).isEmpty();
                assertThat(store.get("t", bytes("before"))).isPresent();
            }
            store.limitPages(ROOM);
            store.commit(List.of(put("small", 1), put("large", 100_000)));
        }
        try (SqliteStore store = open()) {
            assertThat(store.get("t", bytes("large"))).isPresent();
            assertThat(store.get("t", bytes("small"))).isPresent();
        }
    }

    @Test
    void aTableThatCouldNotBeMadeIsMadeLater() {
        try (SqliteStore store = open()) {
            store.commit(List.of(put("before", 10)));
            store.limitPages(FULL);
            Write first = Write.put("other", bytes("k"), new byte[10]);
            assertThatThrownBy(() -> store.commit(List.of(first))).hasMessageContaining("the disk is full");
            assertThat(store.get("other", bytes("k"))).isEmpty();
            store.limitPages(ROOM);
            store.commit(List.of(first));
            assertThat(store.get("other", bytes("k"))).isPresent();
        }
    }

    /** Input and effect in one: what is said comes out again. */
    private sealed interface Word {
        String text();
    }

    private record Kept(String text) implements Word, Durable {
        @Override
        public List<Write> writes() {
            return List.of(put(text, 50_000));
        }
    }

    private record Asked(String text) implements Word, Question, Answered<String> {
        @Override
        public Ask<String> to() {
            return said -> true;
        }

        @Override
        public String answer() {
            return text;
        }
    }

    @Test
    @Tag("slow")
    void aLayerHoldsItsAnswersBackWhileTheDiskIsFullAndGoesOnByItself() {
        List<String> answers = Collections.synchronizedList(new ArrayList<>());
        Findings findings = new Findings();
        Core<Word, Word> core = (input, now) -> List.of(input);
        EffectHandler<Word> handler = word -> answers.add(word.text());
        try (SqliteStore store = open();
                var loop = new CoreLoop<>("test", core, () -> 0, handler, store, findings, 10).start()) {
            store.limitPages(FULL);
            loop.offer(new Kept("one"));
            await().until(() -> !findings.standing().isEmpty());
            assertThat(findings.standing().getFirst().sentence()).contains("the disk is full");
            loop.offer(new Kept("two"));
            loop.offer(new Asked("how are you"));
            await().until(() -> answers.equals(List.of("how are you")));
            assertThat(store.get("t", bytes("one"))).isEmpty();
            store.limitPages(ROOM);
            await().until(() -> answers.equals(List.of("how are you", "one", "two")));
            assertThat(findings.standing()).isEmpty();
            assertThat(store.get("t", bytes("two"))).isPresent();
        }
    }

    @Test
    void aFileThatWasTakenAwayIsNotWrittenOnInTheDark() throws Exception {
        try (SqliteStore store = open()) {
            store.commit(List.of(put("before", 10)));
            Path file = folder.resolve("store.db");
            Path away = folder.resolve("away.db");
            Files.move(file, away);
            assertThatThrownBy(() -> store.commit(List.of(put("later", 10))))
                    .hasMessageContaining("no longer there")
                    .hasMessageContaining(file.toString());
            Files.move(away, file);
            store.commit(List.of(put("later", 10)));
            assertThat(store.get("t", bytes("later"))).isPresent();
        }
    }

    @Test
    void theLogShrinksAgainAfterALargeTransaction() throws Exception {
        try (SqliteStore store = open()) {
            List<Write> many = new ArrayList<>();
            for (int i = 0; i < 400; i++) {
                many.add(put("k" + i, 50_000));
            }
            store.commit(many);
            for (int i = 0; i < 10; i++) {
                store.commit(List.of(put("small" + i, 10)));
            }
            assertThat(Files.size(folder.resolve("store.db-wal"))).isLessThan(9_000_000);
        }
    }

    private SqliteStore open() {
        return SqliteStore.open(folder.resolve("store.db"));
    }

    private static Write put(String key, int length) {
        return Write.put("t", bytes(key), new byte[length]);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
