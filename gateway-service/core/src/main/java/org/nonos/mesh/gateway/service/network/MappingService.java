package org.nonos.mesh.gateway.service.network;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.portmap.Mapping;
import org.nonos.mesh.gateway.portmap.PortControl;
import org.nonos.mesh.gateway.portmap.PortMapper;

/** Keeps the link port mapped, on a thread of its own, since a silent router takes seconds. */
public final class MappingService implements AutoCloseable {

    private static final long GOODBYE_MILLIS = 1_000;

    private final Supplier<Optional<InetAddress>> router;
    private final byte[] nonce;
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().name("mesh-gateway-router").daemon(true).factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicLong round = new AtomicLong();
    private @Nullable PortMapper mapper;
    private volatile Mapping last = new Mapping.NotAsked();

    /**
     * @param router whom to ask now; empty for nobody
     * @param nonce the same after a restart, or the router would keep the port for the run before
     */
    public MappingService(Supplier<Optional<InetAddress>> router, byte[] nonce) {
        this.router = router;
        this.nonce = Arrays.copyOf(nonce, PortControl.NONCE_BYTES);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Asks now, and then as often as is needed. */
    void ask(int port) {
        long number = round.incrementAndGet();
        thread.execute(() -> ask(port, number, 0));
    }

    private void ask(int port, long number, int earlierAttempts) {
        if (number == round.get()) {
            PortMapper asking = Objects.requireNonNullElseGet(mapper, () -> new PortMapper(port, nonce));
            mapper = asking;
            last = router.get().flatMap(RouterSockets::to).map(asking::map).orElseGet(Mapping.NotAsked::new);
            thread.schedule(
                    () -> ask(port, number, earlierAttempts + 1),
                    PortMapper.pauseSeconds(last, earlierAttempts),
                    TimeUnit.SECONDS);
        }
    }

    public Mapping last() {
        return last;
    }

    @Override
    public void close() {
        thread.execute(() -> {
            if (mapper != null && last instanceof Mapping.Mapped) {
                mapper.unmap();
            }
        });
        thread.shutdown();
        try {
            thread.awaitTermination(GOODBYE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
