package org.nonos.mesh.gateway.service.forwarding;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.SharedCircuitLimits;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.RoutingClient;
import org.nonos.mesh.local.routing.AcquireResponse;
import org.nonos.mesh.local.routing.AcquireSetRequest;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.topology.Secrecy;

/**
 * Circuits for streams that this gateway opens itself. Streams of one isolation token to one destination share a
 * circuit; those of different tokens never do, not even one after the other: a circuit is destroyed, not given to the
 * pool, when its last stream has ended and none came for a while. Calls block: they are for virtual threads.
 */
public final class SharedCircuits {

    /** What routing takes. */
    private static final int MAX_AVOIDED = 64;

    private final ForwardingLoop loop;
    private final LocalChannels channels;
    private final SharedCircuitLimits limits;
    private final int maxStreams;
    private final LongSupplier clock;
    private final List<Share> all = new ArrayList<>();
    private long lastShare;

    /**
     * Streams with equal keys may share a circuit.
     *
     * @param hostedService names the vanguards that the circuit uses, such as a hidden service's id; or empty
     */
    public record Key(
            NodeId destination,
            CircuitPurpose purpose,
            Secrecy secrecy,
            String isolation,
            String hostedService,
            TransferLeg leg) {

        public Key(NodeId destination, CircuitPurpose purpose, String isolation, String hostedService) {
            this(destination, purpose, purpose.usualSecrecy(), isolation, hostedService, TransferLeg.NONE);
        }

        public Key with(Secrecy stated) {
            return new Key(destination, purpose, stated, isolation, hostedService, leg);
        }
    }

    private static final class Share {
        final Key key;
        final long number;
        final CompletableFuture<Circuit> circuit = new CompletableFuture<>();
        int streams;
        boolean asked;
        boolean used;
        boolean broken;
        /** A stream on it waited in vain. */
        boolean silent;

        /** The stream that asked for the circuit was cancelled, which says nothing of the destination. */
        volatile boolean cancelled;

        long idleSinceNanos = System.nanoTime();

        Share(Key key, long number) {
            this.key = key;
            this.number = number;
        }

        /** Not from routing's soft end on: what begins then would have to move at once. */
        boolean old() {
            return circuit.isDone()
                    && !circuit.isCompletedExceptionally()
                    && circuit.join().carrier().drains();
        }
    }

    private record Circuit(long handle, Carrier carrier) {}

    /** @param clock by which routing says when circuits end */
    public SharedCircuits(
            ForwardingLoop loop,
            LocalChannels channels,
            SharedCircuitLimits limits,
            int maxStreamsPerCircuit,
            LongSupplier clock) {
        this.clock = clock;
        this.loop = loop;
        this.channels = channels;
        this.limits = limits;
        this.maxStreams = maxStreamsPerCircuit;
    }

    /** Opens a stream for work that names this node anyway. */
    public MeshStream openNamed(
            NodeId destination, String service, String isolation, Set<NodeId> avoid, long deadlineNanos)
            throws StreamFailure {
        return open(
                new Key(destination, CircuitPurpose.GENERAL, isolation, "").with(Secrecy.NAMED),
                service,
                avoid,
                deadlineNanos);
    }

    /**
     * Opens a stream to a service of the destination; a circuit that has died is replaced once. On a circuit
     * that was built for it, the stream is returned before the far node has answered.
     *
     * @param avoid relays that a new circuit shares only where there is no other way
     */
    public MeshStream open(Key key, String service, Set<NodeId> avoid, long deadlineNanos) throws StreamFailure {
        long lastBefore = lastShare();
        for (int attempt = 0; ; attempt++) {
            // Other circuits that stood before may have died with the first.
            Share share = take(key, attempt == 0 ? 0 : lastBefore);
            try {
                Circuit circuit = circuit(share, key, avoid, deadlineNanos);
                boolean awaited = !isFirstUse(share);
                boolean replaceable = awaited && attempt == 0;
                MeshStream stream = MeshStream.open(
                        loop,
                        circuit.handle(),
                        service,
                        replaceable,
                        circuit.carrier(),
                        reason -> giveBack(share, reason));
                stream.onSilence(() -> markSilent(share));
                try {
                    if (awaited) {
                        stream.awaitConnected(deadlineNanos);
                    }
                    return stream;
                } catch (StreamFailure e) {
                    // Whatever the reason: a circuit on which a stream could not be opened serves nobody else.
                    breakOff(share);
                    stream.fail(EndReason.FAILED);
                    if (attempt > 0 || System.nanoTime() >= deadlineNanos) {
                        throw e;
                    }
                }
            } catch (NoCircuit e) {
                breakOff(share);
                giveBack(share, EndReason.FAILED);
                if (!share.cancelled || Thread.currentThread().isInterrupted()) {
                    throw e.failure;
                }
            }
        }
    }

    /** Builds the circuit for a stream that will be opened soon. */
    public void prepare(Key key, Set<NodeId> avoid, long deadlineNanos) throws StreamFailure {
        Share share = take(key, 0);
        try {
            circuit(share, key, avoid, deadlineNanos);
        } catch (NoCircuit e) {
            breakOff(share);
            throw e.failure;
        } finally {
            giveBack(share, EndReason.DONE);
        }
    }

    /** A general circuit may come from routing's pool, and have died there. */
    private synchronized boolean isFirstUse(Share share) {
        boolean first = !share.used && share.key.purpose() != CircuitPurpose.GENERAL;
        share.used = true;
        return first;
    }

    /** Returns whether answers may at present be waiting behind other bytes on a slow line. */
    public boolean isLineSlow() {
        return loop.isLineSlow();
    }

    /** Returns whether a slow line has been noticed that may be this node's own, and not just a peer's. */
    public boolean isOwnLineSlow() {
        return loop.isOwnLineSlow();
    }

    public SharedCircuitLimits limits() {
        return limits;
    }

    private synchronized long lastShare() {
        return lastShare;
    }

    /** A share with room, with this stream counted in it; the first to see a new one asks routing for its circuit. */
    private synchronized Share take(Key key, long newerThan) throws StreamFailure {
        Share share = all.stream()
                .filter(it -> it.number > newerThan && it.key.equals(key))
                .filter(it -> !it.broken && it.streams < maxStreams && !it.old())
                .findFirst()
                .orElse(null);
        if (share == null) {
            if (all.size() >= limits.maxSharedCircuits() && !evictIdle()) {
                throw new StreamFailure(EndReason.RESOURCE_LIMIT, "this node has reached its limit of circuits");
            }
            share = new Share(key, ++lastShare);
            all.add(share);
        }
        share.streams++;
        return share;
    }

    private boolean evictIdle() {
        Optional<Share> oldest = all.stream()
                .filter(share -> share.streams == 0)
                .min(Comparator.comparingLong(share -> share.idleSinceNanos));
        oldest.ifPresent(this::release);
        return oldest.isPresent();
    }

    private static final class NoCircuit extends Exception {
        private static final long serialVersionUID = 1L;
        final StreamFailure failure;

        NoCircuit(StreamFailure failure) {
            super(failure);
            this.failure = failure;
        }
    }

    private Circuit circuit(Share share, Key key, Set<NodeId> avoid, long deadlineNanos) throws NoCircuit {
        boolean first;
        synchronized (this) {
            first = !share.asked;
            share.asked = true;
        }
        try {
            if (first) {
                acquire(share, key, avoid, deadlineNanos);
            }
            return share.circuit.get(Math.max(1, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new NoCircuit(e.getCause() instanceof StreamFailure failure ? failure : gone());
        } catch (TimeoutException e) {
            throw new NoCircuit(new StreamFailure(EndReason.TIMEOUT, "no circuit could be built in time"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoCircuit(new StreamFailure(EndReason.FAILED, "this node is stopping"));
        }
    }

    private static StreamFailure gone() {
        return new StreamFailure(EndReason.FAILED, "the circuit is gone");
    }

    private void acquire(Share share, Key key, Set<NodeId> avoid, long deadlineNanos) {
        RoutingGrpc.RoutingBlockingStub routing = RoutingGrpc.newBlockingStub(channels.to(Layer.ROUTING))
                .withDeadlineAfter(Math.max(1, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        ByteString to = ByteString.copyFrom(key.destination().toArray());
        try {
            // Always as a leg: a single circuit may have carried a reconciliation, which names this node.
            AcquireResponse given = routing.acquireCircuits(AcquireSetRequest.newBuilder()
                            .addDestinations(to)
                            .setLegs(1)
                            .setHostedService(key.hostedService())
                            .setTransfer(key.leg().transfer())
                            .setTransferLeg(key.leg().number())
                            .setPurpose(key.purpose().code())
                            .setSecrecy(key.secrecy().name())
                            .addAllAvoid(avoid.stream()
                                    .limit(MAX_AVOIDED)
                                    .map(node -> ByteString.copyFrom(node.toArray()))
                                    .toList())
                            .build())
                    .getLegs(0);
            share.circuit.complete(new Circuit(given.getHandle(), carrier(given)));
        } catch (StatusRuntimeException e) {
            share.cancelled = Thread.currentThread().isInterrupted();
            share.circuit.completeExceptionally(failure(e));
        }
    }

    private static StreamFailure failure(StatusRuntimeException refused) {
        Status status = refused.getStatus();
        EndReason reason = status.getCode() == Status.Code.DEADLINE_EXCEEDED ? EndReason.TIMEOUT : EndReason.FAILED;
        String why = Objects.requireNonNullElse(
                status.getDescription(), status.getCode().name());
        String sentence = "no circuit to the destination: " + why;
        return switch (LayerRefusal.in(refused).map(LayerRefusal::code).orElse("")) {
            case RoutingClient.DESTINATION_SELF -> new NoPathToSelf(sentence);
            case Secrecy.SHORT_PATH -> new PathTooShort(why);
            default -> new StreamFailure(reason, sentence);
        };
    }

    private Carrier carrier(AcquireResponse circuit) {
        List<NodeId> path = circuit.getPathList().stream()
                .map(node -> NodeId.of(node.toByteArray()))
                .toList();
        long drainAt = circuit.getDrainAtMillis();
        return new Carrier(
                drainAt == 0
                        ? Long.MAX_VALUE
                        : System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(drainAt - clock.getAsLong()),
                path.isEmpty() ? path : path.subList(0, path.size() - 1));
    }

    private synchronized void markSilent(Share share) {
        share.broken = true;
        share.silent = true;
    }

    private synchronized void breakOff(Share share) {
        share.broken = true;
    }

    /**
     * One stream of the share is over. On the loop's thread too: it must not block. A circuit that went silent serves no
     * further one.
     */
    private synchronized void giveBack(Share share, EndReason reason) {
        if (reason == EndReason.TIMEOUT) {
            markSilent(share);
        }
        share.streams--;
        share.idleSinceNanos = System.nanoTime();
        if (share.streams == 0 && share.broken) {
            release(share);
        }
    }

    /** The present circuits of this isolation token take no further stream, and end with their last. */
    public synchronized void retire(String isolation) {
        for (Share share : List.copyOf(all)) {
            if (share.key.isolation().equals(isolation)) {
                share.broken = true;
                if (share.streams == 0) {
                    release(share);
                }
            }
        }
    }

    /** Lets go of circuits that nobody uses; about every few seconds. */
    public synchronized void sweep() {
        long now = System.nanoTime();
        for (Share share : List.copyOf(all)) {
            long idleNanos = TimeUnit.MILLISECONDS.toNanos(limits.idleMillis(
                    share.key.purpose(), !share.key.hostedService().isEmpty()));
            if (share.streams == 0 && (share.old() || now - share.idleSinceNanos >= idleNanos)) {
                release(share);
            }
        }
    }

    private void release(Share share) {
        all.remove(share);
        if (!share.circuit.isDone() || share.circuit.isCompletedExceptionally()) {
            return;
        }
        // A word instead of "ok" keeps the circuit out of the pool, where the next token could get it.
        CircuitReturn.of(
                channels, share.circuit.join().handle(), share.silent ? CircuitOutcome.SILENT : CircuitOutcome.SPENT);
    }

    public synchronized int held() {
        return all.size();
    }
}
