package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.util.FileSystemUtils;

/**
 * Runs drawn sequences of {@link Step}s on the real roles and folder logic, and shrinks the first that breaks a promise.
 * {@code -Dmodel.seed=N} sets the first seed, and {@code -Dmodel.minutes=N} goes on for that long.
 */
@Tag("slow")
class SharingModelTest {
    private static final int SEQUENCES = 25;
    private static final int STEPS = 30;

    /** Syncing a real disk would take most of the time. */
    private static final Path MEMORY = Path.of("/dev/shm");

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void noSequenceLeaksOrLosesFiles() throws IOException {
        assertThat(search()).isEmpty();
    }

    /** For {@link PlantedFaultsTest}. */
    public static void main(String[] args) throws IOException {
        search().ifPresent(System.out::println);
    }

    private static Optional<String> search() throws IOException {
        long first = Long.getLong("model.seed", 1);
        long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(Long.getLong("model.minutes", 0));
        long seed = first;
        for (; seed < first + SEQUENCES || System.nanoTime() - endNanos < 0; seed++) {
            List<Step> steps = Step.draw(seed, STEPS);
            if (failureOf(steps).isPresent()) {
                List<Step> shortest = shrink(steps);
                return Optional.of("seed " + seed + " fails: " + shortest + "\n"
                        + failureOf(shortest).orElse("not again"));
            }
        }
        System.out.println("seeds " + first + " to " + (seed - 1) + " keep all promises, in " + STEPS + " steps each");
        return Optional.empty();
    }

    /** Removes ever shorter runs of steps for as long as the rest fails. */
    private static List<Step> shrink(List<Step> failing) throws IOException {
        List<Step> steps = failing;
        for (int length = steps.size() / 2; length > 0; length /= 2) {
            for (int end = steps.size(); end > 0; end -= length) {
                List<Step> shorter = new ArrayList<>(steps);
                shorter.subList(Math.max(0, end - length), end).clear();
                steps = failureOf(shorter).isPresent() ? shorter : steps;
            }
        }
        return steps;
    }

    private static Optional<String> failureOf(List<Step> steps) throws IOException {
        Path home = Files.isWritable(MEMORY)
                ? Files.createTempDirectory(MEMORY, "mesh-model")
                : Files.createTempDirectory("mesh-model");
        try {
            World world = new World(home);
            for (Step step : steps) {
                world.run(step);
            }
            return Optional.empty();
        } catch (AssertionError | IOException | InterruptedException | RuntimeException e) {
            return Optional.of(e + "\n" + Stream.of(e.getStackTrace()).limit(4).toList());
        } finally {
            FileSystemUtils.deleteRecursively(home);
        }
    }
}
