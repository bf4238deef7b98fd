package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.file.SqliteDriver;
import org.nonos.mesh.zone.selection.SqliteSignatures;

/** Every way of reading files gives a database with all its committed rows, while another process uses it. */
@Tag("slow")
class DatabasesInUseTest {
    private static final PackingRules USUAL = new PackingRules(List.of(), false);
    private static final String NAME = "crm #1 ?%.db";
    private static final String FILL = "create table head(n); insert into head values (0); create table rows(v);"
            + " with recursive c(i) as (select 1 union all select i + 1 from c where i < 100) insert into rows select randomblob(9000) from c;"
            + " create table tail(n); insert into tail values (0)";

    private final Path work;
    private final Path folder;
    private final Path database;

    DatabasesInUseTest(@TempDir Path temporary) throws IOException {
        work = temporary.toRealPath();
        folder = Files.createDirectory(work.resolve("app"));
        database = folder.resolve(NAME);
    }

    private byte[] publishedFile(Path file) throws IOException {
        try (Source source = Source.ofFile(file, Source.Checks.FORMATS_ONLY)) {
            return source.body(_ -> {}).readAllBytes();
        }
    }

    private byte[] publishedFolder(PackingRules rules) throws IOException {
        try (Source source = Source.ofFolder(folder, rules, Source.Checks.FORMATS_ONLY)) {
            source.requireComplete();
            return source.body(_ -> {}).readAllBytes();
        }
    }

    private static byte[] onlyMember(byte[] archive) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            assertThat(zip.getNextEntry().getName()).isEqualTo(NAME);
            byte[] content = zip.readAllBytes();
            assertThat(zip.getNextEntry()).isNull();
            return content;
        }
    }

    private static byte[] lastOfTar(InputStream archive) throws IOException {
        try (TarArchiveInputStream tar = new TarArchiveInputStream(archive)) {
            byte[] content = {};
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                assertThat(entry.getName()).doesNotContain(NAME + "-");
                content = tar.readAllBytes();
            }
            return content;
        }
    }

    private static byte[] shared(SharedFiles files) throws IOException {
        try (files) {
            assertThat(files.skipped().describe()).isEmpty();
            return lastOfTar(files.tar(_ -> {}));
        }
    }

    private SharedFiles shareFolder(ReadPolicy policy) throws IOException {
        return SharedFiles.ofFolder(List.of(folder), List.of(), false, Source.Checks.FORMATS_ONLY, policy);
    }

    private Map<String, byte[]> readInEveryWay() throws IOException {
        ReadPolicy watch = ReadPolicy.EVERYTHING.forWatch(Set.of(database, Path.of(database + "-wal")));
        Path link = Files.createSymbolicLink(work.resolve("link"), database);
        Map<String, byte[]> copies = new TreeMap<>();
        copies.put("publish a file", publishedFile(database));
        copies.put("publish a link", publishedFile(link));
        copies.put("publish a folder", onlyMember(publishedFolder(USUAL)));
        copies.put(
                "exclude the journals",
                onlyMember(publishedFolder(new PackingRules(List.of("*-wal", "*-journal"), false))));
        copies.put(
                "share a file",
                shared(SharedFiles.ofFile(database, Source.Checks.FORMATS_ONLY, ReadPolicy.EVERYTHING)));
        copies.put("share a folder", shared(shareFolder(ReadPolicy.EVERYTHING)));
        copies.put("watch a file", shared(SharedFiles.ofFile(database, Source.Checks.FORMATS_ONLY, watch)));
        copies.put("watch a folder", shared(shareFolder(watch)));
        copies.put("a run's input", new RunInputs(Optional.empty()).read(database));
        copies.put(
                "an attested run's input",
                new RunInputs(Optional.of(Source.Checks.FORMATS_ONLY.known())).read(database));
        copies.put(
                "a run's folder",
                lastOfTar(new ByteArrayInputStream(
                        new RunInputs(Optional.empty()).archive(new byte[0], List.of(folder)))));
        return copies;
    }

    /** Returns the result of the integrity check, the number of rows, and the sum that each transaction keeps at 0. */
    private String inspect(byte[] copy) throws IOException, SQLException {
        SqliteDriver.load();
        Path file = Files.write(Files.createTempFile(work, "copy", ".db"), copy);
        try (Connection reader = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement sql = reader.createStatement();
                ResultSet row = sql.executeQuery(
                        "select integrity_check || ' ' || (select count(*) from rows) || ' ' || (select head.n + tail.n from head, tail) from pragma_integrity_check")) {
            return row.getString(1);
        }
    }

    private void assertWhole(Map<String, byte[]> copies) throws IOException, SQLException {
        for (Map.Entry<String, byte[]> copy : copies.entrySet()) {
            assertThat(inspect(copy.getValue())).as(copy.getKey()).isEqualTo("ok 100 0");
        }
    }

    @Test
    void rowsThatLieOnlyInTheLogArriveWithTheBytesOfTheClosedDatabase() throws Exception {
        try (DatabaseWriter writer = new DatabaseWriter(database).run("pragma journal_mode=wal; " + FILL)) {
            assertThat(Files.size(database)).isLessThan(9_000);
            Map<String, byte[]> copies = readInEveryWay();
            byte[] capsule = publishedFolder(USUAL);
            assertWhole(copies);

            writer.finish();

            byte[] closed = publishedFile(database);
            assertThat(copies.values()).allMatch(it -> Arrays.equals(it, closed));
            assertThat(publishedFolder(USUAL)).isEqualTo(capsule);
            assertThat(closed).hasSize((int) Files.size(database));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"wal", "delete", "persist"})
    void aDatabaseThatIsWrittenAllTheTimeArrivesWholeAndItsWriterGoesOn(String mode) throws Exception {
        try (DatabaseWriter writer = new DatabaseWriter(database)
                .run("pragma journal_mode=" + mode + "; pragma synchronous=off; " + FILL)
                .run(DatabaseWriter.TRANSFER_FOREVER)) {
            assertWhole(readInEveryWay());
            assertThat(writer.isAlive()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"wal", "delete"})
    void anUnfinishedTransactionIsLeftOutAndTheFilesOfACrashStayUntouched(String mode) throws Exception {
        try (DatabaseWriter writer = new DatabaseWriter(database)
                .run("pragma locking_mode=exclusive; pragma journal_mode=" + mode + "; " + FILL)) {
            writer.run("pragma cache_size=1; begin; update head set n = 7; insert into rows select * from rows");
            assertWhole(readInEveryWay());

            writer.kill();

            List<FileVersion> before = versions();
            assertThat(before).hasSize(2);
            assertThat(inspect(publishedFile(database))).isEqualTo("ok 100 0");
            assertThat(versions()).isEqualTo(before);
        }
    }

    /** Each change of the file sends one attempt through a read-only connection, which refuses the journal. */
    @Test
    void aCopyBeginsAgainIfSqliteFindsTheJournalOfACrash() throws Exception {
        try (DatabaseWriter writer = new DatabaseWriter(database).run(FILL)) {
            writer.run("pragma cache_size=1; begin; update head set n = 7; insert into rows select * from rows");
        }
        SqliteDriver.load();
        Path copy = work.resolve("copy");
        Files.setLastModifiedTime(database, FileTime.fromMillis(0));
        FutureTask<Path> changes = new FutureTask<>(() -> {
            for (int change = 1; change <= 10; change++) {
                Thread.sleep(10);
                Files.setLastModifiedTime(database, FileTime.fromMillis(change));
            }
            return database;
        });
        Thread.ofPlatform().start(changes);

        SqliteCopy.make(database, copy);

        changes.get();
        assertThat(inspect(Files.readAllBytes(copy))).isEqualTo("ok 100 0");
    }

    private List<FileVersion> versions() throws IOException {
        List<FileVersion> versions = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                versions.add(FileVersion.of(file));
            }
        }
        return versions;
    }

    @Test
    void aCommitToTheLogIsAChangeForTheCachesAndForAWatch() throws Exception {
        try (DatabaseWriter writer = new DatabaseWriter(database).run("pragma journal_mode=wal; " + FILL)) {
            FileVersion first =
                    FolderSelection.of(folder, List.of(), false).files().get(NAME);
            assertThat(FolderSelection.of(folder, List.of(), false).files()).containsEntry(NAME, first);
            writer.run("delete from rows");
            assertThat(FolderSelection.of(folder, List.of(), false).files().get(NAME))
                    .isNotEqualTo(first);

            try (SharedFiles files = shareFolder(ReadPolicy.EVERYTHING.forWatch(Set.of()))) {
                assertThat(files.unwatched()).doesNotContain(NAME + "-wal");
            }
        }
    }

    @Test
    void aDatabaseThatCannotBeCopiedIsRefusedOrHeldBack() throws Exception {
        try (DatabaseWriter writer = new DatabaseWriter(database).run("pragma journal_mode=wal; " + FILL)) {
            writer.kill();
        }
        Files.write(database, new byte[4_096]);
        Files.writeString(folder.resolve("other"), "text");

        assertThatThrownBy(() -> publishedFile(database)).hasMessageContaining("an encrypted SQLite database");
        assertThatThrownBy(() -> publishedFolder(USUAL)).hasMessageContaining("an encrypted SQLite database");
        try (SharedFiles files = shareFolder(ReadPolicy.EVERYTHING.forWatch(Set.of()))) {
            assertThat(files.skipped().held()).contains(NAME, NAME + "-wal");
            assertThat(files.preview("").files()).containsKey("other").doesNotContainKeys(NAME, NAME + "-wal");
        }
    }

    @Test
    void aJournalThatNamesAnotherFileIsNotApplied() throws Exception {
        try (DatabaseWriter writer = new DatabaseWriter(database).run(FILL)) {
            writer.finish();
        }
        Files.write(
                Path.of(database + "-journal"),
                ByteBuffer.allocate(16)
                        .putLong(SqliteSignatures.JOURNAL_MAGIC)
                        .putLong(SqliteSignatures.JOURNAL_MAGIC)
                        .array());

        assertThatThrownBy(() -> publishedFile(database)).hasMessageContaining("includes other databases");
    }

    @Test
    void otherKindsOfDatabasesAreRefusedOnlyWhileTheyAreOpen() throws Exception {
        Path store = Files.createDirectory(folder.resolve("store"));
        Files.writeString(store.resolve("CURRENT"), "MANIFEST-000001");
        Files.writeString(store.resolve("PG_VERSION"), "17");
        try (DatabaseWriter _ = new DatabaseWriter(work.resolve("unused"))
                .run(DatabaseWriter.LOCK + Files.createFile(store.resolve("LOCK")))) {
            assertThatThrownBy(() -> publishedFolder(USUAL)).hasMessageContaining("LevelDB");
            try (SharedFiles files = shareFolder(ReadPolicy.EVERYTHING.forWatch(Set.of()))) {
                assertThat(files.skipped().held()).contains("store");
                assertThat(files.preview("").files()).isEmpty();
            }
        }
        Files.write(folder.resolve("d.duckdb"), Arrays.copyOf("checksumDUCK".getBytes(UTF_8), 4_096));
        for (String marker : List.of("store/postmaster.pid", "store/mongod.lock", "d.duckdb.wal")) {
            Files.writeString(folder.resolve(marker), "1234");
            assertThatThrownBy(() -> publishedFolder(USUAL), marker).hasMessageContaining("that is in use");
            Files.delete(folder.resolve(marker));
        }
        assertThat(publishedFolder(USUAL)).isNotEmpty();
    }
}
