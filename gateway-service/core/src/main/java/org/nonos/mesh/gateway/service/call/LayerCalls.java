package org.nonos.mesh.gateway.service.call;

import com.google.protobuf.Message;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.nonos.mesh.kit.local.Calls;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.ceremony.CeremonyGrpc;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.fees.FeesGrpc;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.logs.LogLevelRequest;
import org.nonos.mesh.local.logs.LogsGrpc;
import org.nonos.mesh.local.patch.PatchesGrpc;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.settings.SettingsGrpc;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.protocol.layer.Layer;
import reactor.core.publisher.Mono;

/** Calls to the layers, each with a deadline. */
public final class LayerCalls {

    /**
     * For everything that a page shows. A layer that is connected may take this long, as it does on a busy machine; one
     * that cannot be reached is reported within a second.
     */
    public static final Duration QUICK = Duration.ofSeconds(10);

    /** For lists that may be long, and what else is only looked at. */
    public static final Duration PATIENT = Duration.ofSeconds(15);

    /**
     * For what the operator asked to be done: fetch, prove, invite, join. A machine with more to do than it can may need
     * this long for a proof, and giving up leaves the caller not knowing whether it was done.
     */
    public static final Duration LONG = Duration.ofSeconds(60);

    private static final Duration QUICK_CONNECT = Duration.ofMillis(800);

    private final Function<Layer, Channel> channels;
    private final Predicate<Layer> connected;
    private final LayerReach.Timer timer;

    /** A call of a stub: {@code StateGrpc.StateStub::roots}. */
    public interface Method<S, A, B> {
        void call(S stub, A request, StreamObserver<B> answer);
    }

    /** @param attached says whether a layer has connected to the gateway, which shows that it is alive */
    public LayerCalls(LocalChannels channels, Predicate<Layer> attached) {
        this(
                channels::to,
                attached.or(channels::isConnected),
                (millis, action) -> CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS)
                        .execute(action));
    }

    LayerCalls(Function<Layer, Channel> channels, Predicate<Layer> connected, LayerReach.Timer timer) {
        this.channels = channels;
        this.connected = connected;
        this.timer = timer;
    }

    /** To that layer; a failure of a call ends as a {@link CallFailure}. */
    public Channel channel(Layer layer) {
        return ClientInterceptors.intercept(channels.apply(layer), new LayerReach(layer, connected, timer));
    }

    /** Asks the state layer. */
    public <A, B extends Message> Mono<B> state(
            Method<StateGrpc.StateStub, A, B> method, A request, Duration deadline) {
        return call(StateGrpc.newStub(channel(Layer.STATE)), method, request, deadline);
    }

    /** Asks the state layer about ceremonies. */
    public <A, B extends Message> Mono<B> ceremony(
            Method<CeremonyGrpc.CeremonyStub, A, B> method, A request, Duration deadline) {
        return call(CeremonyGrpc.newStub(channel(Layer.STATE)), method, request, deadline);
    }

    /** Asks the state layer about patches. */
    public <A, B extends Message> Mono<B> patches(
            Method<PatchesGrpc.PatchesStub, A, B> method, A request, Duration deadline) {
        return call(PatchesGrpc.newStub(channel(Layer.STATE)), method, request, deadline);
    }

    /** Asks the trust layer. */
    public <A, B extends Message> Mono<B> trust(Method<TrustGrpc.TrustStub, A, B> method, A request) {
        return call(TrustGrpc.newStub(channel(Layer.TRUST)), method, request, QUICK);
    }

    /** Asks the trust layer about fees. */
    public <A, B extends Message> Mono<B> fees(Method<FeesGrpc.FeesStub, A, B> method, A request, Duration deadline) {
        return call(FeesGrpc.newStub(channel(Layer.TRUST)), method, request, deadline);
    }

    /** Asks the routing layer. */
    public <A, B extends Message> Mono<B> routing(Method<RoutingGrpc.RoutingStub, A, B> method, A request) {
        return call(RoutingGrpc.newStub(channel(Layer.ROUTING)), method, request, QUICK);
    }

    /** Asks the gateway layer. */
    public <A, B extends Message> Mono<B> gateway(Method<GatewayGrpc.GatewayStub, A, B> method, A request) {
        return call(GatewayGrpc.newStub(channel(Layer.GATEWAY)), method, request, QUICK);
    }

    /** Asks the gossip layer. */
    public <A, B extends Message> Mono<B> gossip(Method<GossipGrpc.GossipStub, A, B> method, A request) {
        return gossip(method, request, QUICK);
    }

    /** Asks the gossip layer for something that may take its time. */
    public <A, B extends Message> Mono<B> gossip(
            Method<GossipGrpc.GossipStub, A, B> method, A request, Duration deadline) {
        return call(GossipGrpc.newStub(channel(Layer.GOSSIP)), method, request, deadline);
    }

    /** Asks the discovery layer. */
    public <A, B extends Message> Mono<B> discovery(
            Method<DiscoveryGrpc.DiscoveryStub, A, B> method, A request, Duration deadline) {
        return call(DiscoveryGrpc.newStub(channel(Layer.DISCOVERY)), method, request, deadline);
    }

    /** Changes a log level in the process that runs this layer. */
    public Mono<Void> setLogLevel(Layer layer, LogLevelRequest request) {
        return call(LogsGrpc.newStub(channel(layer)), LogsGrpc.LogsStub::setLevel, request, QUICK)
                .then();
    }

    /** Asks the process that runs this layer about its settings. */
    public <A, B extends Message> Mono<B> settings(
            Layer layer, Method<SettingsGrpc.SettingsStub, A, B> method, A request) {
        return call(SettingsGrpc.newStub(channel(layer)), method, request, QUICK);
    }

    /** The deadline counts from the subscription. */
    private static <S extends AbstractStub<S>, A, B extends Message> Mono<B> call(
            S stub, Method<S, A, B> method, A request, Duration deadline) {
        return Mono.defer(() -> {
            S connecting =
                    deadline.compareTo(QUICK) <= 0 ? stub.withOption(LayerReach.CONNECT_TIMEOUT, QUICK_CONNECT) : stub;
            S timed = connecting.withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
            return Calls.whole((A asked, StreamObserver<B> answer) -> method.call(timed, asked, answer), request);
        });
    }
}
