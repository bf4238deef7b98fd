package org.nonos.mesh.apps.releases.service.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import reactor.core.scheduler.Schedulers;

class ReportLifecycleTest {
    @Test
    void ticksGoOnAfterAnUnexpectedException() throws InterruptedException {
        CountDownLatch ticks = new CountDownLatch(3);
        Runnable failing = () -> {
            ticks.countDown();
            throw new IllegalStateException("This test has planted a fault.");
        };
        try (FastTimer timer = new FastTimer()) {
            ReportLifecycle reports =
                    new ReportLifecycle(() -> false, failing, () -> {}, Schedulers.fromExecutorService(timer));
            reports.start();
            assertThat(ticks.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(reports.isRunning()).isTrue();
            reports.stop();
        }
    }

    /** Repeats its tasks every millisecond. */
    private static final class FastTimer extends ScheduledThreadPoolExecutor {
        FastTimer() {
            super(1);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
            return super.scheduleAtFixedRate(task, 0, 1, TimeUnit.MILLISECONDS);
        }
    }
}
