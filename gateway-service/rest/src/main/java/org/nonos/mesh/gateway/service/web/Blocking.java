package org.nonos.mesh.gateway.service.web;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.nonos.mesh.kit.trace.TraceContext;
import reactor.core.publisher.Mono;

/** For endpoints whose work waits for a disk or a process: it gets a virtual thread, and ends even if the client goes. */
public final class Blocking {
    private Blocking() {}

    /** Begins when it is subscribed to. */
    public static <T> Mono<T> call(Supplier<T> work) {
        return Mono.fromFuture(() -> CompletableFuture.supplyAsync(work, Blocking::start));
    }

    /** Likewise. */
    public static Mono<Void> run(Runnable work) {
        return Mono.fromFuture(() -> CompletableFuture.runAsync(work, Blocking::start));
    }

    private static void start(Runnable work) {
        Thread.startVirtualThread(TraceContext.carry(work));
    }
}
