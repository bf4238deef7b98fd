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
import org.nonos.mesh.kit.gateway.GatewayAttachment;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.GossipKind;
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

    /** To all peers. */
    Future<?> sendEvents() {
        GatewayAttachment gossip = node.bean("gossipGatewayAttachment", GatewayAttachment.class);
        return repeat(() -> gossip.broadcast(
                GossipFrame.Push.MESSAGE, GossipFrameCodec.encode(new GossipFrame.Push(eventsOfNewKey(), 0))));
    }

    private List<GossipItem> eventsOfNewKey() {
        byte[] seed = new byte[IdentityKey.SEED_BYTES];
        random.nextBytes(seed);
        IdentityKey key = new IdentityKey(seed);
        return IntStream.range(0, EVENTS_PER_ROUND)
                .mapToObj(i -> OperatorEvent.sign(key, System.currentTimeMillis() - i, "flood", new TreeMap<>()))
                .map(event -> new GossipItem(GossipKind.OPERATOR_EVENT, event.encode()))
                .toList();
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
