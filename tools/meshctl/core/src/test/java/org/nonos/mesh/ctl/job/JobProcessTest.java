package org.nonos.mesh.ctl.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the parts of {@code mesh run-jobs}. A job that fails to start or to stop runs into the timeout. */
@Timeout(60)
class JobProcessTest {
    @TempDir
    Path data;

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    private void runUntilStopped(Job job) {
        events.add("start " + job.input());
        while (!Thread.interrupted()) {
            LockSupport.park();
        }
        events.add("stop " + job.input());
    }

    private String next(JobThreads threads, long nowMillis) throws IOException, InterruptedException {
        String event = null;
        while (event == null) {
            threads.tick(nowMillis);
            event = events.poll(10, TimeUnit.MILLISECONDS);
        }
        return event;
    }

    private static Job job(String folder, String link) {
        return new Job("follow", folder, List.of(), link);
    }

    @Test
    void aJobIsReplacedEndedOrForgottenWithoutDisturbingAnother() throws Exception {
        JobFolder jobs = new JobFolder(data);
        JobThreads threads = new JobThreads(jobs, this::runUntilStopped);
        jobs.save(job("b", "other"));
        assertThat(next(threads, 0)).isEqualTo("start other");
        jobs.save(job("a", "old"));
        assertThat(next(threads, 0)).isEqualTo("start old");
        jobs.save(job("a", "new"));
        assertThat(List.of(next(threads, 0), next(threads, 0))).containsExactly("stop old", "start new");
        jobs.save(job("a", "new").end("the link was withdrawn"));
        assertThat(next(threads, 0)).isEqualTo("stop new");
        jobs.remove(job("b", "other").id());
        assertThat(next(threads, 60_000)).isEqualTo("stop other");
    }

    @Test
    void aJobThatFailsIsStartedAgain() throws Exception {
        JobFolder jobs = new JobFolder(data);
        jobs.save(job("a", "link"));
        JobThreads threads = new JobThreads(jobs, it -> events.add(it.input()));
        assertThat(List.of(next(threads, 0), next(threads, 10_000))).containsExactly("link", "link");
    }

    @Test
    void aFirstRoundGetsItsInputReturnsItsStatusAndLeavesNothing() throws Exception {
        JobFolder jobs = new JobFolder(data);
        FutureTask<Integer> status = new FutureTask<>(
                () -> FirstRoundRequest.run(jobs, new Job("follow", "a", List.of("exit $(cat)"), "65")));
        Thread asking = Thread.ofPlatform().daemon().start(status);
        try (FirstRounds rounds = new FirstRounds(jobs, List.of("sh", "-c"))) {
            while (!asking.join(Duration.ofMillis(10))) {
                rounds.tick();
            }
        }
        assertThat(status.get()).isEqualTo(65);
        assertThat(jobs.folder()).isEmptyDirectory();
    }
}
