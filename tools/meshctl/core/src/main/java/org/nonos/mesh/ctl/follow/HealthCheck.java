package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Holds the command of {@code --health}, and watches a release that has just been started.
 *
 * @param settle is how long a new release has to become healthy, and also how long it must then stay healthy
 */
public record HealthCheck(UpdateHook probe, Duration settle, Pause pause) {

    static final String SUBJECT = "the command of --health ";

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Lets time pass between two checks. */
    @FunctionalInterface
    public interface Pause {
        void sleep(Duration time) throws InterruptedException;
    }

    /** Returns a sentence that says why the service is not healthy. */
    Optional<String> problem(UpdateHook.Run run) throws IOException, InterruptedException {
        try {
            probe.run(run);
            return Optional.empty();
        } catch (HookFailure e) {
            return Optional.of(SUBJECT + e.getMessage());
        }
    }

    /**
     * Returns once the release has settled.
     *
     * @param proven is true for a release that has run before, which only has to become healthy
     * @throws HookFailure if the release does not become healthy, or does not stay so
     */
    void awaitSettled(UpdateHook.Run run, boolean proven, LongSupplier steadyMillis)
            throws IOException, InterruptedException {
        long endMillis = steadyMillis.getAsLong() + settle.toMillis();
        boolean up = false;
        while (true) {
            Optional<String> problem = problem(run);
            if (problem.isEmpty() && !up) {
                up = true;
                endMillis = steadyMillis.getAsLong() + (proven ? 0 : settle.toMillis());
            }
            boolean over = steadyMillis.getAsLong() >= endMillis;
            if (problem.isPresent() && (up || over)) {
                throw new HookFailure(problem.get());
            }
            if (over) {
                return;
            }
            if (run.superseded().getAsBoolean()) {
                throw new HookFailure(SUBJECT + "was stopped, because a newer version has arrived");
            }
            pause.sleep(INTERVAL);
        }
    }
}
