package org.nonos.mesh.gateway.service.attach;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.gateway.service.line.LayerSubscription;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.LinkListener;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.gateway.FeeViews;
import org.nonos.mesh.local.gateway.BannedNodes;
import org.nonos.mesh.local.gateway.CircuitFrame;
import org.nonos.mesh.local.gateway.DatagramIn;
import org.nonos.mesh.local.gateway.DialFailed;
import org.nonos.mesh.local.gateway.FailedLayers;
import org.nonos.mesh.local.gateway.FrameIn;
import org.nonos.mesh.local.gateway.LayerDown;
import org.nonos.mesh.local.gateway.LayerUp;
import org.nonos.mesh.local.gateway.LinkDown;
import org.nonos.mesh.local.gateway.RetiredNodes;
import org.nonos.mesh.local.gateway.Welcome;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The attached layers, at most one line each: a new one takes the place of the old. */
public final class Attachments implements LinkListener {

    /** A layer that reconnects at once, or a node that is stopping, should not sign a new record. */
    private static final Executor AFTER_GRACE =
            CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS, Thread::startVirtualThread);

    private static final Logger LOG = LoggerFactory.getLogger(Attachments.class);

    /** It changes only under the lock of the links. */
    private final Set<Layer> failed = ConcurrentHashMap.newKeySet();

    /** Has the attached layers that have sent a pulse. */
    private final Map<Layer, Pulse> pulses = new ConcurrentHashMap<>();

    private volatile @Nullable LayerDown retired;

    private final Map<Layer, LayerSubscription<LayerDown>> attached = new ConcurrentHashMap<>();
    private final Consumer<String> refusals;
    private volatile long clockOffsetMillis;
    private volatile boolean clockAgreed;
    private volatile boolean savingTraffic;
    private volatile @Nullable LayerDown stance;
    private volatile @Nullable LayerDown bans;
    private volatile Consumer<ForwardingInput> plane = _ -> {};

    private final Runnable layerIsBack;

    /** @param layerIsBack so that calls to it need not sit out the pause after their last failure */
    public Attachments(Consumer<String> refusals, Runnable layerIsBack) {
        this.layerIsBack = layerIsBack;
        this.refusals = refusals;
    }

    /** The welcome and the standing links come first; no change of a link falls between them and what follows. */
    void attach(Layer layer, LayerSubscription<LayerDown> attachment, IdentityView identity, Links links) {
        layerIsBack.run();
        links.snapshot(standing -> {
            Optional.ofNullable(bans).ifPresent(attachment::must);
            attachment.must(LayerDown.newBuilder()
                    .setWelcome(Welcome.newBuilder()
                            .setIdentity(identity.response())
                            .setSavingTraffic(savingTraffic)
                            .setClockAgreed(clockAgreed)
                            .setClockOffsetMillis(clockOffsetMillis))
                    .build());
            standing.forEach(link -> attachment.must(up(link)));
            LayerSubscription<LayerDown> old = attached.put(layer, attachment);
            Optional.ofNullable(stance).ifPresent(attachment::must);
            pulses.remove(layer);
            Optional.ofNullable(retired).filter(_ -> layer == Layer.DISCOVERY).ifPresent(attachment::must);
            if (failed.remove(layer) || layer == Layer.DISCOVERY) {
                tellFailed();
            }
            if (layer == Layer.TRUST) {
                stopFares();
            }
            if (old != null) {
                old.close(Status.ABORTED.withDescription("another " + layer.id() + " layer has attached"));
            }
        });
    }

    void detach(Layer layer, LayerSubscription<LayerDown> attachment, Links links) {
        if (attached.remove(layer, attachment)) {
            pulses.remove(layer);
            if (layer == Layer.TRUST) {
                stopFares();
            }
            AFTER_GRACE.execute(() -> links.snapshot(_ -> {
                if (!isAttached(layer) && failed.add(layer)) {
                    tellFailed();
                }
            }));
        }
        attachment.gone();
    }

    void pulse(Layer layer, Links links) {
        pulses.computeIfAbsent(layer, _ -> new Pulse()).heard();
        if (hasFailed(layer)) {
            links.snapshot(_ -> {
                if (isAttached(layer) && failed.remove(layer)) {
                    LOG.info("The {} layer answers again.", layer.id());
                    tellFailed();
                }
            });
        }
    }

    /** Looks for frozen layers, and is called every second on a platform thread that it may hold up. A frozen layer keeps its line, so a false alarm ends no circuit. */
    public void checkPulses(Links links) {
        pulses.forEach((layer, pulse) -> {
            pulse.allowForLoad();
            pulse.tick();
            links.snapshot(_ -> {
                if (pulse.hasStopped() && pulse.equals(pulses.get(layer)) && failed.add(layer)) {
                    LOG.warn(
                            "The {} layer is frozen. Until it answers again, this node refuses the requests that need it.",
                            layer.id());
                    tellFailed();
                }
            });
        });
    }

    /** Returns whether the layer is frozen, or has lost its line and not come back. */
    public boolean hasFailed(Layer layer) {
        return failed.contains(layer);
    }

    /** Tells discovery which members it should no longer dial. */
    public void retired(Set<NodeId> nodes, Links links) {
        LayerDown all = LayerDown.newBuilder()
                .setRetired(RetiredNodes.newBuilder()
                        .addAllNodeIds(nodes.stream().map(LinkViews::bytes).toList()))
                .build();
        links.snapshot(_ -> {
            retired = all;
            Optional.ofNullable(attached.get(Layer.DISCOVERY)).ifPresent(discovery -> discovery.must(all));
        });
    }

    /** Discovery then withdraws the offers that need these layers, and the plane refuses new circuits while routing is among them. */
    private void tellFailed() {
        plane.accept(new ForwardingInput.RoutingFailed(hasFailed(Layer.ROUTING)));
        Optional.ofNullable(attached.get(Layer.DISCOVERY))
                .ifPresent(discovery -> discovery.must(LayerDown.newBuilder()
                        .setFailedLayers(FailedLayers.newBuilder()
                                .addAllLayers(failed.stream().map(Layer::id).toList()))
                        .build()));
    }

    /** Nobody keeps the accounts until trust has told its stance again. */
    private void stopFares() {
        plane.accept(new ForwardingInput.Stance(FeeStance.OFF));
    }

    public boolean isAttached(Layer layer) {
        return attached.containsKey(layer);
    }

    public boolean isSavingTraffic() {
        return savingTraffic;
    }

    public int count() {
        return attached.size();
    }

    /** Before any layer attaches. */
    public void connect(Consumer<ForwardingInput> forwarding) {
        plane = forwarding;
    }

    /** Its stance, or a credit limit. */
    void fromTrust(Layer from, LayerUp message) {
        if (from != Layer.TRUST) {
            refusals.accept("fees-of-other-layer");
        } else if (message.hasStance()) {
            plane.accept(new ForwardingInput.Stance(FeeViews.stance(message.getStance())));
            LayerDown told =
                    LayerDown.newBuilder().setStance(message.getStance()).build();
            stance = told;
            toAll(told);
        } else {
            FeeViews.limit(message.getCredit()).map(ForwardingInput.Credit::new).ifPresent(plane);
        }
    }

    /** From the plane. Peers' frames may be dropped for want of room; this is not. */
    public void counted(FareCount count) {
        LayerSubscription<LayerDown> trust = attached.get(Layer.TRUST);
        if (trust != null) {
            trust.must(LayerDown.newBuilder().setFares(FeeViews.view(count)).build());
        }
    }

    @Override
    public void linkUp(Link link) {
        toAll(up(link));
    }

    @Override
    public void linkDown(Link link, LinkEnd reason) {
        toAll(LayerDown.newBuilder()
                .setLinkDown(LinkDown.newBuilder()
                        .setNodeId(LinkViews.bytes(link.peer()))
                        .setReason(reason.code()))
                .build());
    }

    @Override
    public void frame(Link link, Frame frame) {
        Layer layer = Layer.ofWireNumber(frame.layer()).orElse(Layer.GATEWAY);
        ByteString payload = UnsafeByteOperations.unsafeWrap(frame.payload());
        offer(
                layer,
                LayerDown.newBuilder()
                        .setFrame(FrameIn.newBuilder()
                                .setNodeId(LinkViews.bytes(link.peer()))
                                .setMessage(frame.message())
                                .setPayload(payload))
                        .build());
    }

    void circuitFrame(CircuitFrame frame) {
        offer(Layer.DISCOVERY, LayerDown.newBuilder().setCircuitFrame(frame).build());
    }

    /** From the beacon sockets, for discovery. */
    public void datagram(String source, byte[] payload) {
        offer(
                Layer.DISCOVERY,
                LayerDown.newBuilder()
                        .setDatagram(DatagramIn.newBuilder()
                                .setSource(source)
                                .setPayload(UnsafeByteOperations.unsafeWrap(payload)))
                        .build());
    }

    @Override
    public void dialFailed(NodeId peer, LinkEnd reason) {
        LayerDown failed = LayerDown.newBuilder()
                .setDialFailed(
                        DialFailed.newBuilder().setNodeId(LinkViews.bytes(peer)).setReason(reason.code()))
                .build();
        offer(Layer.DISCOVERY, failed);
        offer(Layer.ROUTING, failed);
    }

    /** The endpoints may be others. No layer attaches meanwhile, so each hears of it one way or the other. */
    public void moved(Links links) {
        links.snapshot(_ -> toAll(LayerDown.newBuilder()
                .setMoved(new IdentityView(links.self(), links).response())
                .build()));
    }

    /** Likewise. */
    public void clockCorrected(long offsetMillis, Links links) {
        links.snapshot(_ -> {
            clockOffsetMillis = offsetMillis;
            toAll(LayerDown.newBuilder().setClockOffsetMillis(offsetMillis).build());
        });
    }

    /** Tells the layers whether the linked peers agree with this node's time of day, if that has changed. */
    public void clockAgreed(boolean agreed, Links links) {
        if (agreed != clockAgreed) {
            links.snapshot(_ -> {
                clockAgreed = agreed;
                toAll(LayerDown.newBuilder().setClockAgreed(agreed).build());
            });
        }
    }

    /** Tells the layers, and those that attach later, whether the node is near its monthly traffic limit. */
    public void saveTraffic(boolean saving, Links links) {
        links.snapshot(_ -> {
            savingTraffic = saving;
            toAll(LayerDown.newBuilder().setSavingTraffic(saving).build());
        });
    }

    /** Tells the layers, and those that attach later, whom the operator has banned. */
    public void banned(Set<NodeId> nodes, Links links) {
        LayerDown all = LayerDown.newBuilder()
                .setBans(BannedNodes.newBuilder()
                        .addAllNodeIds(nodes.stream().map(LinkViews::bytes).toList()))
                .build();
        links.snapshot(_ -> {
            bans = all;
            toAll(all);
        });
    }

    /** Tells every layer how its links do. */
    public void quality(Links links) {
        for (Link link : links.all()) {
            LayerDown quality =
                    LayerDown.newBuilder().setQuality(LinkViews.quality(link)).build();
            attached.values().forEach(attachment -> attachment.offer(quality));
        }
    }

    private void offer(Layer layer, LayerDown message) {
        LayerSubscription<LayerDown> attachment = attached.get(layer);
        if (attachment == null) {
            refusals.accept("layer-absent");
        } else if (!attachment.offer(message)) {
            refusals.accept("layer-queue-full");
        }
    }

    private void toAll(LayerDown message) {
        attached.values().forEach(attachment -> attachment.must(message));
    }

    private static LayerDown up(Link link) {
        return LayerDown.newBuilder().setLinkUp(LinkViews.up(link)).build();
    }
}
