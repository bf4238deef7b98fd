package org.nonos.mesh.gateway.service.network;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.portmap.Mapping;
import org.nonos.mesh.gateway.portmap.PortControl;
import org.nonos.mesh.gateway.portmap.PortMapper;
import org.nonos.mesh.gateway.portmap.Router;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the link port mapped, on a thread of its own, since a silent router takes seconds. A node that admits everybody asks only once it
 * has invited somebody, because the port opens its whole mesh to the internet.
 */
public final class MappingService implements AutoCloseable {

    /** This empty file in the gateway's folder says that the node has issued an invitation or a ticket. */
    public static final String INVITED_FILE = "invited";

    private static final Logger LOG = LoggerFactory.getLogger(MappingService.class);
    private static final long GOODBYE_MILLIS = 2_000;

    /** A router that speaks only UPnP first leaves the two other protocols unanswered, and a busy machine needs twice as long. */
    private static final long FIRST_ANSWER_MILLIS = 14_000;

    private final Supplier<Optional<InetAddress>> router;
    private final BooleanSupplier needsNoInvitation;
    private final Path invitedFile;
    private final byte[] nonce;
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().name("mesh-gateway-router").daemon(true).factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicLong round = new AtomicLong();
    private volatile boolean invited;

    /** Is 0 until the node listens, and in a mesh that has no use for a router. */
    private volatile int linkPort;

    private @Nullable PortMapper mapper;
    private volatile Mapping last = new Mapping.NotAsked();

    /**
     * @param router whom to ask now; empty for nobody
     * @param needsNoInvitation whether the mesh is closed, or the user has asked for the port
     * @param nonce the same after a restart, or the router would keep the port for the run before
     */
    public MappingService(
            Supplier<Optional<InetAddress>> router, BooleanSupplier needsNoInvitation, Path folder, byte[] nonce) {
        this.needsNoInvitation = needsNoInvitation;
        this.invitedFile = folder.resolve(INVITED_FILE);
        this.invited = Files.exists(invitedFile);
        this.router = router;
        this.nonce = Arrays.copyOf(nonce, PortControl.NONCE_BYTES);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Asks now, and then as often as is needed. */
    void ask(int port) {
        linkPort = port;
        long number = round.incrementAndGet();
        thread.execute(() -> ask(port, number, 0));
    }

    /**
     * Notes that the node is issuing an invitation or a ticket. If that is why the router is now asked, the call blocks for its answer, and
     * returns the address that it has mapped.
     */
    public synchronized Optional<Endpoint> inviting() {
        if (invited) {
            return Optional.empty();
        }
        boolean waited = awaitsInvitation();
        invited = true;
        try {
            DataFolder.replacePrivateFile(invitedFile, new byte[0]);
        } catch (StoreException e) {
            LOG.warn(
                    "after a restart, the router will not be asked for a port until the next invitation: {}",
                    e.getMessage());
        }
        if (!waited) {
            return Optional.empty();
        }
        ask(linkPort);
        // The one thread takes this up after the router has answered.
        CompletableFuture.runAsync(() -> {}, thread)
                .completeOnTimeout(null, FIRST_ANSWER_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        return last instanceof Mapping.Mapped mapped ? Optional.of(mapped.outside()) : Optional.empty();
    }

    /** Returns whether only the lack of an invitation keeps the node from asking its router. */
    public boolean awaitsInvitation() {
        return !mayAsk()
                && linkPort != 0
                && router.get().flatMap(RouterSockets::to).isPresent();
    }

    private boolean mayAsk() {
        return invited || needsNoInvitation.getAsBoolean();
    }

    private void ask(int port, long number, int earlierAttempts) {
        if (number == round.get()) {
            PortMapper asking = Objects.requireNonNullElseGet(mapper, () -> new PortMapper(port, nonce));
            mapper = asking;
            Optional<Router> present = router.get().filter(_ -> mayAsk()).flatMap(RouterSockets::to);
            if (present.isEmpty()) {
                asking.unmap();
            }
            last = present.map(asking::map).orElseGet(Mapping.NotAsked::new);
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
            if (mapper != null) {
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
