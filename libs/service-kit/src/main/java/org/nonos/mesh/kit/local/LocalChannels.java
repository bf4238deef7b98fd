package org.nonos.mesh.kit.local;

import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.kit.trace.Tracing;
import org.nonos.mesh.protocol.layer.Layer;

/** One channel to each layer of this node, made when first asked for. A layer that is down makes calls fail, not wait. */
public final class LocalChannels implements AutoCloseable {

    private static final long RETRY_MILLIS = 1_000;

    private final LocalTransport transport;
    private final List<Layer> here;
    private final Tracing tracing;
    private final Map<Layer, ManagedChannel> channels = new EnumMap<>(Layer.class);

    private final NodeClock clock = new NodeClock();
    private final FailedCalls failedCalls = new FailedCalls(System::nanoTime);

    public LocalChannels(LocalTransport transport) {
        this(transport, List.of(), new Tracing());
    }

    /** @param here the layers that run in this process */
    public LocalChannels(LocalTransport transport, List<Layer> here, Tracing tracing) {
        this.tracing = tracing;
        this.transport = transport;
        this.here = List.copyOf(here);
    }

    public synchronized Channel to(Layer layer) {
        return channels.computeIfAbsent(layer, this::open);
    }

    private ManagedChannel open(Layer layer) {
        ManagedChannel channel = transport
                .channel(layer)
                .intercept(transport.token().client(), tracing.client(layer), failedCalls.interceptor(layer))
                .build();
        if (isRemote(layer)) {
            Executor afterPause =
                    CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
            new ConnectionWatch(layer, channel, afterPause).watch();
        }
        return channel;
    }

    /** Returns whether that layer runs in another process. */
    public boolean isRemote(Layer layer) {
        return transport instanceof LocalTransport.Network && !here.contains(layer);
    }

    /** Returns whether this layer runs in this process, or the connection to it is established. */
    public synchronized boolean isConnected(Layer layer) {
        return !isRemote(layer)
                || channels.computeIfAbsent(layer, this::open).getState(true) == ConnectivityState.READY;
    }

    public FailedCalls failedCalls() {
        return failedCalls;
    }

    /** Of the node that these channels lead to. */
    public NodeClock clock() {
        return clock;
    }

    /** Channels that have failed try again now, instead of failing all calls until their pause is over. */
    public synchronized void reconnect() {
        channels.forEach((layer, channel) -> {
            if (isRemote(layer) && channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
                // An idle channel holds new calls until the next attempt has ended, whereas a failed one refuses them.
                channel.enterIdle();
            } else {
                channel.resetConnectBackoff();
            }
        });
        if (here.contains(Layer.GATEWAY)) {
            // The gateway's log reports on every layer, including those that it has not called yet.
            Arrays.stream(Layer.values()).filter(this::isRemote).forEach(this::to);
        }
    }

    @Override
    public synchronized void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
