package org.nonos.mesh.gateway.service.web;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Computes an answer that takes much memory for at most two requests at once. Further requests share the next computation, which
 * begins after they have arrived, so each still sees every change that was made before it.
 */
public final class SharedAnswer<T> {

    private static final int MAX_RUNNING = 2;

    private final Mono<T> work;
    private int running;
    private @Nullable CompletableFuture<T> next;

    /** @param work computes the answer anew for each subscription, and ends within a deadline */
    public SharedAnswer(Mono<T> work) {
        this.work = work;
    }

    public Mono<T> get() {
        return Mono.fromFuture(this::join, true);
    }

    private CompletableFuture<T> join() {
        synchronized (this) {
            if (running == MAX_RUNNING) {
                if (next == null) {
                    next = new CompletableFuture<>();
                }
                return next;
            }
            running++;
        }
        CompletableFuture<T> answer = new CompletableFuture<>();
        compute(answer);
        return answer;
    }

    private void compute(CompletableFuture<T> answer) {
        work.single().doFinally(_ -> ended()).subscribe(answer::complete, answer::completeExceptionally);
    }

    private void ended() {
        CompletableFuture<T> waiting;
        synchronized (this) {
            waiting = next;
            next = null;
            if (waiting == null) {
                running--;
                return;
            }
        }
        compute(waiting);
    }
}
