package org.nonos.mesh.gateway.service.forwarding;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.forwarding.ForwardingEffect;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.routing.SetAnchorRequest;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;

/** The forwarding plane's way to routing, to the local services that streams may reach, and to the operator. */
public final class GatewayOutside implements ForwardingLoop.Outside {

    private static final String STATE_SERVICE = Layer.STATE.id();

    private final Links links;
    private final LocalChannels channels;
    private final Consumer<FareCount> trust;
    private final Predicate<Layer> failed;
    private @Nullable ForwardingLoop loop;
    private volatile @Nullable RoutingHandler routing;
    private final List<StreamServices> services = new CopyOnWriteArrayList<>();

    public GatewayOutside(Links links, LocalChannels channels, Consumer<FareCount> trust, Predicate<Layer> failed) {
        this.failed = failed;
        this.trust = trust;
        this.links = links;
        this.channels = channels;
    }

    /** Before the loop starts. */
    public void connect(ForwardingLoop plane) {
        loop = plane;
    }

    public void connect(RoutingHandler lines) {
        routing = lines;
    }

    /** The first that knows a service serves it. */
    public void connect(StreamServices own) {
        services.add(own);
    }

    @Override
    public void toRouting(ForwardingEffect effect) {
        RoutingHandler lines = routing;
        if (effect instanceof ForwardingEffect.AnchorClosed(long cycle, byte[] anchor)) {
            SetAnchorRequest request = SetAnchorRequest.newBuilder()
                    .setCycle(cycle)
                    .setAnchor(ByteString.copyFrom(anchor))
                    .build();
            Context.ROOT.run(() -> RoutingGrpc.newStub(channels.to(Layer.ROUTING))
                    .setAnchor(request, new IgnoredReply("routing has not taken the anchor")));
        } else if (lines != null) {
            lines.send(effect);
        }
    }

    @Override
    public void toTrust(FareCount count) {
        trust.accept(count);
    }

    @Override
    public @Nullable StreamSide serve(long stream, String service) {
        ForwardingLoop plane = Objects.requireNonNull(loop);
        if (service.equals(STATE_SERVICE)) {
            // A frozen layer would let the far end wait for its timeout.
            return failed.test(Layer.STATE) ? null : StateStream.open(stream, plane, channels.to(Layer.STATE));
        }
        for (StreamServices own : services) {
            Consumer<MeshStream> server = own.find(service);
            if (server != null) {
                MeshStream served = MeshStream.served(stream, plane);
                Thread.ofVirtual().name("mesh-gateway-" + service).start(() -> server.accept(served));
                return served;
            }
        }
        return null;
    }

    @Override
    public void penalise(NodeId peer, String reason, int weight) {
        links.penalise(peer, reason, weight);
    }
}
