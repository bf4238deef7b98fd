package org.nonos.mesh.gateway.service.forwarding;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.forwarding.ForwardingEffect;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.gateway.forwarding.SlowLineDetector;
import org.nonos.mesh.gateway.service.forwarding.ForwardingLoop.Outside;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/** Carries out what the forwarding plane wants done: for streams, for links and for the rest of the gateway. */
final class PlaneEffects implements EffectHandler<ForwardingEffect> {

    private final PlaneLinks links;
    private final Outside outside;
    private final Consumer<String> refusals;
    private final Consumer<ForwardingInput> plane;
    private final Map<Long, StreamSide> streams = new ConcurrentHashMap<>();
    private volatile long slowUntilNanos = System.nanoTime();
    private volatile long ownSlowUntilNanos = slowUntilNanos;

    /** @param plane takes inputs for later; it must not step the plane at once */
    PlaneEffects(PlaneLinks links, Outside outside, Consumer<String> refusals, Consumer<ForwardingInput> plane) {
        this.links = links;
        this.outside = outside;
        this.refusals = refusals;
        this.plane = plane;
    }

    /** From any thread. */
    void register(long stream, StreamSide side) {
        streams.put(stream, side);
    }

    /** From any thread. */
    void unregister(long stream) {
        streams.remove(stream);
    }

    /** From any thread. */
    boolean isLineSlow() {
        return System.nanoTime() - slowUntilNanos < 0;
    }

    /** Returns whether this node's own line may be slow at present. Any thread may call this method. */
    boolean isOwnLineSlow() {
        return System.nanoTime() - ownSlowUntilNanos < 0;
    }

    @Override
    public void carryOut(ForwardingEffect effect) {
        switch (effect) {
            case ForwardingEffect.StreamData(long stream, byte[] data) -> {
                StreamSide side = streams.get(stream);
                if (side != null) {
                    side.data(data);
                }
            }
            case ForwardingEffect.StreamWritable(long stream, int pieces) -> {
                StreamSide side = streams.get(stream);
                if (side != null) {
                    side.writable(pieces);
                }
            }
            case ForwardingEffect.StreamConnected(long stream) -> {
                StreamSide side = streams.get(stream);
                if (side != null) {
                    side.connected();
                }
            }
            case ForwardingEffect.StreamDraining(long stream) -> {
                StreamSide side = streams.get(stream);
                if (side != null) {
                    side.draining();
                }
            }
            case ForwardingEffect.StreamEnded(long stream, EndReason reason, String detail) -> {
                StreamSide side = streams.get(stream);
                if (side != null) {
                    side.ended(reason, detail);
                }
            }
            case ForwardingEffect.ServeStream(long stream, String service) -> serve(stream, service);
            case ForwardingEffect.Refused(String reason) -> refusals.accept(reason);
            case ForwardingEffect.Penalise(NodeId peer, String reason, int weight) ->
                outside.penalise(peer, reason, weight);
            case ForwardingEffect.CloseLink(NodeId peer, LinkEnd reason) ->
                links.to(peer).ifPresent(link -> link.close(reason));
            case ForwardingEffect.KeepQueueShort(NodeId peer) -> links.to(peer).ifPresent(Link::keepQueueShort);
            case ForwardingEffect.Counted(FareCount count) -> outside.toTrust(count);
            case ForwardingEffect.FareWithheld withheld -> outside.toRouting(withheld);
            case ForwardingEffect.CircuitDraining draining -> outside.toRouting(draining);
            case ForwardingEffect.LinkSlow slow -> outside.toRouting(slow);
            case ForwardingEffect.LineSlow slow -> {
                slowUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SlowLineDetector.HOLD_MILLIS);
                if (slow.own()) {
                    ownSlowUntilNanos = slowUntilNanos;
                    outside.toRouting(slow);
                }
                streams.values().forEach(StreamSide::lineSlow);
            }
            case ForwardingEffect.AnchorClosed closed -> outside.toRouting(closed);
            case ForwardingEffect.LinkWanted wanted -> outside.toRouting(wanted);
            case ForwardingEffect.RecordWanted wanted -> outside.toRouting(wanted);
            case ForwardingEffect.OriginDialled dialled -> outside.toRouting(dialled);
            case ForwardingEffect.CreateIn create -> outside.toRouting(create);
            case ForwardingEffect.OriginCreated created -> outside.toRouting(created);
            case ForwardingEffect.OriginExtended extended -> outside.toRouting(extended);
            case ForwardingEffect.CircuitClosed closed -> outside.toRouting(closed);
            case ForwardingEffect.CircuitUse use -> outside.toRouting(use);
            case ForwardingEffect.CircuitReady ready -> outside.toRouting(ready);
        }
    }

    private void serve(long stream, String service) {
        StreamSide side = outside.serve(stream, service);
        if (side == null) {
            refusals.accept("no-such-service");
            plane.accept(new ForwardingInput.StreamFinish(stream, EndReason.NO_SERVICE));
        } else {
            streams.put(stream, side);
        }
    }
}
