package org.nonos.mesh.gateway.service.expose;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.onionservice.ClientKey;
import org.nonos.mesh.rendezvous.ClientCore;
import org.nonos.mesh.rendezvous.ClientEffect;
import org.nonos.mesh.rendezvous.ClientInput;
import org.nonos.mesh.rendezvous.ConnectResult;
import org.nonos.mesh.rendezvous.RequestEffect;
import org.nonos.mesh.rendezvous.RequestFailure;
import org.nonos.mesh.rendezvous.StreamEffect;

/** The shell of {@link ClientCore}: the way to others' onion services. */
final class ClientService implements EffectHandler<ClientEffect>, AutoCloseable {

    /** The core says itself when time is over, and why; this is for a core that has stopped. */
    private static final long GRACE_MILLIS = 2_000;

    private final StreamDialer dialer;
    private final CoreStreams streams;
    private final LayerLoop<ClientInput, ClientEffect> loop;

    ClientService(ClientCore core, CoreRunner runner, StreamDialer dialer) {
        this.dialer = dialer;
        this.streams = new CoreStreams(this::tell);
        this.loop = runner.start(core, this, new ClientInput.Tick());
    }

    void tell(ClientInput input) {
        loop.tellSurely(input);
    }

    /** Blocks; the parameters are those of {@link ClientInput.Connect}. */
    RendezvousPool.Made connect(
            ServiceAddress address, ClientKey key, int port, String isolation, Set<NodeId> avoid, long deadlineNanos)
            throws StreamFailure {
        long patienceMillis = Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()));
        CompletableFuture<ConnectResult> result = loop.ask(
                ask -> new ClientInput.Connect(
                        address, key, port, isolation, Set.copyOf(avoid), patienceMillis, true, ask),
                patienceMillis + GRACE_MILLIS);
        CompletableFuture<RendezvousPool.Made> stream = result.thenCompose(this::take);
        try {
            return stream.get();
        } catch (InterruptedException e) {
            stream.thenAccept(late -> late.records().fail(EndReason.FAILED));
            Thread.currentThread().interrupt();
            throw new StreamFailure(EndReason.FAILED, "this node is stopping");
        } catch (ExecutionException e) {
            throw switch (e.getCause()) {
                case StreamFailure failure -> failure;
                case TimeoutException ignored -> new StreamFailure(EndReason.TIMEOUT, "no answer arrived in time");
                case LayerLoop.BusyException ignored ->
                    new StreamFailure(EndReason.RESOURCE_LIMIT, "this node is overloaded");
                case null, default -> throw new IllegalStateException("a connection to an onion service failed", e);
            };
        }
    }

    private CompletableFuture<RendezvousPool.Made> take(ConnectResult result) {
        return switch (result) {
            case ConnectResult.Connected it ->
                streams.release(it.stream())
                        .thenApply(stream ->
                                new RendezvousPool.Made(new SealedStream(stream, it.keys()), it.multiplexed()));
            case RequestFailure it -> CompletableFuture.failedFuture(new StreamFailure(it.reason(), it.sentence()));
        };
    }

    @Override
    public void carryOut(ClientEffect effect) {
        switch (effect) {
            case RequestEffect.Open it -> streams.open(it.stream(), () -> dialer.open(it));
            case ClientEffect.Prepare it -> CoreStream.THREADS.execute(() -> dialer.prepare(it));
            case StreamEffect it -> streams.carryOut(it);
            case ClientEffect.Concluded it -> {
                if (!it.deliver() && it.answer() instanceof ConnectResult.Connected unwanted) {
                    streams.carryOut(new StreamEffect.Break(unwanted.stream(), EndReason.FAILED));
                }
            }
        }
    }

    @Override
    public void close() {
        loop.close();
        streams.close();
    }
}
