package org.nonos.mesh.kit.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.core.Write;

/** SQLite's own statistics of the intact file say how many rows each damage must cost. */
class SalvageTest {

    private static final int ROWS = 1_000;
    private static final int DELETED_ROWS = 400;
    private static final byte[] LARGE = "large".repeat(3_000).getBytes(ISO_8859_1);

    @TempDir
    Path folder;

    @BeforeEach
    void fill() {
        try (Store store = SqliteStore.open(file())) {
            store.commit(List.of(Write.put("other", key(0), LARGE)));
            store.commit(IntStream.range(0, ROWS + DELETED_ROWS)
                    .mapToObj(SalvageTest::row)
                    .toList());
            store.commit(IntStream.range(ROWS, ROWS + DELETED_ROWS)
                    .mapToObj(number -> Write.delete("orders", key(number)))
                    .toList());
        }
    }

    @Test
    void aChangedValueIsNeverReturnedAndCostsOnlyItsRow() throws IOException {
        FileDamage.flipBitIn(file(), bytes("pay 0500"), 3);
        try (Store store = SqliteStore.open(file())) {
            assertThatThrownBy(() -> store.get("orders", key(500))).hasMessageContaining("damaged");
            assertThatThrownBy(() -> store.page("orders", key(490), 20)).hasMessageContaining("damaged");
            assertThatThrownBy(() -> store.scan("orders", (_, _) -> {})).hasMessageContaining("damaged");
        }
        try (Store store = SqliteStore.openMending(file())) {
            assertThat(store.lastDamage().orElseThrow().loss()).isEqualTo("The damage was in the table orders.");
            assertThat(kept(store)).hasSize(ROWS - 1).doesNotContain(500);
        }
    }

    /** The first bit makes the key sort before all others, and the second one after them. */
    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void aRowWhoseKeyHasChangedDoesNotPassForAbsent(int bit) throws IOException {
        FileDamage.flipBitIn(file(), key(500), bit);
        try (Store store = SqliteStore.open(file())) {
            assertThatThrownBy(() -> store.get("orders", key(500))).hasMessageContaining("damaged");
            assertThatThrownBy(() -> store.page("orders", key(499), 1)).hasMessageContaining("damaged");
        }
    }

    @Test
    void twoZeroedPagesCostOnlyTheirOwnRows() throws IOException, SQLException {
        int first = ofPages("min(pageno)", "pagetype = 'leaf'") + 2;
        int lost = ofPages("sum(ncell)", "pageno IN (" + first + ", " + (first + 20) + ")");
        FileDamage.zeroPage(file(), first);
        FileDamage.zeroPage(file(), first + 20);
        assertLoses(lost);
    }

    @Test
    void theRowsBelowALostRootAreFound() throws IOException, SQLException {
        int lost = ofPages("ncell", "path = '/'");
        FileDamage.zeroPage(file(), ofPages("pageno", "path = '/'"));
        assertLoses(lost);
    }

    @Test
    void withoutItsFirstPageAFileLosesNoRowAndRegainsNoDeletedOne() throws IOException {
        FileDamage.zeroPage(file(), 1);
        assertLoses(0);
    }

    @Test
    void aCutFileKeepsTheRowsBeforeTheCut() throws IOException, SQLException {
        int pagesLeft = ofPages("max(pageno)", "true") - 2;
        int lost = ofPages("sum(ncell)", "pageno > " + pagesLeft);
        FileDamage.cut(file(), Files.size(file()) - (long) pagesLeft * FileDamage.PAGE_BYTES);
        assertLoses(lost);
    }

    @Test
    void theLogOfAFileThatSqliteRefusesIsSalvagedToo() throws IOException {
        Path killed = folder.resolve("killed.db");
        try (Store store = SqliteStore.open(file())) {
            store.commit(List.of(row(ROWS), Write.delete("orders", key(7))));
            Files.copy(file(), killed);
            Files.copy(folder.resolve("store.db-wal"), folder.resolve("killed.db-wal"));
        }
        FileDamage.zeroPage(killed, 1);
        try (Store store = SqliteStore.openMending(killed)) {
            assertThat(kept(store)).hasSize(ROWS).contains(ROWS).doesNotContain(7);
        }
    }

    private void assertLoses(int rows) {
        try (Store store = SqliteStore.openMending(file())) {
            assertThat(store.lastDamage()).isPresent();
            assertThat(kept(store)).hasSize(ROWS - rows).allMatch(number -> number < ROWS);
            assertThat(store.get("other", key(0))).contains(LARGE);
        }
    }

    private static List<Integer> kept(Store store) {
        List<Integer> numbers = new ArrayList<>();
        store.scan("orders", (key, value) -> {
            int number = Integer.parseInt(new String(key, ISO_8859_1).substring("key ".length()));
            assertThat(value).isEqualTo(bytes(text(number)));
            numbers.add(number);
        });
        return numbers;
    }

    private int ofPages(String value, String condition) throws SQLException {
        try (SqliteFile sqlite = SqliteFile.open(file())) {
            return sqlite.prepared(
                    "SELECT " + value + " FROM dbstat WHERE name = 'r_orders' AND " + condition,
                    query -> query.executeQuery().getInt(1));
        }
    }

    private Path file() {
        return folder.resolve("store.db");
    }

    private static Write row(int number) {
        return Write.put("orders", key(number), bytes(text(number)));
    }

    private static String text(int number) {
        return "pay %04d".formatted(number) + ".".repeat(92);
    }

    private static byte[] key(int number) {
        return bytes("key %04d".formatted(number));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
