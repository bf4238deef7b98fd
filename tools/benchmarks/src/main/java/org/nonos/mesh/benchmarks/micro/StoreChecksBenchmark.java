package org.nonos.mesh.benchmarks.micro;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.store.DiskBudget;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.protocol.core.Write;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Commits one batch of operator events of 1 kB and reads it back, in a node's store and in an SQLite file that has none of its checks. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class StoreChecksBenchmark {

    private static final int SIGNATURE_BYTES = 4_096;

    @Param({"1", "32"})
    public int events;

    private @Nullable Path folder;
    private @Nullable SqliteStore checked;
    private @Nullable Connection plain;
    private final Map<String, PreparedStatement> statements = new HashMap<>();
    private long next;

    @Setup(Level.Trial)
    public void open() throws IOException, SQLException {
        Path made = Files.createTempDirectory("mesh-store-benchmark-");
        folder = made;
        checked = SqliteStore.openMending(made.resolve("checked.db"));
        plain = DriverManager.getConnection("jdbc:sqlite:" + made.resolve("plain.db"));
        try (Statement setup = plain.createStatement()) {
            setup.execute("PRAGMA journal_mode=WAL");
            setup.execute("PRAGMA synchronous=FULL");
            for (String table : List.of("batches", "batch_index", "totals")) {
                setup.execute("CREATE TABLE " + table + " (k BLOB PRIMARY KEY, v BLOB NOT NULL) WITHOUT ROWID");
                statements.put(table, plain.prepareStatement("INSERT OR REPLACE INTO " + table + " VALUES (?, ?)"));
            }
        }
        statements.put("read", plain.prepareStatement("SELECT v FROM batches WHERE k = ?"));
        plain.setAutoCommit(false);
    }

    @Benchmark
    public byte[] withChecks() {
        SqliteStore store = Objects.requireNonNull(checked);
        List<Write> writes = nextWrites();
        if (store.budget() != DiskBudget.AMPLE) {
            throw new IllegalStateException("the disk of the temporary folder is nearly full");
        }
        store.commit(writes);
        return store.get("batches", writes.getFirst().key()).orElseThrow();
    }

    @Benchmark
    public byte[] withoutChecks() throws SQLException {
        List<Write> writes = nextWrites();
        for (Write write : writes) {
            PreparedStatement insert = Objects.requireNonNull(statements.get(write.table()));
            insert.setBytes(1, write.key());
            insert.setBytes(2, write.value());
            insert.executeUpdate();
        }
        Objects.requireNonNull(plain).commit();
        PreparedStatement read = Objects.requireNonNull(statements.get("read"));
        read.setBytes(1, writes.getFirst().key());
        try (ResultSet row = read.executeQuery()) {
            row.next();
            return row.getBytes(1);
        }
    }

    /** The keys come round again, so the files stay as small as a journal. */
    private List<Write> nextWrites() {
        byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(next++ % 1_024).array();
        return List.of(
                Write.put("batches", key, new byte[SIGNATURE_BYTES + 1_000 * events]),
                Write.put("batch_index", key, new byte[64]),
                Write.put("totals", new byte[1], key));
    }

    @TearDown(Level.Trial)
    public void close() throws IOException, SQLException {
        Objects.requireNonNull(checked).close();
        Objects.requireNonNull(plain).close();
        FileTrees.delete(Objects.requireNonNull(folder));
    }
}
