package org.nonos.mesh.state.service.transfer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.nonos.mesh.state.api.StateInput;

/**
 * Hands the inputs of one stream to the core in their order. The caller is the thread that reads the node's links, so it
 * never waits: while the core's queue is full, a virtual thread waits instead. A stream bounds what waits here by asking
 * for more only when it is told that its inputs were taken.
 */
final class StreamInputs {

    private final CoreInbox inbox;
    private CompletableFuture<?> waiting = CompletableFuture.completedFuture(null);

    StreamInputs(CoreInbox inbox) {
        this.inbox = inbox;
    }

    void add(StateInput input) {
        add(List.of(input), () -> {});
    }

    /** @param taken runs once the core's queue has all the inputs, usually before this method returns */
    void add(List<StateInput> inputs, Runnable taken) {
        if (offerAll(inputs, taken)) {
            taken.run();
        }
    }

    private synchronized boolean offerAll(List<StateInput> inputs, Runnable taken) {
        int offered = 0;
        boolean free = waiting.isDone();
        while (free && offered < inputs.size() && inbox.offer(inputs.get(offered))) {
            offered++;
        }
        if (free && offered == inputs.size()) {
            return true;
        }
        List<StateInput> rest = inputs.subList(offered, inputs.size());
        waiting = waiting.whenCompleteAsync(
                (_, _) -> {
                    rest.forEach(inbox::tell);
                    taken.run();
                },
                Thread::startVirtualThread);
        return false;
    }
}
