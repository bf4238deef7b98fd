package org.nonos.mesh.routing.service;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.gateway.GatewayAttachment;
import org.nonos.mesh.kit.gateway.GatewayListener;
import org.nonos.mesh.kit.gateway.RemoteSigner;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.TrustClient;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.kit.loop.AgeingCore;
import org.nonos.mesh.kit.loop.CoreLoop;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.RecordChange;
import org.nonos.mesh.local.gateway.IdentityResponse;
import org.nonos.mesh.local.gateway.LinkQuality;
import org.nonos.mesh.local.gateway.LinkUp;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.trust.TrustScore;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.HopRenewal;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.FromAfar;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.LentCircuit;
import org.nonos.mesh.routing.LentSet;
import org.nonos.mesh.routing.RoutingCore;
import org.nonos.mesh.routing.RoutingEffect;
import org.nonos.mesh.routing.RoutingFacts;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.routing.RoutingView;
import org.nonos.mesh.routing.path.FareOffer;
import org.nonos.mesh.routing.topology.ZoneNode;

/**
 * Runs the routing core. It begins once the gateway has said who this node is; until then calls are answered as with
 * the gateway away.
 */
final class RoutingRuntime implements GatewayListener, AutoCloseable {

    /** Beyond the time in which the core answers a request for circuits, one way or the other. */
    private static final long OWN_WAIT_MILLIS = 1_000;

    private static final long DESCRIBE_WAIT_MILLIS = 3_000;

    private static final long TICK_MILLIS = 250;

    private final RoutingProperties properties;
    private final MeshProperties mesh;
    private final Store store;
    private final LocalChannels channels;
    private final GossipClient gossip;
    private final TrustClient trust;
    private final RemoteSigner signer;
    private final RoutingMetrics metrics;
    private final LongSupplier clock;
    private final Findings findings = new Findings();
    private final StorerWatchers storers = new StorerWatchers();
    private final GatewayAttachment gateway;
    private final PlaneClient line;
    private final OnionKeyService key;
    private final List<Watch<?>> watches;
    private volatile @Nullable LayerLoop<RoutingInput, RoutingEffect> loop;

    RoutingRuntime(
            RoutingProperties properties,
            MeshProperties mesh,
            Store store,
            LocalChannels channels,
            RemoteSigner signer,
            RoutingMetrics metrics,
            LongSupplier clock) {
        this.properties = properties;
        this.mesh = mesh;
        this.store = store;
        this.channels = channels;
        this.gossip = new GossipClient(channels);
        this.trust = new TrustClient(channels);
        this.signer = signer;
        this.metrics = metrics;
        this.clock = clock;
        this.gateway = new GatewayAttachment(Layer.ROUTING, channels, this);
        this.line = new PlaneClient(channels, this::fromGateway, clock);
        this.key = new OnionKeyService(signer, channels, clock, this::give);
        this.watches = List.of(
                records(),
                ownRecord(),
                scores(),
                trust.privateScores(score -> give(new RoutingInput.TallyChanged(score))),
                gossiped());
        RoutingFindings.update(findings, RoutingFacts.NONE);
    }

    GatewayAttachment gateway() {
        return gateway;
    }

    StorerWatchers storers() {
        return storers;
    }

    Findings findings() {
        return findings;
    }

    RoutingFacts facts() {
        return metrics.facts();
    }

    CompletableFuture<Decoded<LentCircuit>> acquire(NodeId destination, Set<NodeId> avoid, Caller caller) {
        return lend(caller, ask -> new RoutingInput.Acquire(ask, destination, avoid));
    }

    CompletableFuture<Decoded<LentSet>> acquireSet(
            List<NodeId> destinations,
            int legs,
            Set<NodeId> avoid,
            FareOrder fare,
            CircuitPurpose purpose,
            String hostedService,
            TransferLeg place,
            Secrecy secrecy,
            Optional<Ask<Decoded<LentCircuit>>> early,
            Caller caller) {
        return lend(
                caller,
                ask -> new RoutingInput.AcquireSet(
                        ask, destinations, legs, avoid, fare, purpose, hostedService, early, place, secrecy));
    }

    /** What comes for a caller that has gone is not delivered, and so free again. */
    private <A> CompletableFuture<Decoded<A>> lend(Caller caller, Function<Ask<Decoded<A>>, RoutingInput> question) {
        return ask(
                ask -> {
                    Ask<Decoded<A>> whileThere = answer -> !caller.isGone() && ask.answer(answer);
                    caller.onGone(() -> give(new RoutingInput.AcquireCancelled(whileThere)));
                    return question.apply(whileThere);
                },
                properties.limits().toLimits().longestAcquireMillis() + OWN_WAIT_MILLIS);
    }

    void release(RoutingInput.Release release) {
        LayerLoop<RoutingInput, RoutingEffect> running = loop;
        if (running != null && !running.tell(release)) {
            running.tellSurely(release);
        }
    }

    CompletableFuture<Decoded<Map<NodeId, Double>>> slowRelays() {
        return ask(ask -> new RoutingInput.AskSlowRelays(slow -> ask.answer(Decoded.ok(slow))), DESCRIBE_WAIT_MILLIS);
    }

    CompletableFuture<Decoded<Boolean>> unpin(NodeId node) {
        return ask(ask -> new RoutingInput.Unpin(was -> ask.answer(Decoded.ok(was)), node), DESCRIBE_WAIT_MILLIS);
    }

    CompletableFuture<Decoded<RoutingView>> describe() {
        return ask(ask -> new RoutingInput.Describe(view -> ask.answer(Decoded.ok(view))), DESCRIBE_WAIT_MILLIS);
    }

    CompletableFuture<Decoded<List<ZoneNode>>> zoneNodes() {
        return ask(ask -> new RoutingInput.AskZoneNodes(nodes -> ask.answer(Decoded.ok(nodes))), DESCRIBE_WAIT_MILLIS);
    }

    CompletableFuture<Decoded<List<FareOffer>>> market() {
        return ask(ask -> new RoutingInput.AskMarket(offers -> ask.answer(Decoded.ok(offers))), DESCRIBE_WAIT_MILLIS);
    }

    private <A> CompletableFuture<Decoded<A>> ask(
            Function<Ask<Decoded<A>>, RoutingInput> question, long patienceMillis) {
        LayerLoop<RoutingInput, RoutingEffect> running = loop;
        return running == null
                ? CompletableFuture.completedFuture(
                        Decoded.refused("gateway-away", "the gateway is unavailable, and routing is waiting for it"))
                : running.ask(question, patienceMillis)
                        .exceptionally(failure -> Decoded.refused("busy", "routing is overloaded; try again"));
    }

    // From the gateway

    @Override
    public void onAttached(IdentityResponse identity) {
        if (loop == null) {
            begin(NodeId.of(identity.getNodeId().toByteArray()));
        }
        give(new RoutingInput.LinksUnknown());
        give(new RoutingInput.Hidden(identity.getHidden()));
        give(new RoutingInput.MeshClosed(identity.getClosed()));
    }

    private void begin(NodeId self) {
        SecureRandom random = new SecureRandom();
        RoutingCore core = new RoutingCore(
                self,
                mesh.meshRealm(),
                mesh.cycles(),
                properties.limits().toLimits(),
                properties.path().toPolicy(),
                properties.guards().toPolicy(),
                RadiusRule.ALWAYS_ZERO,
                stored(),
                store,
                new CircuitHandshake(random::nextBytes),
                RelayCryptography.production().seedBytes() + HopRenewal.SECRET_BYTES,
                random);
        RoutingEffects effects = new RoutingEffects(
                gossip, trust, gateway, line, storers, metrics, findings, clock, () -> Objects.requireNonNull(loop));
        LayerCore<RoutingInput, RoutingEffect> ageing =
                new AgeingCore<>(store, channels.clock().check(), _ -> core, RoutingEffect.Persist::new);
        LayerLoop<RoutingInput, RoutingEffect> fresh = new LayerLoop<>(
                Layer.ROUTING.id(),
                new CoreLoop<>(Layer.ROUTING.id(), ageing, clock, effects, store, findings, properties.inputQueue()),
                metrics.refusals(),
                findings,
                RoutingFindings.OVERLOADED,
                signer,
                RoutingFindings.UNSIGNED);
        loop = fresh;
        fresh.start().repeat(new RoutingInput.Tick(), TICK_MILLIS);
        line.open();
        key.start();
        watches.forEach(Watch::start);
    }

    private List<Write> stored() {
        List<Write> rows = new ArrayList<>();
        for (String table : RoutingCore.TABLES) {
            store.scan(table, (key, value) -> rows.add(Write.put(table, key, value)));
        }
        return rows;
    }

    @Override
    public void onDetached() {
        give(new RoutingInput.LinksUnknown());
    }

    @Override
    public void onLinkUp(NodeId peer, LinkUp link) {
        give(new RoutingInput.LinkUp(peer, link.getRemoteAddress()));
        if (link.getRttMicros() != 0) {
            give(new RoutingInput.LinkQuality(peer, Integer.toUnsignedLong(link.getRttMicros()), 0));
        }
    }

    @Override
    public void onLinkDown(NodeId peer, LinkEnd reason) {
        give(new RoutingInput.LinkDown(peer));
    }

    @Override
    public void onDialFailed(NodeId peer, LinkEnd reason) {
        give(new RoutingInput.DialFailed(peer));
    }

    @Override
    public void onFrame(NodeId peer, int message, byte[] payload) {
        give(new RoutingInput.FrameIn(peer, message, payload));
    }

    @Override
    public void onStance(FeeStance stance) {
        give(new RoutingInput.Stance(stance));
    }

    @Override
    public void onBans(Set<NodeId> banned) {
        give(new RoutingInput.BansChanged(banned));
    }

    @Override
    public void onQuality(NodeId peer, LinkQuality quality) {
        give(new RoutingInput.LinkQuality(
                peer,
                Integer.toUnsignedLong(quality.getRttMicros()),
                Math.max(0, quality.getDeliveredBytesPerSecond())));
        if (quality.getPeerProbedBytesPerSecond() > 0 || quality.getOwnProbedBytesPerSecond() > 0) {
            give(new RoutingInput.LinkProbed(
                    peer, quality.getPeerProbedBytesPerSecond(), quality.getOwnProbedBytesPerSecond()));
        }
    }

    /** On the plane's thread, which must not wait: a CREATE that finds no room is dropped, its origin tries elsewhere. */
    private void fromGateway(RoutingInput input) {
        LayerLoop<RoutingInput, RoutingEffect> running = loop;
        if (running == null) {
            return;
        }
        if (input instanceof FromAfar) {
            running.tell(input);
        } else {
            running.tellSurely(input);
        }
    }

    // From the other layers

    private Watch<RecordChange> records() {
        return new Watch<>(
                observer -> DiscoveryGrpc.newStub(channels.to(Layer.DISCOVERY))
                        .watchRecords(Empty.getDefaultInstance(), observer),
                change -> RecordReading.ofOther(change).forEach(this::give));
    }

    /** The anchors that origins know this node by, and where peers have dialled it. */
    private Watch<RecordChange> ownRecord() {
        return new Watch<>(
                observer -> DiscoveryGrpc.newStub(channels.to(Layer.DISCOVERY))
                        .watchSelf(Empty.getDefaultInstance(), observer),
                change -> RecordReading.ofOwn(change).forEach(this::give));
    }

    /** While trust is away, what it said last counts. */
    private Watch<TrustScore> scores() {
        return trust.scores(
                score -> give(new RoutingInput.TrustChanged(
                        NodeId.of(score.getNodeId().toByteArray()), verdict(score), score.getScore())),
                () -> {});
    }

    private static TrustLevel verdict(TrustScore score) {
        return switch (score.getVerdict()) {
            case TRUSTED -> TrustLevel.TRUSTED;
            case DISTRUSTED -> TrustLevel.DISTRUSTED;
            case UNSCORED, UNRECOGNIZED -> TrustLevel.UNSCORED;
        };
    }

    private Watch<GossipItem> gossiped() {
        return gossip.subscribe(
                GossipKind.deliveredTo(Layer.ROUTING),
                (kind, item) -> give(
                        kind == GossipKind.ROLL_LINE
                                ? new RoutingInput.RollLineIn(item.getPayload().toByteArray())
                                : new RoutingInput.LinkStateIn(item.getPayload().toByteArray())));
    }

    void give(RoutingInput input) {
        LayerLoop<RoutingInput, RoutingEffect> running = loop;
        if (running != null) {
            running.tell(input);
        }
    }

    @Override
    public void close() {
        watches.forEach(Watch::stop);
        storers.close();
        key.close();
        line.close();
        LayerLoop<RoutingInput, RoutingEffect> running = loop;
        if (running != null) {
            running.close();
        }
        store.close();
    }
}
