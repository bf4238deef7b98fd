package org.nonos.mesh.kit.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.protocol.core.Write;

class AddChecksumsTest {

    /** The conversion needs several transactions for these. */
    private static final int ROWS = 9_000;

    @TempDir
    Path folder;

    @BeforeEach
    void writeAsAnEarlierRelease() throws SQLException {
        try (SqliteFile old = SqliteFile.open(file())) {
            old.execute("CREATE TABLE t_few (k BLOB PRIMARY KEY, v BLOB NOT NULL) WITHOUT ROWID");
            old.execute("CREATE TABLE t_many (k BLOB PRIMARY KEY, v BLOB NOT NULL) WITHOUT ROWID");
            old.execute("INSERT INTO t_few VALUES (x'', x'07'), (x'01', x'')");
            old.execute("WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i + 1 < " + ROWS
                    + ") INSERT INTO t_many SELECT unhex(printf('%08x', i)), unhex(printf('%08x', i)) FROM n");
        }
    }

    @Test
    void everyRowIsKeptAndNoOldTableIsLeft() throws SQLException {
        for (int start = 0; start < 2; start++) {
            try (Store store = SqliteStore.openMending(file())) {
                assertThat(numbers(store))
                        .isEqualTo(IntStream.range(0, ROWS).boxed().toList());
                assertThat(store.get("few", new byte[0])).contains(new byte[] {7});
                assertThat(store.get("few", new byte[] {1})).contains(new byte[0]);
                assertThat(store.lastDamage()).isEmpty();
            }
        }
        try (SqliteFile converted = SqliteFile.open(file())) {
            assertThat(converted.schema().keySet()).noneMatch(name -> name.startsWith("t_"));
        }
    }

    @Test
    void aConversionThatWasKilledContinues() throws SQLException {
        try (SqliteFile half = SqliteFile.open(file())) {
            half.write(
                    List.of(Write.put("many", new byte[4], new byte[4])),
                    () -> half.execute("DELETE FROM t_many WHERE k = x'00000000'"));
        }
        try (Store store = SqliteStore.openMending(file())) {
            assertThat(numbers(store)).hasSize(ROWS);
        }
    }

    @Test
    void aCutFileOfAnEarlierReleaseLosesOnlyItsLastPage() throws IOException {
        byte[] whole = Files.readAllBytes(file());
        Files.write(file(), Arrays.copyOf(whole, whole.length - PageFile.PAGE_BYTES));
        try (Store store = SqliteStore.openMending(file())) {
            assertThat(numbers(store)).hasSizeBetween(ROWS - 300, ROWS - 1);
            assertThat(store.get("few", new byte[0])).isPresent();
            assertThat(store.lastDamage().orElseThrow().loss()).isEqualTo("The damage was in the table many.");
        }
    }

    private static List<Integer> numbers(Store store) {
        List<Integer> numbers = new ArrayList<>();
        store.scan("many", (key, value) -> {
            assertThat(value).isEqualTo(key);
            numbers.add(ByteBuffer.wrap(key).getInt());
        });
        return numbers;
    }

    private Path file() {
        return folder.resolve("store.db");
    }
}
