package org.nonos.mesh.kit.gateway;

import com.google.protobuf.ByteString;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.nonos.mesh.local.gateway.AttachHello;
import org.nonos.mesh.local.gateway.CircuitFrame;
import org.nonos.mesh.local.gateway.CloseLink;
import org.nonos.mesh.local.gateway.DialPeer;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.local.gateway.LayerDown;
import org.nonos.mesh.local.gateway.LayerUp;
import org.nonos.mesh.local.gateway.OperatorEvent;
import org.nonos.mesh.local.gateway.PenalisePeer;
import org.nonos.mesh.local.gateway.PunchPeer;
import org.nonos.mesh.local.gateway.SendDatagram;
import org.nonos.mesh.local.gateway.SendFrame;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.retry.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * A layer's line to the gateway. It attaches when the process starts and again after every break. What is sent while
 * detached is dropped, as frames on a broken link are; when the gateway reads too slowly, the oldest of
 * {@value #QUEUE_LIMIT} waiting messages goes.
 */
public final class GatewayAttachment implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayAttachment.class);
    private static final int QUEUE_LIMIT = 4_096;
    private static final Backoff RETRIES = new Backoff(100, 2_000);

    /** Other nodes wait for answers of these layers, so the gateway must notice soon if their processes freeze. */
    private static final Set<Layer> AWAITED_BY_PEERS = Set.of(Layer.ROUTING, Layer.STATE);

    private final Layer layer;
    private final LocalChannels channels;
    private final GatewayListener listener;
    private final ScheduledExecutorService timer;
    private final ArrayDeque<LayerUp> waiting = new ArrayDeque<>();
    private @Nullable ClientCallStreamObserver<LayerUp> upstream;
    private boolean attached;
    private boolean eventsDropped;
    private volatile boolean running;
    private volatile long retryMillis = RETRIES.firstMillis();

    public GatewayAttachment(Layer layer, LocalChannels channels, GatewayListener listener) {
        this.layer = layer;
        this.channels = channels;
        this.listener = listener;
        this.timer = Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform()
                .name("mesh-" + layer.id() + "-attach")
                .daemon(true)
                .factory());
    }

    /** One frame of this layer to each peer; peers without a link are passed over. */
    public void send(Collection<NodeId> peers, int message, byte[] payload) {
        SendFrame.Builder frame = SendFrame.newBuilder().setMessage(message).setPayload(ByteString.copyFrom(payload));
        peers.forEach(peer -> frame.addPeers(ByteString.copyFrom(peer.toArray())));
        if (!peers.isEmpty()) {
            enqueue(LayerUp.newBuilder().setSend(frame).build());
        }
    }

    /** One frame of this layer to every linked peer. */
    public void broadcast(int message, byte[] payload) {
        enqueue(LayerUp.newBuilder()
                .setSend(SendFrame.newBuilder().setMessage(message).setPayload(ByteString.copyFrom(payload)))
                .build());
    }

    /** Discovery only: "multicast", or "host:port". */
    public void datagram(String target, byte[] payload) {
        enqueue(LayerUp.newBuilder()
                .setDatagram(SendDatagram.newBuilder().setTarget(target).setPayload(ByteString.copyFrom(payload)))
                .build());
    }

    public void dial(NodeId peer, Collection<String> endpoints) {
        dial(peer, endpoints, List.of());
    }

    /** @param named those of the endpoints whose host names the operator gave, and that may be looked up */
    public void dial(NodeId peer, Collection<String> endpoints, Collection<String> named) {
        enqueue(LayerUp.newBuilder()
                .setDial(DialPeer.newBuilder()
                        .setNodeId(ByteString.copyFrom(peer.toArray()))
                        .addAllEndpoints(endpoints)
                        .addAllNamed(named))
                .build());
    }

    /** Dials a peer that dials this node at the same moment, again and again while it is refused; from the listening port. */
    public void punch(NodeId peer, String endpoint, int waitMillis, int retryMillis) {
        punch(peer, endpoint, ByteString.EMPTY, waitMillis, retryMillis);
    }

    /** The same from the port of the link with {@code seenBy}, for a peer that was told where that node sees this one. */
    public void punch(NodeId peer, String endpoint, NodeId seenBy, int waitMillis, int retryMillis) {
        punch(peer, endpoint, ByteString.copyFrom(seenBy.toArray()), waitMillis, retryMillis);
    }

    private void punch(NodeId peer, String endpoint, ByteString seenBy, int waitMillis, int retryMillis) {
        enqueue(LayerUp.newBuilder()
                .setPunch(PunchPeer.newBuilder()
                        .setNodeId(ByteString.copyFrom(peer.toArray()))
                        .setEndpoint(endpoint)
                        .setSeenBy(seenBy)
                        .setWaitMillis(waitMillis)
                        .setRetryMillis(retryMillis))
                .build());
    }

    /** Discovery only. A destination begins a conversation over a circuit; a frame that cannot be delivered is dropped. */
    public void converse(long conversation, Optional<NodeId> destination, int message, byte[] payload) {
        CircuitFrame.Builder frame = CircuitFrame.newBuilder()
                .setConversation(conversation)
                .setMessage(message)
                .setPayload(ByteString.copyFrom(payload));
        destination.ifPresent(node -> frame.setDestination(ByteString.copyFrom(node.toArray())));
        enqueue(LayerUp.newBuilder().setCircuitFrame(frame).build());
    }

    public void closeLink(NodeId peer, LinkEnd reason) {
        enqueue(LayerUp.newBuilder()
                .setClose(CloseLink.newBuilder()
                        .setNodeId(ByteString.copyFrom(peer.toArray()))
                        .setReason(reason.code()))
                .build());
    }

    public void penalise(NodeId peer, String reason, int weight) {
        enqueue(LayerUp.newBuilder()
                .setPenalise(PenalisePeer.newBuilder()
                        .setNodeId(ByteString.copyFrom(peer.toArray()))
                        .setReason(reason)
                        .setWeight(weight))
                .build());
    }

    /** Trust only: for the forwarding plane, and for the other layers. */
    public void stance(FeeStance stance) {
        enqueue(LayerUp.newBuilder().setStance(FeeViews.view(stance)).build());
    }

    /** Trust only: for the forwarding plane. */
    public void credit(CreditLimit limit) {
        enqueue(LayerUp.newBuilder().setCredit(FeeViews.view(limit)).build());
    }

    /** Reports an event to the gateway's journal. Its attributes must hold no secrets. */
    public void event(String type, Map<String, String> attributes, long atMillis) {
        enqueue(LayerUp.newBuilder()
                .setEvent(OperatorEvent.newBuilder()
                        .setType(type)
                        .putAllAttributes(attributes)
                        .setAtMillis(atMillis))
                .build());
    }

    @Override
    public void start() {
        running = true;
        attach();
        if (AWAITED_BY_PEERS.contains(layer) && channels.isRemote(Layer.GATEWAY)) {
            LayerUp pulse =
                    LayerUp.newBuilder().setPulse(Empty.getDefaultInstance()).build();
            timer.scheduleWithFixedDelay(new PeriodicTask(() -> enqueue(pulse)), 1, 1, TimeUnit.SECONDS);
        }
    }

    private void attach() {
        GatewayGrpc.newStub(channels.to(Layer.GATEWAY)).attach(new ClientResponseObserver<LayerUp, LayerDown>() {
            @Override
            public void beforeStart(ClientCallStreamObserver<LayerUp> stream) {
                opened(stream);
            }

            @Override
            public void onNext(LayerDown message) {
                received(message);
            }

            @Override
            public void onError(Throwable error) {
                broken();
            }

            @Override
            public void onCompleted() {
                broken();
            }
        });
    }

    private synchronized void opened(ClientCallStreamObserver<LayerUp> stream) {
        upstream = stream;
        waiting.clear();
        waiting.add(LayerUp.newBuilder()
                .setHello(AttachHello.newBuilder().setLayer(layer.id()))
                .build());
        stream.setOnReadyHandler(this::drain);
    }

    private void received(LayerDown message) {
        try {
            deliver(message);
        } catch (RuntimeException e) {
            LOG.error("{}: {} from the gateway could not be handled", layer.id(), message.getMessageCase(), e);
        }
    }

    private void deliver(LayerDown message) {
        switch (message.getMessageCase()) {
            case WELCOME -> {
                synchronized (this) {
                    attached = true;
                }
                retryMillis = RETRIES.firstMillis();
                channels.clock().correctBy(message.getWelcome().getClockOffsetMillis());
                channels.clock().toldAgreed(message.getWelcome().getClockAgreed());
                listener.onSavingTraffic(message.getWelcome().getSavingTraffic());
                listener.onAttached(message.getWelcome().getIdentity());
            }
            case LINK_UP -> listener.onLinkUp(node(message.getLinkUp().getNodeId()), message.getLinkUp());
            case LINK_DOWN ->
                listener.onLinkDown(
                        node(message.getLinkDown().getNodeId()),
                        LinkEnd.ofCode(message.getLinkDown().getReason()));
            case FRAME ->
                listener.onFrame(
                        node(message.getFrame().getNodeId()),
                        message.getFrame().getMessage(),
                        message.getFrame().getPayload().toByteArray());
            case DATAGRAM ->
                listener.onDatagram(
                        message.getDatagram().getSource(),
                        message.getDatagram().getPayload().toByteArray());
            case QUALITY -> listener.onQuality(node(message.getQuality().getNodeId()), message.getQuality());
            case DIAL_FAILED ->
                listener.onDialFailed(
                        node(message.getDialFailed().getNodeId()),
                        LinkEnd.ofCode(message.getDialFailed().getReason()));
            case CIRCUIT_FRAME -> listener.onCircuitFrame(message.getCircuitFrame());
            case STANCE -> listener.onStance(FeeViews.stance(message.getStance()));
            case BANS ->
                listener.onBans(message.getBans().getNodeIdsList().stream()
                        .map(GatewayAttachment::node)
                        .collect(Collectors.toUnmodifiableSet()));
            case FAILED_LAYERS ->
                listener.onFailedLayers(Arrays.stream(Layer.values())
                        .filter(it -> message.getFailedLayers().getLayersList().contains(it.id()))
                        .collect(Collectors.toUnmodifiableSet()));
            case RETIRED ->
                listener.onRetired(message.getRetired().getNodeIdsList().stream()
                        .map(GatewayAttachment::node)
                        .collect(Collectors.toUnmodifiableSet()));
            case SAVING_TRAFFIC -> listener.onSavingTraffic(message.getSavingTraffic());
            case FARES -> listener.onFares(FeeViews.count(message.getFares()));
            case MOVED -> listener.onMoved(message.getMoved());
            case CLOCK_OFFSET_MILLIS -> channels.clock().correctBy(message.getClockOffsetMillis());
            case CLOCK_AGREED -> channels.clock().toldAgreed(message.getClockAgreed());
            case MESSAGE_NOT_SET -> LOG.debug("{}: empty message from the gateway", layer.id());
        }
    }

    private static NodeId node(ByteString bytes) {
        return NodeId.of(bytes.toByteArray());
    }

    private void broken() {
        boolean wasAttached;
        synchronized (this) {
            wasAttached = attached;
            attached = false;
            upstream = null;
            waiting.clear();
        }
        if (wasAttached) {
            listener.onDetached();
        }
        if (running) {
            timer.schedule(this::attach, retryMillis, TimeUnit.MILLISECONDS);
            retryMillis = RETRIES.after(retryMillis);
        }
    }

    private synchronized void enqueue(LayerUp message) {
        if (upstream == null) {
            eventsDropped |= message.hasEvent();
            return;
        }
        if (waiting.size() >= QUEUE_LIMIT) {
            eventsDropped |= waiting.remove().hasEvent();
        }
        waiting.add(message);
        drain();
    }

    private synchronized void drain() {
        ClientCallStreamObserver<LayerUp> stream = upstream;
        while (stream != null && stream.isReady() && !waiting.isEmpty()) {
            LayerUp next = waiting.remove();
            boolean tellOfDrops = eventsDropped;
            eventsDropped = false;
            stream.onNext(tellOfDrops ? next.toBuilder().setEventsDropped(true).build() : next);
        }
    }

    public synchronized boolean isAttached() {
        return attached;
    }

    @Override
    public void stop() {
        running = false;
        timer.shutdownNow();
        synchronized (this) {
            if (upstream != null) {
                upstream.cancel("layer stops", null);
                upstream = null;
            }
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
