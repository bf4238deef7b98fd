package org.nonos.mesh.state.service.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nonos.mesh.state.api.StateInput;

@Timeout(60)
class StreamInputsTest {

    private final BlockingQueue<StateInput> queue = new ArrayBlockingQueue<>(2);
    private final Semaphore taken = new Semaphore(0);
    private final StreamInputs inputs = new StreamInputs(new CoreInbox() {
        @Override
        public boolean offer(StateInput input) {
            return queue.offer(input);
        }

        @Override
        public void tell(StateInput input) {
            try {
                queue.put(input);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void tellLater(StateInput input) {
            throw new AssertionError("this would lose the order");
        }
    });

    private static List<StateInput> numbered(long from, long to) {
        return LongStream.range(from, to)
                .<StateInput>mapToObj(StateInput.ServeEnded::new)
                .toList();
    }

    @Test
    void inputsThatHaveRoomAreTakenOnTheCallersThread() {
        inputs.add(numbered(0, 2), taken::release);

        assertThat(queue).containsExactlyElementsOf(numbered(0, 2));
        assertThat(taken.availablePermits()).isEqualTo(1);
    }

    @Test
    void aFullQueueHoldsUpTheStreamButNotTheCallerAndKeepsTheOrder() throws InterruptedException {
        inputs.add(numbered(0, 5), taken::release);
        inputs.add(numbered(5, 9), taken::release);
        assertThat(taken.availablePermits()).isZero();

        for (StateInput expected : numbered(0, 9)) {
            assertThat(queue.take()).isEqualTo(expected);
        }
        taken.acquire(2);
    }
}
