package org.nonos.mesh.tests.acceptance;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneConnection;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.gateway.event.EventBatch;
import org.nonos.mesh.gateway.event.EventMessage;
import org.nonos.mesh.gateway.event.FeedId;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.PinTable;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.LinkFanout;
import org.nonos.mesh.gateway.service.link.LinkListener;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.gateway.GatewayAttachment;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkMessage;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;

/** Uses a node's links and circuits to send valid records of ever new keys, until it is closed. */
final class Flooder implements AutoCloseable {

    private static final int EVENTS_PER_ROUND = 8;
    private static final int HEADS_PER_ROUND = 32;
    private static final long ROUND_MILLIS = 200;

    private final SecureRandom random = new SecureRandom();
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
    private final Set<ZoneReply> refusals = ConcurrentHashMap.newKeySet();
    private final InProcessNode node;

    Flooder(TestNode node) {
        this.node = (InProcessNode) node;
    }

    /** Offers the events of ever new keys to all peers, and has gossip vouch for those keys. */
    Future<?> sendEvents() {
        GatewayAttachment gossip = node.bean("gossipGatewayAttachment", GatewayAttachment.class);
        Links links = node.bean("gatewayLinks", Links.class);
        Map<FeedId, byte[]> batches = new ConcurrentHashMap<>();
        node.bean("gatewayLinkFanout", LinkFanout.class).add(new LinkListener() {
            @Override
            public void events(Link link, byte[] payload) {
                if (EventMessage.decode(payload).asOptional().orElse(null)
                                instanceof EventMessage.Want(EventMessage.Span span)
                        && batches.containsKey(span.feed())) {
                    send(
                            link,
                            new EventMessage.Batches(
                                    span, List.of(new EventMessage.Aged(0, batches.get(span.feed())))));
                }
            }
        });
        return repeat(() -> {
            EventBatch.Verified signed = batchOfNewKey();
            batches.put(signed.batch().feed(), signed.encoded());
            List<GossipItem> items = signed.batch().events().stream()
                    .map(event -> new GossipItem(GossipKind.OPERATOR_EVENT, event.encode()))
                    .toList();
            gossip.broadcast(GossipFrame.Push.MESSAGE, GossipFrameCodec.encode(new GossipFrame.Push(items, 0)));
            links.all()
                    .forEach(link -> send(
                            link,
                            new EventMessage.Have(
                                    List.of(new EventMessage.Span(signed.batch().feed(), 1, 1)))));
        });
    }

    private static void send(Link link, EventMessage message) {
        link.send(new Frame(Layer.GATEWAY, LinkMessage.EVENTS.wireNumber(), message.encode()));
    }

    private EventBatch.Verified batchOfNewKey() {
        byte[] seed = new byte[IdentityKey.SEED_BYTES];
        random.nextBytes(seed);
        IdentityKey key = new IdentityKey(seed);
        TreeMap<String, String> filling = new TreeMap<>();
        IntStream.range(0, 15).forEach(i -> filling.put("filling" + i, "x".repeat(OperatorEvent.MAX_VALUE_BYTES)));
        List<OperatorEvent> events = IntStream.range(0, EVENTS_PER_ROUND)
                .mapToObj(i -> OperatorEvent.sign(key, System.currentTimeMillis() - i, "flood", filling))
                .toList();
        return new EventBatch(new FeedId(new FeedId.Topic(key.nodeId(), "flood"), 1), 1, events)
                .sign(new HybridIdentity(
                        key, new PostQuantumSigner(key, random), new PinTable(List.of(), () -> {}), true));
    }

    /** Asks the victim to mirror each new zone, and to list it. The repetitions use up its rate of verifications. */
    Future<?> sendHeads(TestNode victim) {
        ZoneNetwork network = node.bean("gatewayZoneNetwork", ZoneNetwork.class);
        ZoneContext target = ((InProcessNode) victim).bean("gatewayZoneContext", ZoneContext.class);
        return repeat(() -> {
            ZoneHead head = newHead(target);
            List<ZoneRequest> requests =
                    new ArrayList<>(Collections.nCopies(HEADS_PER_ROUND, new ZoneRequest.PutHead(head, List.of())));
            requests.addFirst(new ZoneRequest.Keep(head, ZoneRequest.Mode.UPLOAD, new byte[0], List.of()));
            try (ZoneConnection connection = network.open(
                    new Destination.Mirror(target.self()), Isolation.PUBLIC.directTo(Set.of(target.self())))) {
                connection.send(requests);
                for (int i = 0; i < requests.size(); i++) {
                    if (connection.receive() instanceof ZoneReply.Refusal refusal) {
                        refusals.add(refusal);
                    }
                }
            } catch (IOException e) {
                // The next round opens another stream.
            }
        });
    }

    private ZoneHead newHead(ZoneContext context) {
        return RootKey.generate(random)
                .newWorkingKey(1, random)
                .publish(
                        Optional.empty(),
                        new ZoneContent(Optional.empty(), Optional.empty(), Map.of()),
                        new HeadSettings(context.realm(), Intervals.DAY, 1, List.of()),
                        context.nowMillis(),
                        random)
                .asOptional()
                .orElseThrow();
    }

    Set<ZoneReply> refusals() {
        return refusals;
    }

    private Future<?> repeat(Runnable round) {
        return timer.scheduleAtFixedRate(round, 0, ROUND_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        timer.close();
    }
}
