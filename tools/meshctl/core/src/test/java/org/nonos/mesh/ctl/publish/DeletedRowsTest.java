package org.nonos.mesh.ctl.publish;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.ctl.file.SqliteDriver;

class DeletedRowsTest {

    @TempDir
    Path folder;

    private static String query(Path database, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.getString(1);
        }
    }

    private byte[] published(Path database) throws IOException {
        try (DatabaseCheck check = new DatabaseCheck();
                InputStream in =
                        check.readable(check.examine(FileVersion.of(database))).open()) {
            return in.readAllBytes();
        }
    }

    @ParameterizedTest
    @CsvSource({"fts5, DELETE", "fts5, WAL", "fts4, DELETE"})
    void aFullTextIndexKeepsNoWordOfADeletedRow(String module, String journal) throws Exception {
        SqliteDriver.load();
        Path database = folder.resolve("notes.db");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("""
                    PRAGMA journal_mode=%s; CREATE VIRTUAL TABLE "my notes" USING %s(text);
                    INSERT INTO "my notes" VALUES ('hello'), ('password xylophone'); CREATE TABLE keys (word PRIMARY KEY);
                    INSERT INTO keys VALUES ('xylophone'), ('zither'); ANALYZE; DELETE FROM keys;
                    DELETE FROM "my notes" WHERE text LIKE 'pass%%'""".formatted(journal, module));
        }

        byte[] sent = published(database);

        assertThat(new String(sent, StandardCharsets.ISO_8859_1).contains("xylophone"))
                .isFalse();
        assertThat(published(database)).isEqualTo(sent);
        Path copy = Files.write(folder.resolve("copy.db"), sent);
        assertThat(published(copy)).isEqualTo(sent);
        assertThat(query(copy, "SELECT text FROM \"my notes\" WHERE text MATCH 'hello'"))
                .isEqualTo("hello");
    }

    @ParameterizedTest
    @CsvSource({"512, NONE, DELETE", "4096, NONE, WAL", "4096, INCREMENTAL, DELETE", "65536, FULL, WAL"})
    void aPublishedDatabaseHasItsRowsAndNoDeletedOne(int pageBytes, String vacuum, String journal) throws Exception {
        SqliteDriver.load();
        Path database = folder.resolve("shop.db");
        Random random = new Random(pageBytes);
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("""
                    PRAGMA page_size=%d; PRAGMA auto_vacuum=%s; PRAGMA journal_mode=%s; PRAGMA secure_delete=OFF;
                    CREATE TABLE mail (address); CREATE INDEX by_address ON mail (address); CREATE TABLE dropped (address);
                    BEGIN""".formatted(pageBytes, vacuum, journal));
            for (int round = 0; round < 3; round++) {
                for (int row = 0; row < 200; row++) {
                    String word = round < 2 && random.nextBoolean() ? "deleted@" : "present@";
                    statement.executeUpdate(
                            "INSERT INTO mail VALUES ('" + word.repeat(1 + random.nextInt(row % 9 == 0 ? 2_000 : 9))
                                    + "'); INSERT INTO dropped VALUES ('deleted@')");
                }
                statement.executeUpdate("DELETE FROM mail WHERE address LIKE 'deleted%'");
            }
            statement.executeUpdate("DELETE FROM mail WHERE rowid % 7 = 0; DROP TABLE dropped; COMMIT");
        }
        byte[] original = Files.readAllBytes(database);
        assertThat(new String(original, StandardCharsets.ISO_8859_1)).contains("deleted@");

        byte[] sent = published(database);

        assertThat(new String(sent, StandardCharsets.ISO_8859_1).contains("deleted@"))
                .isFalse();
        assertThat(database).hasBinaryContent(original);
        Path copy = Files.write(folder.resolve("copy.db"), sent);
        assertThat(published(copy)).isEqualTo(sent);
        assertThat(query(copy, "PRAGMA integrity_check")).isEqualTo("ok");
        String rows = "SELECT group_concat(rowid || address) FROM mail NOT INDEXED";
        assertThat(query(copy, rows)).isEqualTo(query(database, rows));
    }
}
