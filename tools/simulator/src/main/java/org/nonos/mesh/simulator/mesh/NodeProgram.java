package org.nonos.mesh.simulator.mesh;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.discovery.BeaconTiming;
import org.nonos.mesh.discovery.DiscoveryCore;
import org.nonos.mesh.discovery.DiscoveryEffect;
import org.nonos.mesh.discovery.DiscoveryInput;
import org.nonos.mesh.discovery.DiscoveryMemory;
import org.nonos.mesh.discovery.DiscoverySettings;
import org.nonos.mesh.discovery.NodeView;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.forwarding.ForwardingCore;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.gossip.GossipCore;
import org.nonos.mesh.gossip.GossipEffect;
import org.nonos.mesh.gossip.GossipInput;
import org.nonos.mesh.gossip.GossipLimits;
import org.nonos.mesh.gossip.ItemVerifiers;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.HopRenewal;
import org.nonos.mesh.onion.handshake.OnionKeyCertificate;
import org.nonos.mesh.onion.handshake.OnionKeyPeriod;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Signing;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.CycleAnchor;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.PrivateScore;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rendezvous.ServiceRequest;
import org.nonos.mesh.routing.RoutingCore;
import org.nonos.mesh.routing.RoutingEffect;
import org.nonos.mesh.routing.RoutingFacts;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.routing.RoutingLimits;
import org.nonos.mesh.routing.path.GuardPolicy;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.SimulatedProcess;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.trust.Observation;
import org.nonos.mesh.trust.TrustEffect;
import org.nonos.mesh.trust.TrustInput;
import org.nonos.mesh.trust.TrustLayer;
import org.nonos.mesh.trust.TrustLayerEffect;
import org.nonos.mesh.trust.TrustLayerInput;
import org.nonos.mesh.trust.TrustLimits;
import org.nonos.mesh.trust.TrustScore;
import org.nonos.mesh.trust.TrustSettings;
import org.nonos.mesh.trust.fee.FeeInput;
import org.nonos.mesh.trust.ring.KeyCheck;
import org.nonos.mesh.trust.ring.RingSettings;
import org.nonos.mesh.zone.ZoneLink;

/**
 * One run of a node's program: the six layers' cores, wired as their shells wire them. It is long because it is the
 * switchboard: each effect of a layer is an input of another.
 */
final class NodeProgram {

    /** The default of {@code mesh.discovery.target-links}. */
    private static final int TARGET_LINKS = 8;

    /** Trust's message with rings that a peer lacks. */
    private static final int RING_RECORDS = 5;

    /** How often the gateway asks discovery for all records. */
    private static final long REACHABLE_MICROS = 3_000_000;
    /** How often routing looks whether a new period of onion keys has begun. */
    private static final long ONION_KEY_MICROS = 30_000_000;

    private final SimulatedNode node;
    private final MeshSettings settings;
    private final SimulatedProcess process;
    private final Prover prover;
    private final ItemVerifiers verifiers;
    private final SimulatedPlane plane;
    private final SimulatedLoop<DiscoveryInput, DiscoveryEffect> discovery;
    private final SimulatedLoop<TrustLayerInput, TrustLayerEffect> trust;
    private final SimulatedLoop<RoutingInput, RoutingEffect> routing;
    private final SimulatedLoop<GossipInput, GossipEffect> gossip;
    private final StateSide state;
    private final ServiceCircuits circuits;
    private final ServedStreamLimits servedStreams;
    private final Map<NodeId, TrustScore> scores = new HashMap<>();

    private final Set<NodeId> reachable = new LinkedHashSet<>();
    private @Nullable ServiceSide services;
    private @Nullable ZoneSide zones;
    private final Set<NodeId> records = new HashSet<>();
    private final Map<Long, Long> begunMillis = new BoundedMap<>(RoutingLimits.DEFAULT.maxCircuits());
    private RoutingFacts routingFacts = RoutingFacts.NONE;
    private List<NodeId> toldReachable = List.of();
    private Storers storers = Storers.NONE;
    private long onionKeyPeriod = -1;

    NodeProgram(SimulatedNode node, MeshSettings settings, SimulatedProcess process) {
        this.node = node;
        this.settings = settings;
        this.process = process;
        this.circuits = new ServiceCircuits(node);
        this.servedStreams = new ServedStreamLimits(node);
        long nowMillis = process.clocks().wallMillis();
        RealmTag realm = RealmTag.of(MeshSettings.REALM);
        this.prover = new Prover(node.key(), realm, node.slots(), node.random(), settings);
        this.verifiers = prover.verifiers(settings.cycles());
        this.discovery = loop(Layer.DISCOVERY, discoveryCore(), this::carryOut);
        this.trust = loop(Layer.TRUST, trustLayer(realm, nowMillis), this::carryOut);
        this.routing = loop(Layer.ROUTING, routingCore(), this::carryOut);
        this.gossip = loop(
                Layer.GOSSIP,
                new GossipCore(
                        GossipLimits.defaults(),
                        ItemVerifiers::costUnits,
                        node.random().nextLong()),
                this::carryOut);
        this.state = new StateSide(node, settings, process, prover, this);
        this.plane = new SimulatedPlane(
                planeCore(),
                process,
                node.links(),
                this::fromPlane,
                count -> fees(new FeeInput.Counted(count)),
                this::serve);
    }

    private void fromPlane(RoutingInput input) {
        if (input instanceof RoutingInput.CircuitClosed closed) {
            circuits.closed(closed.handle());
        }
        if (!(input instanceof RoutingInput.CycleClosed && settings.fault() == PlantedFault.UNTOLD_ANCHOR)) {
            routing.tell(input);
        }
    }

    private SimulatedStream.Listener serve(long stream, String service) {
        if (!node.conduct().servesStreams()) {
            return SimulatedStream.Listener.of(_ -> {});
        }
        return switch (service) {
            case ZoneStream.SERVICE -> zones().accept(stream);
            case Download.SERVICE -> Download.serve(this, stream);
            case ServiceRequest.SERVICE -> services().accept(stream);
            default -> servedStreams.admit(stream, state.serve(stream));
        };
    }

    /** Started when first needed. */
    ServiceSide services() {
        if (services == null) {
            services = new ServiceSide(node, process);
            services.knowVerified(storers.verified());
            services.know(reachable);
            pollReachable();
        }
        return services;
    }

    /** Started when first needed. */
    ZoneSide zones() {
        if (zones == null) {
            zones = new ZoneSide(node, process, settings.cryptography());
        }
        return zones;
    }

    void stopThreads() {
        if (zones != null) {
            zones.kill();
        }
    }

    private void setReachable(NodeId id, boolean hasOnionKey) {
        if (hasOnionKey) {
            reachable.add(id);
        } else {
            reachable.remove(id);
        }
    }

    private void pollReachable() {
        routing.tell(new RoutingInput.AskSlowRelays(factors -> {
            List<NodeId> present = reachable.stream()
                    .filter(id -> factors.getOrDefault(id, 1.0) > 0)
                    .toList();
            if (!present.equals(toldReachable)) {
                toldReachable = present;
                services().know(present);
            }
            return true;
        }));
        process.after(REACHABLE_MICROS, this::pollReachable);
    }

    private <I, E> SimulatedLoop<I, E> loop(Layer layer, LayerCore<I, E> core, Consumer<E> carryOut) {
        return new SimulatedLoop<>(core, node.disk(layer), process, carryOut);
    }

    private DiscoveryCore discoveryCore() {
        DiscoverySettings wanted = new DiscoverySettings(
                MeshSettings.REALM,
                Capability.bits(node.isGuest() ? Set.of(Capability.GOSSIP, Capability.GUEST) : Capability.all()),
                10,
                10,
                List.of(),
                node.router().isPresent(),
                List.of(),
                node.isGuest() ? ZoneLink.MAX_CONTACTS : TARGET_LINKS,
                BeaconTiming.DEFAULTS,
                settings.discoveryLimits());
        DiscoveryMemory memory = DiscoveryMemory.read(
                        node.disk(Layer.DISCOVERY).get(DiscoveryMemory.SELF_TABLE, DiscoveryMemory.sequenceKey()),
                        discoveryValues(DiscoveryMemory.PEERS_TABLE),
                        discoveryValues(DiscoveryMemory.DIALLABLE_TABLE))
                .asOptional()
                .orElseGet(DiscoveryMemory::none);
        return new DiscoveryCore(wanted, node.random(), memory);
    }

    private List<byte[]> discoveryValues(String table) {
        return node.disk(Layer.DISCOVERY).rows(List.of(table)).stream()
                .map(Write::value)
                .toList();
    }

    private TrustLayer trustLayer(RealmTag realm, long nowMillis) {
        TrustSettings defaults = TrustSettings.defaults();
        TrustSettings wanted = new TrustSettings(
                defaults.halfLifeMillis(),
                defaults.uptimeProbeMillis(),
                defaults.lossGraceMillis(),
                defaults.reconcileMillis(),
                defaults.trustedFrom(),
                settings.cycles(),
                settings.fees());
        return new TrustLayer(
                wanted,
                TrustLimits.defaults(),
                new RingSettings(
                        realm.value(),
                        settings.cycles(),
                        50,
                        TrustLimits.defaults().futureCycles(),
                        Math.min(settings.maxRecords(), RingStatement.MAX_MEMBERS)),
                settings.cryptography() == Cryptography.REAL
                        ? KeyCheck.of(realm)
                        : settings.verdicts().of(KeyCheck.of(realm)),
                node.random(),
                node.disk(Layer.TRUST).rows(TrustLayer.TABLES),
                nowMillis);
    }

    private RoutingCore routingCore() {
        return new RoutingCore(
                node.id(),
                MeshSettings.REALM,
                settings.cycles(),
                node.network().tap().routingLimits(),
                settings.paths(),
                GuardPolicy.DEFAULT,
                settings.radiusRule(),
                node.disk(Layer.ROUTING).rows(RoutingCore.TABLES),
                node.disk(Layer.ROUTING),
                new CircuitHandshake(node.random()::nextBytes),
                settings.cryptography().relays().seedBytes() + HopRenewal.SECRET_BYTES,
                node.random());
    }

    private ForwardingCore planeCore() {
        int high = settings.paddingMillis();
        GatewayLimits limits = new GatewayLimits(
                0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, high / 2, high);
        return new ForwardingCore(
                node.id(),
                limits,
                high > 0,
                settings.cryptography().relays(),
                settings.cycles(),
                node.network().cells(),
                node.random());
    }

    void start() {
        discovery.tell(
                new DiscoveryInput.Attached(node.id(), node.acceptsLinks() ? List.of(node.endpoint()) : List.of()));
        trust.tell(new TrustInput.Identified(node.id()));
        plane.tell(new ForwardingInput.RoutingAttached());
        routing.tell(new RoutingInput.MeshClosed(node.network().isClosed()));
        routing.tell(new RoutingInput.CircuitLineUp());
        renewOnionKeys();
        state.start();
        trust.tell(new TrustInput.AskTally(all -> {
            all.forEach(this::tallied);
            return true;
        }));
        discovery.tell(new DiscoveryInput.Advertise(null, null, prover.proofKey(), null, null, null));
        trust.repeat(new TrustInput.Tick(), TrustSettings.TICK_MILLIS);
        routing.repeat(new RoutingInput.Tick(), 250);
        node.exposed().forEach(service -> services().expose(service));
    }

    private void renewOnionKeys() {
        long period =
                OnionKeyPeriod.at(node.id(), process.clocks().wallMillis()).number();
        if (period != onionKeyPeriod) {
            onionKeyPeriod = period;
            tellOnionKeys();
        }
        process.after(ONION_KEY_MICROS, this::renewOnionKeys);
    }

    private void tellOnionKeys() {
        OnionKeys keys = node.onionKeys();
        routing.tell(new RoutingInput.OnionKeysReady(keys));
        byte[] both = keys.publicKey();
        discovery.tell(new DiscoveryInput.Advertise(
                Bytes32.of(Arrays.copyOf(both, OnionKeys.POINT_BYTES)),
                new OnionKemKey(Arrays.copyOfRange(both, OnionKeys.POINT_BYTES, both.length)),
                null,
                null,
                null,
                null));
        if (!node.isGuest() && node.conduct() != Conduct.SYBIL) {
            PostQuantumSigner signer = new PostQuantumSigner(node.key(), new SplittableRandom(onionKeyPeriod));
            routing.tell(new RoutingInput.OwnCertificate(OnionKeyCertificate.issue(node.key(), signer, onionKeyPeriod)
                    .encode()));
        }
    }

    // From the network

    void linkUp(SimulatedNode peer, boolean weOpened, boolean inbound, byte[] secret, long rttMicros) {
        NodeId id = peer.id();
        List<String> endpoints = peer.acceptsLinks() ? List.of(peer.endpoint()) : List.of();
        String address = peer.endpointSeenBy(node);
        plane.tell(new ForwardingInput.LinkUp(id, weOpened, secret));
        discovery.tell(new DiscoveryInput.LinkUp(id, address, inbound, endpoints));
        trust.tell(new TrustInput.LinkUp(id, address));
        routing.tell(new RoutingInput.LinkUp(id, address));
        routing.tell(new RoutingInput.LinkQuality(id, rttMicros, 10_000_000));
        gossip.tell(new GossipInput.LinkUp(id, rttMicros));
        state.tell(new StateInput.LinkUp(id));
    }

    void linkDown(NodeId peer, LinkEnd reason) {
        plane.tell(new ForwardingInput.LinkDown(peer));
        discovery.tell(new DiscoveryInput.LinkDown(peer, reason));
        trust.tell(new TrustInput.LinkDown(peer, reason.isOrderly()));
        routing.tell(new RoutingInput.LinkDown(peer));
        gossip.tell(new GossipInput.LinkDown(peer));
        state.tell(new StateInput.LinkDown(peer));
    }

    void dialFailed(NodeId peer, LinkEnd reason) {
        discovery.tell(new DiscoveryInput.DialFailed(peer, reason));
        routing.tell(new RoutingInput.DialFailed(peer));
    }

    void frameIn(NodeId peer, Layer layer, int message, byte[] payload) {
        switch (layer) {
            case DISCOVERY -> discovery.tell(new DiscoveryInput.FrameIn(peer, message, payload));
            case TRUST -> trust.tell(new TrustInput.FrameIn(peer, message, payload));
            case GOSSIP -> gossip.tell(new GossipInput.FrameIn(peer, message, payload));
            case STATE -> state.tell(new StateInput.FrameIn(peer, message, payload));
            case ROUTING -> routing.tell(new RoutingInput.FrameIn(peer, message, payload));
            case GATEWAY -> throw new IllegalStateException("no frames of " + layer);
        }
    }

    void datagramIn(String source, byte[] datagram) {
        discovery.tell(new DiscoveryInput.Datagram(source, datagram));
    }

    void cellsIn(NodeId peer, byte[][] cells) {
        if (settings.fault() != PlantedFault.DROPPED_CELLS) {
            plane.cells(peer, cells);
        }
    }

    // For the layers

    ServiceCircuits circuits() {
        return circuits;
    }

    SimulatedPlane plane() {
        return plane;
    }

    void routing(RoutingInput input) {
        routing.tell(
                input instanceof RoutingInput.AcquireSet it
                        ? node.network().tap().requested(node, it)
                        : input);
    }

    void fees(FeeInput input) {
        trust.tell(new TrustLayerInput.Fees(input));
    }

    void publish(GossipKind kind, byte[] payload) {
        GossipItem item = new GossipItem(kind, payload);
        node.network().gossip().made(node, item);
        gossip.tell(new GossipInput.Publish(item, itemId -> true));
    }

    void observe(NodeId subject, EvidenceClass evidenceClass, int positive, int negative, String reason) {
        trust.tell(new TrustInput.Observed(
                List.of(new Observation(subject, evidenceClass, positive, negative, reason)), taken -> true));
    }

    void observePrivately(NodeId subject, EvidenceClass evidenceClass, int positive, int negative, String reason) {
        if (settings.fault() == PlantedFault.PUBLIC_TALLY) {
            observe(subject, evidenceClass, positive, negative, reason);
        }
        trust.tell(new TrustInput.ObservedPrivately(
                List.of(new Observation(subject, evidenceClass, positive, negative, reason)), taken -> true));
    }

    private void tallied(PrivateScore score) {
        state.tell(new StateInput.TallyChanged(score));
        routing.tell(new RoutingInput.TallyChanged(score));
    }

    void advertise(long cycle, Bytes32 anchor) {
        plane.tell(new ForwardingInput.CycleClosed(cycle, anchor.toArray()));
        discovery.tell(new DiscoveryInput.Advertise(null, null, null, cycle, anchor, null));
    }

    StateSide state() {
        return state;
    }

    /** The nodes that discovery knows. */
    Set<NodeId> records() {
        return records;
    }

    /** Since its first hop was asked, which for a stem may be minutes before its last. */
    long circuitAgeMillis(long handle) {
        long now = process.clocks().steadyMillis();
        return now - begunMillis.getOrDefault(handle, now);
    }

    RoutingFacts routingFacts() {
        return routingFacts;
    }

    Storers storers() {
        return storers;
    }

    boolean keeps(Bytes32 capsule) {
        return storers.keeps(node.id(), capsule);
    }

    Prover prover() {
        return prover;
    }

    TrustScore scoreOf(NodeId other) {
        return scores.getOrDefault(other, TrustScore.unknown(other));
    }

    /** {@link #scoreOf} moves in steps of 0.01, which is what a link earns in an hour. */
    void askExactScores(Consumer<TrustScore> each) {
        trust.tell(new TrustInput.AskScores(all -> {
            all.forEach(known -> trust.tell(new TrustInput.AskExplanation(known.node(), explanation -> {
                each.accept(explanation.score());
                return true;
            })));
            return true;
        }));
    }

    /** Gossips a named receipt, whether or not there is such a capsule. */
    void attest(Bytes32 capsule) {
        long cycle = settings.cycles().cycleAt(process.clocks().wallMillis());
        publish(
                GossipKind.RECEIPT,
                prover.issue(ReceiptKind.PUBLISHED, capsule, cycle, Bytes32.ZERO)
                        .encoded());
    }

    /** An invitation's text, once it is signed. */
    void invite(Consumer<String> invitation) {
        discovery.tell(new DiscoveryInput.Invite(made -> {
            made.asOptional().ifPresent(invitation);
            return true;
        }));
    }

    void accept(String invitation) {
        discovery.tell(new DiscoveryInput.AcceptInvitation(invitation, host -> true));
    }

    private <I> void sign(Signing<I> wanted, SimulatedLoop<I, ?> layer) {
        process.after(Cryptography.SIGNATURE_MICROS, () -> layer.tell(wanted.signedBy(node.key())));
    }

    private void carryOut(DiscoveryEffect effect) {
        switch (effect) {
            case DiscoveryEffect.SendFrame it ->
                node.send(
                        it.peers(),
                        Layer.DISCOVERY,
                        it.message().number(),
                        it.message().encode());
            case DiscoveryEffect.Penalise it -> node.penalise(it.peer(), it.reason(), it.weight());
            case DiscoveryEffect.Dial it -> {
                node.network().tap().dialled(node, it.peer());
                node.network().dial(node, it.peer(), it.endpoints());
            }
            case DiscoveryEffect.Punch it -> node.network().punch(node, it);
            case DiscoveryEffect.SendDatagram it -> node.network().multicast(node, it.payload());
            case DiscoveryEffect.Changed it -> known(it.view());
            case DiscoveryEffect.OwnRecord it -> {
                CycleAnchor anchor = it.record().facts().anchor();
                if (anchor != null) {
                    routing.tell(new RoutingInput.OwnAnchor(anchor));
                }
                routing.tell(new RoutingInput.OwnRecord(it.record().encode()));
                routing.tell(new RoutingInput.Reached(it.reachedAt(), !node.isGuest()));
                trust.tell(new TrustInput.CapabilitiesTold(
                        node.id(), it.record().facts().capabilities()));
                if (!node.isGuest()) {
                    trust.tell(new TrustInput.KeyTold(node.id(), prover.proofKey()));
                }
            }
            case DiscoveryEffect.Removed(NodeId gone) -> {
                routing.tell(new RoutingInput.RecordGone(gone));
                setReachable(gone, false);
                records.remove(gone);
                trust.tell(new TrustInput.KeyGone(gone));
            }
            case DiscoveryEffect.Wake it ->
                process.after(1_000 * it.delayMillis(), () -> discovery.tell(new DiscoveryInput.Tick(it.wakeId())));
            case DiscoveryEffect.Sign it -> sign(it, discovery);
            case DiscoveryEffect.Answer<?> it -> it.deliver();
            default -> {
                // Counted and shown by a real node; no other layer hears of it.
            }
        }
    }

    private void known(NodeView view) {
        NodeId id = view.nodeId();
        records.add(id);
        Bytes32 onionKey = view.facts().onionKey();
        OnionKemKey kemKey = view.onionKemKey();
        byte[] both = new byte[0];
        if (onionKey != null && kemKey != null) {
            both = Arrays.copyOf(onionKey.toArray(), OnionKeys.PUBLIC_BYTES);
            System.arraycopy(kemKey.bytes(), 0, both, OnionKeys.POINT_BYTES, OnionKeys.KEM_KEY_BYTES);
        }
        routing.tell(new RoutingInput.RecordSeen(
                id, both, view.endpoints(), view.facts().capabilities()));
        routing.tell(new RoutingInput.BandwidthClaimed(id, view.facts().bandwidthClass()));
        setReachable(id, both.length > 0);
        NodeId introducer = view.introducer();
        if (introducer != null) {
            routing.tell(new RoutingInput.Introduced(id, introducer));
        }
        CycleAnchor anchor = view.facts().anchor();
        if (anchor != null) {
            routing.tell(new RoutingInput.AnchorSeen(
                    id, new CycleAnchor(anchor.cycle(), anchor.anchor(), view.previousAnchor())));
        }
        trust.tell(new TrustInput.CapabilitiesTold(id, view.facts().capabilities()));
        trust.tell(new TrustInput.ScoreClaimed(id, view.score()));
        if (view.proofKey() != null) {
            trust.tell(new TrustInput.KeyTold(id, view.proofKey()));
        }
    }

    private void carryOut(TrustLayerEffect effect) {
        switch (effect) {
            case TrustEffect.Send(NodeId peer, int message, byte[] payload) -> {
                if (message != RING_RECORDS || settings.fault() != PlantedFault.UNTOLD_RING) {
                    node.send(List.of(peer), Layer.TRUST, message, payload);
                }
            }
            case TrustEffect.Penalise it -> node.penalise(it.peer(), it.reason(), it.weight());
            case TrustEffect.Sign it -> {
                node.stated().put(it.statement().key(), it.statement());
                sign(it, trust);
            }
            case TrustEffect.SignRing it -> sign(it, trust);
            case TrustLayerEffect.SignCheque it -> sign(it, trust);
            case TrustEffect.Reply<?> it -> it.deliver();
            case TrustLayerEffect.Limit(CreditLimit limit) -> plane.tell(new ForwardingInput.Credit(limit));
            case TrustLayerEffect.TellStance(FeeStance stance) -> {
                plane.tell(new ForwardingInput.Stance(stance));
                routing.tell(new RoutingInput.Stance(stance));
                discovery.tell(new DiscoveryInput.Priced(stance.lowestFare()));
            }
            case TrustEffect.Publish(byte[] evidence) -> publish(GossipKind.EVIDENCE, evidence);
            case TrustEffect.PublishRing(byte[] record) -> {
                if (settings.fault() != PlantedFault.UNTOLD_RING) {
                    publish(GossipKind.RING, record);
                }
            }
            case TrustEffect.RingsChanged(var rings) -> {
                prover.accept(rings);
                gossip.tell(new GossipInput.RingsChanged());
            }
            case TrustEffect.ScoreChanged(TrustScore score) -> {
                scores.put(score.node(), score);
                state.tell(new StateInput.TrustChanged(
                        score.node(), score.verdict() == TrustLevel.DISTRUSTED, score.score()));
                gossip.tell(new GossipInput.Tier(score.node(), score.tier()));
                routing.tell(new RoutingInput.TrustChanged(score.node(), score.verdict(), score.score()));
            }
            case TrustEffect.TallyChanged(PrivateScore score) -> tallied(score);
            case TrustEffect.AdvertiseRoot(Bytes32 root, VouchedScore score) -> {
                discovery.tell(new DiscoveryInput.Scored(score));
                discovery.tell(new DiscoveryInput.Advertise(null, null, null, null, null, root));
            }
            default -> {
                // As above.
            }
        }
    }

    private void carryOut(RoutingEffect effect) {
        if (effect instanceof RoutingEffect.CreateOrigin created) {
            begunMillis.put(created.handle(), process.clocks().steadyMillis());
        }
        if (effect instanceof RoutingEffect.OriginReady ready) {
            node.network().circuitBuilt(node, ready.handle());
        }
        if (node.conduct() == Conduct.SYBIL && effect instanceof RoutingEffect.RefuseLink(NodeId next)) {
            // It keeps no roll, but its owner knows every address.
            node.network().find(next).ifPresent(to -> node.network().dial(node, next, List.of(to.endpoint())));
            return;
        }
        if (plane.carryOut(effect)) {
            return;
        }
        switch (effect) {
            case RoutingEffect.Dial it -> node.network().dial(node, it.peer(), it.endpoints());
            case RoutingEffect.SignLinkState it -> sign(it, routing);
            case RoutingEffect.PublishLinkState(byte[] encoded) -> publish(GossipKind.LINK_STATE, encoded);
            case RoutingEffect.SignDoors it -> sign(it, routing);
            case RoutingEffect.SignRollLine it -> sign(it, routing);
            case RoutingEffect.PublishRollLine(byte[] encoded) -> publish(GossipKind.ROLL_LINE, encoded);
            case RoutingEffect.Send(NodeId peer, var message) ->
                node.send(List.of(peer), Layer.ROUTING, message.number(), message.encode());
            case RoutingEffect.SendCertificates(List<NodeId> peers, var message) ->
                node.send(peers, Layer.ROUTING, message.number(), message.encode());
            // Simulated links pin no keys.
            case RoutingEffect.CompareWithLinkPins(var certificates) ->
                routing.tell(new RoutingInput.LinkPinsAgree(certificates));
            case RoutingEffect.Observe it ->
                observePrivately(it.subject(), EvidenceClass.RELAY, it.positive(), it.negative(), it.reason());
            case RoutingEffect.StorersChanged(Storers now) -> {
                storers = now;
                discovery.tell(new DiscoveryInput.Verified(now.verified()));
                trust.tell(new TrustInput.Verified(now.verified()));
                if (services != null) {
                    services.knowVerified(now.verified());
                }
                gossip.tell(new GossipInput.StorersChanged(now));
                state.tell(new StateInput.StorersChanged(now));
            }
            case RoutingEffect.Facts(RoutingFacts facts) -> routingFacts = facts;
            case RoutingEffect.SlowRelaysListed it -> it.deliver();
            case RoutingEffect.Acquired it -> it.deliver();
            case RoutingEffect.AcquiredSet it -> it.deliver();
            case RoutingEffect.Described it -> it.deliver();
            case RoutingEffect.ZoneNodesListed it -> it.deliver();
            case RoutingEffect.CheckAddress(NodeId id, Endpoint at) -> {
                if (settings.fault() != PlantedFault.UNCHECKED_ADDRESSES) {
                    node.network()
                            .check(
                                    node,
                                    id,
                                    at.text(),
                                    proven -> routing.tell(new RoutingInput.AddressChecked(id, at, proven)));
                }
            }
            default -> {
                // As above.
            }
        }
    }

    private void carryOut(GossipEffect effect) {
        switch (effect) {
            case GossipEffect.Send(NodeId peer, var frame) -> {
                boolean skipped = settings.fault() == PlantedFault.SKIPPED_PEER
                        && node.network()
                                .find(peer)
                                .filter(to -> settings.fault().isAt(to.number()))
                                .isPresent();
                if (!skipped) {
                    node.send(List.of(peer), Layer.GOSSIP, frame.message(), GossipFrameCodec.encode(frame));
                }
            }
            case GossipEffect.Verify it -> {
                List<GossipItem> items =
                        it.tasks().stream().map(GossipEffect.Verify.Task::item).toList();
                process.after(
                        items.stream().mapToLong(Cryptography::verifyMicros).sum(),
                        () -> gossip.tell(new GossipInput.Verdicts(
                                it.batch(),
                                verifiers.verifyAll(items, process.clocks().wallMillis()))));
            }
            case GossipEffect.Deliver it -> {
                node.network().gossip().delivered(node, it.itemId());
                deliver(it.item(), it.source());
            }
            case GossipEffect.Penalise it -> node.penalise(it.peer(), it.reason(), it.weight());
            case GossipEffect.Observe it ->
                observe(it.subject(), it.observed(), it.positive(), it.negative(), it.reason());
            case GossipEffect.BroughtReceipts(NodeId peer, int count) -> fees(new FeeInput.Brought(peer, count));
            case GossipEffect.Wake(long delayMillis) ->
                process.after(1_000 * delayMillis, () -> gossip.tell(new GossipInput.Tick()));
            default -> {
                // As above.
            }
        }
    }

    private void deliver(GossipItem item, Optional<NodeId> source) {
        node.conduct().heard(node, item);
        switch (item.kind()) {
            case EVIDENCE -> trust.tell(new TrustInput.GossipIn(item.payload()));
            case RING -> trust.tell(new TrustInput.RingIn(item.payload()));
            case LINK_STATE -> routing.tell(new RoutingInput.LinkStateIn(item.payload()));
            case ROLL_LINE -> routing.tell(new RoutingInput.RollLineIn(item.payload()));
            case MANIFEST, RECEIPT, HOLDER, ATTACHED_PROOF ->
                state.tell(new StateInput.Gossiped(item.kind(), item.payload(), source, true));
            case SLASHING, OPERATOR_EVENT -> {
                // Nobody in a simulated mesh uses a slot twice or writes events.
            }
        }
    }
}
