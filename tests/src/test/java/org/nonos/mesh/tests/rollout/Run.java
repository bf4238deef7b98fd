package org.nonos.mesh.tests.rollout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.tests.model.Folders;
import org.springframework.util.FileSystemUtils;

/** Draws 400 days of events from one seed, and lets a {@link World} live through them. */
final class Run {
    private static final long LENGTH_MILLIS = 400 * Intervals.DAY;
    private static final long LONG_ABSENCE_MILLIS = 100 * Intervals.DAY;
    private static final long NEWCOMER_MILLIS = 7 * Intervals.DAY;
    private static final List<Long> PAUSES_MILLIS = List.of(
            10 * Intervals.MINUTE, 5 * Intervals.HOUR, 18 * Intervals.HOUR, 30 * Intervals.HOUR, 2 * Intervals.DAY);
    private static final String HISTORY = "\nThe last events were:\n";

    private final World world;
    private final RandomGenerator random;
    private final List<Event> deck = new ArrayList<>();
    private long absenceAtMillis;
    private long newcomerAtMillis;

    private Run(World world, RandomGenerator random) {
        this.world = world;
        this.random = random;
        this.absenceAtMillis = random.nextLong(60, 120) * Intervals.DAY;
    }

    /** @throws AssertionError with the seed and the last events if an invariant is broken */
    static Tally of(long seed) throws IOException {
        return of(seed, (world, random) -> new Run(world, random).live());
    }

    static Tally of(long seed, BiConsumer<World, RandomGenerator> life) throws IOException {
        Path home = Folders.createInMemory();
        RandomGenerator random = new SplittableRandom(seed);
        try (World world = new World(home, seed, random)) {
            try {
                life.accept(world, random);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "seed " + seed + " fails on day " + world.network.elapsedMillis() / Intervals.DAY + ": " + e
                                + HISTORY + world.history(),
                        e);
            }
            return world.tally;
        } finally {
            FileSystemUtils.deleteRecursively(home);
        }
    }

    /** Describes the first invariant that breaks under these seeds, and returns an empty text if none does. */
    static String firstFailure(long firstSeed, int seeds, boolean theft) throws IOException {
        try {
            for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
                Tally _ = theft ? of(seed, Theft::live) : of(seed);
            }
            return "";
        } catch (AssertionError e) {
            return String.valueOf(e.getMessage()).split(HISTORY, 2)[0].replaceAll("\\s+", " ");
        }
    }

    private void live() {
        world.begin();
        while (world.network.elapsedMillis() < LENGTH_MILLIS) {
            long pauseMillis = PAUSES_MILLIS.get(random.nextInt(PAUSES_MILLIS.size()));
            // A real follower makes a full lookup about once an hour, and only asks for news in between.
            boolean recheck = pauseMillis < Intervals.HOUR;
            world.pass(pauseMillis);
            if (recheck || world.network.elapsedMillis() < newcomerAtMillis) {
                drawEvent();
                world.round(recheck);
            } else {
                world.round(false);
                world.newcomers.tryOne();
                newcomerAtMillis = world.network.elapsedMillis() + NEWCOMER_MILLIS;
            }
        }
    }

    /** Once in each run, the publisher stays away until her label has expired. */
    private void drawEvent() {
        if (world.network.elapsedMillis() >= absenceAtMillis && world.publisher.isPresent()) {
            absenceAtMillis = Long.MAX_VALUE;
            world.publisherLeavesFor(LONG_ABSENCE_MILLIS);
            return;
        }
        if (deck.isEmpty()) {
            deck.addAll(Event.shuffledDeck(random));
        }
        Event event = deck.removeLast();
        if (!event.needsPublisher || world.publisher.isPresent()) {
            world.apply(event);
        }
    }
}
