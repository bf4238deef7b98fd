package org.nonos.mesh.gateway.service.expose;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.ServiceAddress;

/** One rendezvous for each service and isolation token. While it is being made, further connections wait for it. */
final class RendezvousPool {

    private static final int MAX_ENTRIES = 1_024;
    /** For a standing rendezvous to answer, before a new one is made. */
    private static final long ACCEPT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A post-quantum address shares no rendezvous with the plain one, which may have reached an impostor. */
    record Key(ServiceAddress service, String isolation) {}

    record Made(ByteStream records, boolean multiplexed) {}

    interface Maker {
        Made make() throws StreamFailure;
    }

    private final IdleRendezvous idle;
    /** Empty for a service that takes one connection for each rendezvous. */
    private final Map<Key, CompletableFuture<Optional<SharedRendezvous>>> entries =
            Collections.synchronizedMap(new BoundedMap<>(MAX_ENTRIES));

    RendezvousPool(IdleRendezvous idle) {
        this.idle = idle;
    }

    /** Blocks. */
    ByteStream connect(Key key, int port, long deadlineNanos, Maker maker) throws StreamFailure {
        while (true) {
            CompletableFuture<Optional<SharedRendezvous>> own = new CompletableFuture<>();
            CompletableFuture<Optional<SharedRendezvous>> entry = entries.putIfAbsent(key, own);
            Optional<SharedRendezvous> standing = entry == null ? Optional.empty() : await(entry, deadlineNanos);
            if (standing.isEmpty()) {
                return make(key, maker, own);
            }
            Optional<ByteStream> stream =
                    standing.get().open(port, Math.min(deadlineNanos, System.nanoTime() + ACCEPT_NANOS));
            if (stream.isPresent()) {
                return stream.get();
            }
            entries.remove(key, entry);
        }
    }

    /** Empty unless a rendezvous stands and has room. */
    Optional<ByteStream> connectOptimistically(Key key, int port) {
        return Optional.ofNullable(entries.get(key))
                .flatMap(entry -> entry.getNow(Optional.empty()))
                .flatMap(standing -> standing.openOptimistically(port));
    }

    /** After a failure, those that waited go on to the client's core, which lets them share one search. */
    private ByteStream make(Key key, Maker maker, CompletableFuture<Optional<SharedRendezvous>> entry)
            throws StreamFailure {
        try {
            Made made = maker.make();
            if (!made.multiplexed()) {
                entry.complete(Optional.empty());
                return made.records();
            }
            SharedRendezvous shared = new SharedRendezvous(made.records(), Optional.empty(), idle);
            ByteStream first = shared.start();
            entries.put(key, entry);
            entry.complete(Optional.of(shared));
            return first;
        } finally {
            if (entry.complete(Optional.empty())) {
                entries.remove(key, entry);
            }
        }
    }

    private static Optional<SharedRendezvous> await(
            CompletableFuture<Optional<SharedRendezvous>> entry, long deadlineNanos) throws StreamFailure {
        try {
            return entry.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new StreamFailure(EndReason.TIMEOUT, "no answer arrived in time");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StreamFailure(EndReason.FAILED, "this node is stopping");
        }
    }
}
