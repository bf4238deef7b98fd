package org.nonos.mesh.tests.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.FileDamage;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.kit.store.StoreTrouble;

/**
 * Runs each store, with the code that owns it, through random work and faults, and compares it with a ledger of what that code has
 * acknowledged. {@code RepositoryTest} fails for a store that is missing here. The property {@code store.faults.seeds} sets the number of seeds,
 * and {@code store.faults.first} the first one.
 */
@Tag("slow")
public class StoreFaultsTest {

    private static final List<Function<Device, StoreUser>> USERS = List.of(
            RawRowsUser::new,
            EventsUser::new,
            KeysUser::new,
            StateUser::new,
            TrustUser::new,
            RoutingUser::new,
            DiscoveryUser::new,
            ZoneRowsUser::new);
    private static final int ROUNDS = 4;
    /** The free room in the file's pages may outlast this, and a bounded table would begin to evict after more. */
    private static final int MAX_WORK_ON_FULL_DISK = 40;

    private static final int FILE_HEADER_BYTES = 100;
    private static final List<Integer> WRONG_BY_DAYS = List.of(-300, -40, -8, 8, 40, 400, 10_000);

    private enum Moment {
        RUNNING,
        STOPPED,
        KILLED
    }

    private enum Fault {
        FULL_DISK,
        CLOCK_JUMP,
        CLOCK_IN_1970,
        FLIPPED_BIT,
        FLIPPED_BIT_IN_A_PAGE_HEADER,
        ZEROED_PAGES,
        CUT_FILE,
        EMPTIED_FILE
    }

    private Device device;
    private StoreUser user;
    private Path folder;
    private String story = "";

    /** Returns the names of the stores that this test covers. */
    public static List<String> files() {
        return USERS.stream().map(it -> it.apply(new Device(0)).file()).toList();
    }

    static Stream<Arguments> runs() {
        List<String> files = files();
        return IntStream.range(0, Integer.getInteger("store.faults.seeds", 12))
                .map(seed -> seed + Integer.getInteger("store.faults.first", 0))
                .boxed()
                .flatMap(seed -> IntStream.range(0, files.size())
                        .mapToObj(index -> Arguments.of(files.get(index), seed, index)));
    }

    @ParameterizedTest(name = "{0}, seed {1}")
    @MethodSource("runs")
    void damageIsNeverDataAndNoLossIsSilent(String file, int seed, int index, @TempDir Path work) throws IOException {
        device = new Device(seed * USERS.size() + index);
        user = USERS.get(index).apply(device);
        folder = work.resolve("start");
        DataFolder.createPrivate(folder);
        start();
        try {
            for (int round = 0; round < ROUNDS; round++) {
                work(12);
                Object before = user.damage();
                boolean harmed = suffer(work.resolve("round-" + round));
                compare(harmed, before);
            }
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(file + ", seed " + seed + story + ": " + e.getMessage(), e);
        } finally {
            user.close();
        }
    }

    private void start() {
        device.startProcess();
        user.open(folder);
        user.begin();
    }

    private void work(int most) {
        for (int count = 1 + device.random.nextInt(most); count > 0; count--) {
            user.work();
            device.pass(1_000);
        }
    }

    /** Lets enough time pass for each layer's upkeep, and for a right clock to be confirmed. */
    private void idle() {
        for (int tick = 0; tick < 3; tick++) {
            user.tick();
            device.pass(130_000);
        }
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(device.random.nextInt(choices.size()));
    }

    /** Returns whether one of the store's files was damaged. */
    private boolean suffer(Path afterKill) throws IOException {
        Fault fault = anyOf(List.of(Fault.values()));
        Moment moment = anyOf(List.of(Moment.values()));
        story += ", " + fault + " while " + moment;
        if (fault == Fault.CLOCK_JUMP || fault == Fault.CLOCK_IN_1970) {
            misleadTheClock(fault, moment, afterKill);
            return false;
        }
        if (fault == Fault.FULL_DISK && user.fillDisk()) {
            workUntilRefused();
        }
        stop(moment, afterKill);
        if (fault != Fault.FULL_DISK) {
            damage(fault, moment);
        }
        start();
        return fault != Fault.FULL_DISK;
    }

    private void stop(Moment moment, Path afterKill) throws IOException {
        if (moment == Moment.KILLED) {
            DataFolder.createPrivate(afterKill);
            FileDamage.copyAsAfterAKill(folder, afterKill);
            folder = afterKill;
        }
        user.close();
    }

    private void misleadTheClock(Fault fault, Moment moment, Path afterKill) throws IOException {
        device.aheadMillis = fault == Fault.CLOCK_IN_1970
                ? 10_000 - device.trueMillis()
                : Duration.ofDays(anyOf(WRONG_BY_DAYS)).toMillis();
        story += " by " + Duration.ofMillis(device.aheadMillis).toDays() + " days";
        if (moment != Moment.RUNNING) {
            stop(moment, afterKill);
            start();
        }
        idle();
        work(3);
        idle();
        device.aheadMillis = 0;
        if (device.random.nextBoolean()) {
            user.close();
            start();
        }
        idle();
    }

    /** The refused work must leave nothing, which the comparison with the ledger shows. */
    private void workUntilRefused() {
        try {
            for (int count = 0; count < MAX_WORK_ON_FULL_DISK; count++) {
                work(1);
            }
        } catch (StoreException e) {
            assertThat(e.trouble()).isEqualTo(StoreTrouble.FULL);
        }
    }

    private void damage(Fault fault, Moment moment) throws IOException {
        if (moment != Moment.RUNNING) {
            damage(fault, pickFile());
            return;
        }
        // A store that was just opened has few pages in its cache, so its reads meet the damage.
        start();
        Object before = user.damage();
        damage(fault, pickFile());
        try {
            requireKnown(user.facts());
        } catch (RuntimeException e) {
            // A layer drops the step that has met new damage, and starts anew.
            assertThat(user.damage()).as("the damage behind %s", e).isNotEqualTo(before);
        }
        user.close();
    }

    private Path pickFile() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            List<Path> files = all.filter(
                            it -> Files.isRegularFile(it) && it.toFile().length() > 0 && user.mayDamage(it))
                    .sorted()
                    .toList();
            Path main = folder.resolve(user.file());
            return device.random.nextBoolean() && files.contains(main) ? main : anyOf(files);
        }
    }

    private void damage(Fault fault, Path file) throws IOException {
        Random random = device.random;
        long bytes = Files.size(file);
        long pages = Math.ceilDiv(bytes, FileDamage.PAGE_BYTES);
        long position = random.nextLong(bytes);
        story += " in " + file.getFileName();
        switch (fault) {
            case FLIPPED_BIT -> FileDamage.flipBit(file, position, random.nextInt(Byte.SIZE));
            case FLIPPED_BIT_IN_A_PAGE_HEADER -> {
                long inHeader = random.nextInt(4) == 0
                        ? random.nextInt(FILE_HEADER_BYTES + 20)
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
            case EMPTIED_FILE -> FileDamage.cut(file, bytes);
            case FULL_DISK, CLOCK_JUMP, CLOCK_IN_1970 -> throw new IllegalArgumentException(fault + " damages no file");
        }
    }

    private void requireKnown(Map<String, String> found) {
        assertThat(found.keySet().stream()
                        .filter(name -> !user.everAcknowledged.contains(Map.entry(name, found.get(name)))))
                .as("facts that were never acknowledged so")
                .isEmpty();
    }

    private void compare(boolean harmed, Object damageBefore) {
        Map<String, String> found = user.facts();
        boolean reported = !user.damage().equals(damageBefore);
        requireKnown(found);
        List<String> lost = user.ledger.keySet().stream()
                .filter(name -> !user.ledger.get(name).equals(found.get(name)))
                .toList();
        assertThat(lost).as("lost decisions").noneMatch(name -> name.startsWith(StoreUser.DECISION));
        if (reported) {
            assertThat(harmed).as("the damage in %s is real", user.damage()).isTrue();
        } else {
            assertThat(lost).as("facts that were lost silently").isEmpty();
            assertThat(found.keySet()).isEqualTo(user.ledger.keySet());
        }
        user.check(reported);
        Map<String, String> repaired = user.facts();
        user.ledger.clear();
        user.ledger.putAll(repaired);
    }
}
