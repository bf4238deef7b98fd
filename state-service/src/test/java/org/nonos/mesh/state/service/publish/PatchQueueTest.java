package org.nonos.mesh.state.service.publish;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.wire.Hashes;

class PatchQueueTest implements PatchQueue.Worker {
    private static final long UNTIL_FINISHED_MILLIS = 60_000;

    private final AtomicLong nowMillis = new AtomicLong();
    private final Semaphore gate = new Semaphore(0);
    private final List<PatchOrder> made = new CopyOnWriteArrayList<>();
    private final PatchQueue queue = new PatchQueue(this, nowMillis::get);

    @Override
    public boolean hasWork(PatchOrder order) {
        return !order.equals(order(0, false));
    }

    @Override
    public Optional<String> make(PatchJob job) throws InterruptedException {
        gate.acquire();
        job.requireWanted();
        made.add(job.order());
        return Optional.empty();
    }

    @AfterEach
    void stop() {
        queue.close();
    }

    private static PatchOrder order(int number, boolean urgent) {
        return new PatchOrder(Optional.empty(), Hashes.sha256(new byte[number]), urgent, false, false);
    }

    @Test
    void ordersQueueUpToALimitButAnUndoOrATinyReleaseNeverWaits() throws InterruptedException {
        for (int i = 1; i <= PatchQueue.MAX_JOBS; i++) {
            assertThat(queue.prepare(order(i, false), 0).finished()).isFalse();
        }
        assertThat(queue.prepare(order(100, false), 0).problem()).contains("other releases");
        assertThat(queue.prepare(order(100, true), 0).problem()).contains("undo does not wait");
        assertThat(queue.prepare(order(0, false), 0)).isEqualTo(PatchJob.Progress.ended(""));
    }

    @Test
    void workEndsWhenNobodyAsksForIt() throws InterruptedException {
        queue.prepare(order(1, false), 0);
        nowMillis.addAndGet(PatchJob.ABANDONED_MILLIS + 1);
        gate.release(2);
        queue.prepare(order(2, false), UNTIL_FINISHED_MILLIS);
        assertThat(made).containsExactly(order(2, false));
    }

    @Test
    void anUndoDoesNotWaitForAnEncoderThatHasMissedItsDeadline() throws InterruptedException {
        queue.prepare(order(1, true), 0);
        nowMillis.addAndGet(PatchJob.URGENT_MILLIS + 1);
        assertThat(queue.prepare(order(1, true), 0)).isEqualTo(PatchJob.Progress.ended(PatchMaker.TOO_SLOW));
    }

    @Test
    void anUndoGivesUpALongEncoding() throws InterruptedException {
        queue.prepare(order(1, true), 0);
        nowMillis.addAndGet(PatchJob.URGENT_MILLIS + 1);
        gate.release();
        assertThat(queue.prepare(order(1, true), UNTIL_FINISHED_MILLIS).problem())
                .isEqualTo(PatchMaker.TOO_SLOW);
    }

    @Test
    void backgroundWorkYieldsAndBeginsAgainAfterAQuietTime() throws InterruptedException {
        PatchOrder later = new PatchOrder(Optional.empty(), Hashes.sha256(new byte[9]), false, false, true);
        queue.prepare(later, 0);
        assertThat(queue.prepare(order(1, true), 0).finished())
                .as("an undo is not refused")
                .isFalse();
        gate.release(3);
        queue.prepare(order(1, true), UNTIL_FINISHED_MILLIS);
        assertThat(queue.prepare(later, 0).queued()).isTrue();
        assertThat(made).containsExactly(order(1, true));

        nowMillis.addAndGet(PatchQueue.QUIET_MILLIS);
        assertThat(queue.prepare(later, UNTIL_FINISHED_MILLIS).finished()).isTrue();
        assertThat(made).endsWith(later);
    }
}
