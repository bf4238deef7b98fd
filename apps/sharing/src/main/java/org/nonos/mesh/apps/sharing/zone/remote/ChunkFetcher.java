package org.nonos.mesh.apps.sharing.zone.remote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.ChunkVerifier;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.zone.ZoneId;

/**
 * Fetches and verifies chunks of one zone for callers that block. {@link FetchCore} decides, and this class carries out its effects
 * with the context's executor. Thread-safe; callers bound how much they request.
 */
public final class ChunkFetcher {
    /** A chunk that was requested. */
    public static final class Pending {
        private final ChunkRequest request;
        private final Mailbox<Optional<PackChunk>> result;

        private Pending(ChunkRequest request, Mailbox<Optional<PackChunk>> result) {
            this.request = request;
            this.result = result;
        }
    }

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final Isolation isolation;
    private final ZoneId zone;
    private final FetchCore core;
    private final ChunkVerifier verifier = new ChunkVerifier();
    private final Map<ChunkRequest, Pending> unanswered = new ConcurrentHashMap<>();
    private final Map<Long, ZoneConnection> connections = new ConcurrentHashMap<>();
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong fetchedBytes = new AtomicLong();

    /** @param holders best first */
    public ChunkFetcher(
            ZoneContext context, ZoneNetwork network, Isolation isolation, ZoneId zone, List<Destination> holders) {
        this.context = context;
        this.network = network;
        this.isolation = isolation;
        this.zone = zone;
        this.core = new FetchCore(new HolderRanking(holders, !isolation.direct().isEmpty()));
    }

    public Route route() {
        return network.route(isolation);
    }

    public Pending request(ChunkId id) {
        Pending pending = new Pending(
                new ChunkRequest(requests.incrementAndGet(), id),
                context.executor().newMailbox());
        unanswered.put(pending.request, pending);
        tell(new FetchInput.Request(pending.request));
        return pending;
    }

    public void cancel(Pending pending) {
        if (unanswered.remove(pending.request) != null) {
            tell(new FetchInput.Cancel(pending.request));
        }
    }

    /**
     * At most once for each request, and not after {@link #cancel}.
     *
     * @throws ZoneFailure to all who wait, when every holder has failed, or none has sent anything for a minute
     */
    public PackChunk await(Pending pending) {
        try {
            tell(new FetchInput.Await(pending.request));
            return pending.result
                    .take()
                    .orElseThrow(
                            () -> new ZoneFailure(
                                    ZoneFailure.Reason.UNREACHABLE,
                                    network.heldBack(isolation)
                                            .orElse(
                                                    "No node that has these files could be reached; try again when its owner or a mirror is online.")));
        } finally {
            cancel(pending);
        }
    }

    /** What the legs have received, proofs included. */
    public long fetchedBytes() {
        return fetchedBytes.get();
    }

    /** Returns the next exchange of the leg that the input comes from. */
    private Optional<FetchEffect.Exchange> tell(FetchInput input) {
        List<FetchEffect> effects = new ArrayList<>();
        synchronized (core) {
            if (network.isLineSlow()) {
                core.step(new FetchInput.LineSlow(), context.steadyMillis(), effects::add);
            }
            core.step(input, context.steadyMillis(), effects::add);
        }
        Optional<FetchEffect.Exchange> next = Optional.empty();
        List<Runnable> blocking = new ArrayList<>();
        for (FetchEffect effect : effects) {
            switch (effect) {
                case FetchEffect.Open open -> blocking.add(() -> open(open));
                case FetchEffect.Resume(long leg) -> blocking.add(() -> runLeg(leg));
                case FetchEffect.Close(long leg) -> blocking.add(() -> close(leg));
                case FetchEffect.Exchange exchange -> next = Optional.of(exchange);
                case FetchEffect.Complete(ChunkRequest request, Optional<PackChunk> chunk) ->
                    Optional.ofNullable(unanswered.remove(request)).ifPresent(it -> it.result.put(chunk));
                case FetchEffect.Wake(long dueMillis) ->
                    context.executor()
                            .afterMillis(
                                    dueMillis - context.steadyMillis(), () -> tell(new FetchInput.Tick(dueMillis)));
            }
        }
        // Last, since the executor may run them on this thread.
        blocking.forEach(context.executor()::execute);
        return next;
    }

    private void open(FetchEffect.Open open) {
        try {
            connections.put(open.leg(), network.open(open.holder(), isolation.withLeg(open.circuit())));
        } catch (IOException e) {
            tell(lose(open.leg(), false));
            return;
        } catch (RuntimeException e) {
            tell(lose(open.leg(), false));
            throw e;
        }
        runLeg(open.leg());
    }

    /** Returns when the leg is idle or lost. */
    private void runLeg(long leg) {
        Optional<FetchEffect.Exchange> next = tell(new FetchInput.Ready(leg));
        while (next.isPresent()) {
            next = tell(exchange(next.get()));
        }
    }

    private FetchInput exchange(FetchEffect.Exchange exchange) {
        long leg = exchange.leg();
        ZoneConnection connection = Objects.requireNonNull(connections.get(leg));
        try {
            connection.send(exchange.batch().stream()
                    .map(id -> new ZoneRequest.GetChunk(zone, id))
                    .toList());
            if (!(connection.receive() instanceof ZoneReply.Chunk(PackChunk chunk))) {
                return lose(leg, false);
            }
            if (!verifier.verifies(exchange.expected(), chunk)) {
                return lose(leg, true);
            }
            fetchedBytes.addAndGet(PackChunk.BYTES);
            context.count(ZoneEvent.CHUNK_FETCHED);
            return new FetchInput.Received(leg, chunk);
        } catch (IOException e) {
            return lose(leg, false);
        } catch (RuntimeException e) {
            tell(lose(leg, false));
            throw e;
        }
    }

    private FetchInput lose(long leg, boolean lied) {
        close(leg);
        return new FetchInput.Lost(leg, lied);
    }

    private void close(long leg) {
        Optional.ofNullable(connections.remove(leg)).ifPresent(ZoneConnection::close);
    }
}
