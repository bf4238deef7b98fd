package org.nonos.mesh.kit.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.nonos.mesh.protocol.core.Write;

/**
 * Runs a store through random work and faults, and compares it with a ledger of the commits that it has acknowledged. An architecture rule
 * ensures that all stores of a node are opened as this one is. The property {@code store.faults.seeds} sets the number of seeds.
 */
@Tag("slow")
class StoreFaultsTest {

    private static final String COPIED = "denied";
    private static final List<String> TABLES = List.of("events", "records", COPIED);
    private static final String FILE = "store.db";
    private static final int ROUNDS = 4;
    private static final int KEYS = 400;
    private static final HexFormat HEX = HexFormat.of();

    private enum Moment {
        RUNNING,
        STOPPED,
        KILLED
    }

    private enum Fault {
        NONE,
        FULL_DISK,
        FLIPPED_BIT,
        FLIPPED_BIT_IN_A_PAGE_HEADER,
        ZEROED_PAGES,
        CUT_FILE
    }

    private final Map<String, String> ledger = new TreeMap<>();
    private final Set<String> everAcknowledged = new HashSet<>();
    private Random random;
    private Path folder;
    private SqliteStore store;
    private String story;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("store.faults.seeds", 20));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void damageIsNeverDataAndNoLossIsSilent(int seed, @TempDir Path work) throws IOException {
        random = new Random(new Random(seed).nextLong());
        story = "seed " + seed;
        folder = Files.createDirectory(work.resolve("start"));
        open();
        try {
            for (int round = 0; round < ROUNDS; round++) {
                for (int commits = 1 + random.nextInt(12); commits > 0; commits--) {
                    commit(randomWrites());
                }
                Optional<Long> before = damagedAt();
                boolean harmed = suffer(work.resolve("round-" + round));
                compare(harmed, !damagedAt().equals(before));
            }
        } catch (StoreException e) {
            throw new AssertionError(story + ": " + e.getMessage() + " (" + e.getCause() + ")", e);
        } finally {
            store.close();
        }
    }

    private Optional<Long> damagedAt() {
        return store.lastDamage().map(Store.Damage::foundAtMillis);
    }

    private void open() {
        store = SqliteStore.openMending(folder.resolve(FILE), Set.of(COPIED));
    }

    private List<Write> randomWrites() {
        List<Write> writes = new ArrayList<>();
        for (int count = 1 + random.nextInt(60); count > 0; count--) {
            String table = TABLES.get(random.nextInt(TABLES.size()));
            byte[] key = Integer.toString(random.nextInt(KEYS)).getBytes(StandardCharsets.US_ASCII);
            byte[] value = new byte[random.nextInt(random.nextInt(10) == 0 ? 12_000 : 300)];
            random.nextBytes(value);
            writes.add(random.nextInt(4) == 0 ? Write.delete(table, key) : Write.put(table, key, value));
        }
        return writes;
    }

    private void commit(List<Write> writes) {
        store.commit(writes);
        for (Write write : writes) {
            String row = nameOf(write.table(), write.key());
            if (write.value() == null) {
                ledger.remove(row);
            } else {
                ledger.put(row, HEX.formatHex(write.value()));
                everAcknowledged.add(row + ledger.get(row));
            }
        }
    }

    private static String nameOf(String table, byte[] key) {
        return table + " " + HEX.formatHex(key) + " ";
    }

    /** Leaves a store that has been opened anew, and returns whether one of its files was damaged. */
    private boolean suffer(Path afterKill) throws IOException {
        Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
        Moment moment = Moment.values()[random.nextInt(Moment.values().length)];
        story += ", " + fault + " while " + moment;
        if (fault == Fault.FULL_DISK) {
            fillTheDisk();
        }
        if (moment == Moment.KILLED) {
            FileDamage.copyAsAfterAKill(folder, Files.createDirectory(afterKill));
            folder = afterKill;
        }
        store.close();
        if (moment == Moment.RUNNING) {
            // A store that was just opened has no pages in its cache, so its reads meet the damage.
            open();
        }
        boolean harmed = fault != Fault.NONE && fault != Fault.FULL_DISK;
        if (harmed) {
            damage(fault, pickFile());
        }
        if (moment == Moment.RUNNING) {
            searchAtRandom();
            store.close();
        }
        open();
        return harmed;
    }

    /** Writes until a commit is refused, which must then have left nothing. */
    private void fillTheDisk() {
        store.limitPages(1);
        try {
            while (true) {
                commit(randomWrites());
            }
        } catch (StoreException e) {
            assertThat(e.trouble()).as(story).isEqualTo(StoreTrouble.FULL);
        }
    }

    /** SQLite maps the index of its log into memory and trusts it, and makes it anew at each start. */
    private Path pickFile() throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            List<Path> files = all.filter(it -> it.toString().matches(".*\\.db(-copy)?(-wal|-commits)?"))
                    .filter(it -> it.toFile().length() > 0)
                    .sorted()
                    .toList();
            return random.nextBoolean() ? folder.resolve(FILE) : files.get(random.nextInt(files.size()));
        }
    }

    private void damage(Fault fault, Path file) throws IOException {
        long bytes = Files.size(file);
        long pages = Math.ceilDiv(bytes, FileDamage.PAGE_BYTES);
        long position = random.nextLong(bytes);
        story += " in " + file.getFileName();
        switch (fault) {
            case FLIPPED_BIT -> FileDamage.flipBit(file, position, random.nextInt(Byte.SIZE));
            case FLIPPED_BIT_IN_A_PAGE_HEADER -> {
                long inHeader = random.nextInt(4) == 0
                        ? random.nextInt(PageFile.HEADER_BYTES + 20)
                        : random.nextLong(pages) * FileDamage.PAGE_BYTES + random.nextInt(20);
                story += " at " + inHeader;
                FileDamage.flipBit(file, Math.min(bytes - 1, inHeader), random.nextInt(Byte.SIZE));
            }
            case ZEROED_PAGES -> {
                for (int count = 1 + random.nextInt(3); count > 0; count--) {
                    FileDamage.zeroPage(file, 1 + random.nextLong(pages));
                }
            }
            case CUT_FILE -> FileDamage.cut(file, 1 + Math.min(position, random.nextInt(20_000)));
            case NONE, FULL_DISK -> throw new IllegalArgumentException(fault + " damages no file");
        }
    }

    private void searchAtRandom() {
        for (Write wanted : randomWrites()) {
            store.get(wanted.table(), wanted.key())
                    .ifPresent(value -> requireKnown(wanted.table(), wanted.key(), value));
            store.page(wanted.table(), wanted.key(), 10)
                    .forEach(row -> requireKnown(wanted.table(), row.key(), row.value()));
        }
    }

    private void requireKnown(String table, byte[] key, byte[] value) {
        assertThat(everAcknowledged.contains(nameOf(table, key) + HEX.formatHex(value)))
                .as("%s: %swas written so", story, nameOf(table, key))
                .isTrue();
    }

    private void compare(boolean harmed, boolean reported) {
        Map<String, String> found = new TreeMap<>();
        for (String table : TABLES) {
            store.scan(table, (key, value) -> {
                requireKnown(table, key, value);
                found.put(nameOf(table, key), HEX.formatHex(value));
            });
        }
        List<String> lost = ledger.keySet().stream()
                .filter(row -> !ledger.get(row).equals(found.get(row)))
                .toList();
        assertThat(lost).as("%s: lost rows", story).noneMatch(row -> row.startsWith(COPIED));
        if (reported) {
            assertThat(harmed).as("%s: the reported damage is real", story).isTrue();
        } else {
            assertThat(lost).as("%s: rows that were lost silently", story).isEmpty();
            assertThat(found.keySet()).as(story).isEqualTo(ledger.keySet());
        }
        ledger.clear();
        ledger.putAll(found);
    }
}
