package org.nonos.mesh.apps.sharing.zone.reader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneExecutor;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;

@Timeout(60)
class DownloadQueueTest implements ZoneExecutor {
    private final DownloadQueue queue = new DownloadQueue(this);
    private final List<Thread> downloads = new ArrayList<>();
    private final List<Integer> admitted = new CopyOnWriteArrayList<>();
    private final Semaphore entered = new Semaphore(0);

    /** Returns when the download has its place in the queue. */
    @Override
    public void execute(Runnable download) {
        downloads.add(Thread.ofVirtual().uncaughtExceptionHandler((_, _) -> {}).unstarted(download));
        downloads.getLast().start();
        entered.acquireUninterruptibly();
    }

    @Override
    public void afterMillis(long delayMillis, Runnable action) {
        throw new AssertionError("the queue needs no timer");
    }

    /** Records whose turn it is, and holds each download until it is interrupted. */
    @Override
    public <T> Mailbox<T> newMailbox() {
        int number = downloads.size() - 1;
        return new Mailbox<>() {
            @Override
            public void put(T turn) {
                admitted.add(number);
            }

            @Override
            public T take() {
                entered.release();
                while (!Thread.interrupted()) {
                    LockSupport.park();
                }
                throw ZoneFailure.interrupted();
            }

            @Override
            public Optional<T> take(long timeoutMillis) {
                return Optional.of(take());
            }
        };
    }

    @AfterEach
    void endAll() {
        downloads.forEach(Thread::interrupt);
    }

    private void begin(int count) {
        IntStream.range(0, count).forEach(_ -> execute(() -> queue.run(() -> {})));
    }

    private void end(int number) throws InterruptedException {
        downloads.get(number).interrupt();
        downloads.get(number).join();
    }

    @Test
    void eightRunAndTheOthersFollowInOrder() throws InterruptedException {
        begin(11);
        end(8);
        assertThat(admitted).as("one that only waited frees no place").containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
        end(3);
        end(9);
        end(0);
        assertThat(admitted).hasSize(10).endsWith(9, 10);
    }

    @Test
    void atMost256Wait() {
        begin(8 + 256);
        assertThatThrownBy(() -> queue.run(() -> {}))
                .isInstanceOfSatisfying(
                        ZoneFailure.class, e -> assertThat(e.reason()).isEqualTo(ZoneFailure.Reason.BUSY));
    }
}
