package org.nonos.mesh.gateway.service.web;

import java.nio.file.Path;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * Limits the memory and the disk space that all request bodies of one admin server occupy together.
 *
 * <p>Bodies that are still arriving get only a quarter of the memory, and large ones must leave a quarter free. Neither paused nor
 * large uploads can therefore keep a small request out.
 */
public final class BodyBudget implements WebFilter, Ordered {

    private static final int HEAP_DIVISOR = 8;
    private static final long MAX_DISK_BYTES = 256L << 20;

    private final long maxMemoryBytes;
    private final long maxDiskBytes;
    private final Path folder;
    private long memoryBytes;
    private long diskBytes;

    /** Creates a budget of an eighth of the heap, whose temporary files lie in {@code folder}. */
    public BodyBudget(Path folder) {
        this(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR, MAX_DISK_BYTES, folder);
    }

    BodyBudget(long maxMemoryBytes, long maxDiskBytes, Path folder) {
        this.maxMemoryBytes = maxMemoryBytes;
        this.maxDiskBytes = maxDiskBytes;
        this.folder = folder;
    }

    /** A body counts until its request has been answered, because the endpoint works on the bytes until then. */
    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        return Mono.using(
                () -> new WholeBody(this, folder),
                body -> {
                    exchange.getAttributes().put(WholeBody.ATTRIBUTE, body);
                    return chain.filter(exchange);
                },
                WholeBody::release);
    }

    /** Takes memory for a part of a body whose end has not arrived. Returns false if that part belongs on disk. */
    boolean takeForPart(long bytes) {
        return take(bytes, maxMemoryBytes / 4);
    }

    /**
     * Takes memory for a complete body, and returns how many bytes to give back later. No body counts for more than half of the
     * budget, so that a small heap still takes the largest bodies, one at a time.
     *
     * @throws CallFailure if the budget is used up
     */
    long takeForWhole(long bytes) {
        long counted = Math.min(bytes, maxMemoryBytes / 2);
        if (!take(counted, bytes > JsonBodies.MAX_BYTES ? maxMemoryBytes / 4 * 3 : maxMemoryBytes)) {
            throw usedUp();
        }
        return counted;
    }

    private synchronized boolean take(long bytes, long limitBytes) {
        if (memoryBytes + bytes > limitBytes) {
            return false;
        }
        memoryBytes += bytes;
        return true;
    }

    /** @throws CallFailure if the budget is used up */
    synchronized void takeDisk(long bytes) {
        if (diskBytes + bytes > maxDiskBytes) {
            throw usedUp();
        }
        diskBytes += bytes;
    }

    synchronized void giveBack(long memory, long disk) {
        memoryBytes -= memory;
        diskBytes -= disk;
    }

    private static CallFailure usedUp() {
        return CallFailure.busy("This node has no room for more request bodies just now. Try again in a moment.");
    }

    /** This filter follows the {@link IdempotencyFilter}, which lets a request continue after its client has gone. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE + 30;
    }
}
