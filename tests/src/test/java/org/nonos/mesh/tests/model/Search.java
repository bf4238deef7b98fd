package org.nonos.mesh.tests.model;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** Runs the sequences of many seeds, each in a new {@link World}. */
final class Search {
    private static final int STEPS = 30;

    /** A sequence up to the step at which it has failed. */
    private record Failure(List<Step> steps, String cause) {}

    private Search() {}

    /** Returns the seeds from the first on: at least so many, and further ones until the minutes have passed. */
    static LongStream seeds(long first, int count, long minutes) {
        long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
        return LongStream.iterate(
                first, seed -> seed < first + count || System.nanoTime() - endNanos < 0, seed -> seed + 1);
    }

    /** {@link PlantedFaultsTest} calls this from another class loader, so the signature has only types of the JDK. */
    static Optional<String> runTheme(String theme, long minutes) throws IOException {
        return run(seeds(1, 0, minutes).filter(seed -> Theme.of(seed) == Theme.valueOf(theme)));
    }

    /** Describes the first sequence that fails, after shrinking it. */
    static Optional<String> run(LongStream seeds) throws IOException {
        long startNanos = System.nanoTime();
        for (PrimitiveIterator.OfLong each = seeds.iterator(); each.hasNext(); ) {
            long seed = each.nextLong();
            Optional<Failure> failure = failureOf(Sequences.draw(seed, STEPS));
            if (failure.isPresent()) {
                long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
                Failure shortest = withFewerOptions(withFewerSteps(failure.get()));
                return Optional.of("after " + seconds + " s, seed " + seed + " fails: " + shortest.steps() + "\n"
                        + shortest.cause());
            }
        }
        return Optional.empty();
    }

    /** Removes ever shorter runs of steps for as long as the rest fails. The last step stays, since it has shown the failure. */
    private static Failure withFewerSteps(Failure found) throws IOException {
        Failure failure = found;
        for (int length = found.steps().size() / 2; length > 0; length /= 2) {
            for (int end = failure.steps().size() - 1;
                    end > 0;
                    end = Math.min(end - length, failure.steps().size() - 1)) {
                List<Step> shorter = new ArrayList<>(failure.steps());
                shorter.subList(Math.max(0, end - length), end).clear();
                failure = failureOf(shorter).orElse(failure);
            }
        }
        return failure;
    }

    private static Failure withFewerOptions(Failure found) throws IOException {
        Failure failure = found;
        for (int i = 0; i < failure.steps().size(); i++) {
            for (Option option : failure.steps().get(i).options()) {
                List<Step> plainer = new ArrayList<>(failure.steps());
                plainer.set(i, plainer.get(i).without(option));
                failure = failureOf(plainer)
                        .filter(it -> it.steps().size() == plainer.size())
                        .orElse(failure);
            }
        }
        return failure;
    }

    private static Optional<Failure> failureOf(List<Step> steps) throws IOException {
        Path home = Folders.createInMemory();
        List<Step> begun = new ArrayList<>();
        try {
            World world = new World(home);
            for (Step step : steps) {
                begun.add(step);
                world.run(step);
            }
            return Optional.empty();
        } catch (AssertionError | IOException | InterruptedException | RuntimeException e) {
            // The content of a large file would bury the message.
            return Optional.of(new Failure(
                    begun,
                    e.toString().replaceAll("\\S{200,}", "...") + "\n"
                            + Stream.of(e.getStackTrace()).limit(4).toList()));
        } finally {
            FileSystemUtils.deleteRecursively(home);
        }
    }
}
