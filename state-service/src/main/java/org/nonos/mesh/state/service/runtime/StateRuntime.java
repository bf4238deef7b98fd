package org.nonos.mesh.state.service.runtime;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.File;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.gateway.GatewayAttachment;
import org.nonos.mesh.kit.gateway.GatewayListener;
import org.nonos.mesh.kit.gateway.RemoteSigner;
import org.nonos.mesh.kit.groth16.MemberProofs;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.local.gateway.IdentityResponse;
import org.nonos.mesh.local.gateway.LinkUp;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.proof.triptych.RingTable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.service.health.StateFindings;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.receipt.ReceiptService;
import org.nonos.mesh.state.service.receipt.SlotLedger;
import org.nonos.mesh.state.service.storage.StateStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state layer in its process. Holds the data folder from the start, and brings the engine up when the gateway first
 * tells who this node is; until then calls are answered with UNAVAILABLE.
 */
public final class StateRuntime implements GatewayListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StateRuntime.class);
    private static final long RETRY_MILLIS = 500;
    private static final Duration GATEWAY_TIMEOUT = Duration.ofSeconds(5);

    private final MeshProperties mesh;
    private final StateProperties properties;
    private final LocalChannels channels;
    private final RemoteSigner signer;
    private final StateStorage storage;
    private final ReceiptService receipts;
    private final StateMetrics metrics;
    private final Refusals refusals;
    private final StateFindings findings = new StateFindings(new Findings());
    private final GatewayAttachment gateway;
    private final Watch<GossipItem> gossip;
    private final Set<NodeId> links = ConcurrentHashMap.newKeySet();
    private final StateGauges gauges;
    private final StartProgress progress =
            new StartProgress(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), LOG::info);
    private volatile @Nullable StateEngine engine;
    private boolean starting;
    private Set<NodeId> banned = Set.of();
    private volatile boolean closed;

    public StateRuntime(
            MeshProperties mesh,
            StateProperties properties,
            LocalChannels channels,
            RemoteSigner signer,
            StateStorage storage,
            RingTable rings,
            MemberProofs members,
            MeterRegistry registry) {
        this.mesh = mesh;
        this.properties = properties;
        this.channels = channels;
        this.signer = signer;
        this.storage = storage;
        File restored = storage.folder().path().resolve("restored").toFile();
        if (storage.recordsLost() || restored.exists()) {
            SlotLedger.forget(mesh.cycles().cycleAt(System.currentTimeMillis()), storage.records());
            if (restored.delete()) {
                LOG.info("this node was restored from a backup; it attests nothing anonymously in this cycle");
            }
        }
        this.receipts = new ReceiptService(
                mesh,
                properties.receiptLifetimeCycles(),
                rings,
                members,
                new SlotLedger(
                        storage.records(), mesh.cycles(), channels.clock().check()::confirmedMillis));
        this.metrics = new StateMetrics(registry);
        this.refusals = new Refusals(registry, Layer.STATE.id());
        this.gateway = new GatewayAttachment(Layer.STATE, channels, this);
        this.gossip = new GossipClient(channels).subscribe(GossipKind.deliveredTo(Layer.STATE), this::onGossip);
        findings.waitingForGateway(true);
        receipts.problem().ifPresent(findings::proofsUnavailable);
        this.gauges = new StateGauges(() -> engine, storage, cacheLimitBytes());
        gauges.register(metrics);
    }

    @Override
    public void onAttached(IdentityResponse identity) {
        links.clear();
        StateEngine running = engine;
        if (running != null) {
            findings.waitingForGateway(false);
            running.tell(new StateInput.LinksLost());
            return;
        }
        synchronized (this) {
            if (starting) {
                return;
            }
            starting = true;
        }
        Thread.ofVirtual().name("mesh-state-start").start(this::bringUp);
    }

    private void bringUp() {
        while (!closed) {
            try {
                bringUpOnce();
                return;
            } catch (Signer.SigningUnavailableException e) {
                LOG.debug("the gateway does not answer yet: {}", e.getMessage());
            } catch (StoreException e) {
                LOG.error("the state layer cannot start yet: {}", e.getMessage());
            }
            pause();
        }
    }

    /** Starts the layer anew within the process, which rebuilds its indexes and roots from the records that are left. */
    private void replaceEngine() {
        StateEngine outdated;
        synchronized (this) {
            progress.begin();
            outdated = engine;
            engine = null;
        }
        if (outdated != null && !closed) {
            outdated.retire();
            bringUp();
        }
    }

    private void pause() {
        try {
            Thread.sleep(RETRY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            closed = true;
        }
    }

    private void bringUpOnce() {
        NodeId self = signer.nodeId();
        byte[] secret = signer.deriveSecret("proof-key");
        receipts.unlock(secret, signer);
        Bytes32 runningSecret = Hashes.domain("running-root", secret);
        Arrays.fill(secret, (byte) 0);
        progress.begin();
        findings.waitingForGateway(false);
        StateEngine fresh = new StateEngine(
                new StateEngine.Parts(
                        mesh,
                        properties,
                        storage,
                        signer,
                        runningSecret,
                        receipts,
                        channels,
                        gateway,
                        metrics,
                        refusals,
                        findings,
                        channels.clock()),
                progress::recordRead,
                () -> Thread.ofVirtual().name("mesh-state-repair").start(this::replaceEngine));
        synchronized (this) {
            if (closed) {
                fresh.close();
                return;
            }
            engine = fresh.start();
            fresh.tell(new StateInput.BansChanged(banned));
            links.forEach(peer -> fresh.tell(new StateInput.LinkUp(peer)));
        }
        LOG.info("state layer of {} is up", self.shortName());
    }

    @Override
    public void onDetached() {
        links.clear();
        with(new StateInput.LinksLost());
    }

    @Override
    public synchronized void onBans(Set<NodeId> all) {
        banned = all;
        with(new StateInput.BansChanged(all));
    }

    @Override
    public synchronized void onLinkUp(NodeId peer, LinkUp link) {
        links.add(peer);
        with(new StateInput.LinkUp(peer));
    }

    @Override
    public synchronized void onLinkDown(NodeId peer, LinkEnd reason) {
        links.remove(peer);
        with(new StateInput.LinkDown(peer));
    }

    @Override
    public void onFrame(NodeId peer, int message, byte[] payload) {
        with(new StateInput.FrameIn(peer, message, payload));
    }

    /** From this node's gossip layer, over a channel that only this node's processes can use. */
    public void onGossip(GossipKind kind, GossipItem item) {
        Optional<NodeId> source = NodeId.decode(item.getSource().toByteArray()).asOptional();
        with(new StateInput.Gossiped(kind, item.getPayload().toByteArray(), source, item.getVerified()));
    }

    /** Receipts that did not verify may do so now. */
    public void ringsChanged() {
        receipts.ringsKnown();
        StateEngine running = engine;
        if (running != null) {
            running.tell(new StateInput.MoreVerifies());
        }
    }

    /** Manifests, receipts and holder records, as long as the watch runs. */
    public Watch<GossipItem> gossip() {
        return gossip;
    }

    private void with(StateInput input) {
        StateEngine running = engine;
        if (running != null) {
            running.tell(input);
        }
    }

    /** @throws StatusRuntimeException UNAVAILABLE until the layer has started */
    public StateEngine engine() {
        StateEngine running = engine;
        if (running == null) {
            throw new LayerRefusal(LayerRefusal.STARTING, progress.sentence() + " Try again shortly.")
                    .as(Status.UNAVAILABLE);
        }
        return running;
    }

    /** Who this node is; throws as {@link #engine} does. */
    public NodeId self() {
        engine();
        return signer.nodeId();
    }

    /** Asks the gateway how much the node may still download; throws a {@link StatusRuntimeException} if it does not answer. */
    public long trafficLeftBytes() {
        return GatewayGrpc.newBlockingStub(channels.to(Layer.GATEWAY))
                .withDeadlineAfter(GATEWAY_TIMEOUT)
                .trafficLeft(Empty.getDefaultInstance())
                .getDownloadBytes();
    }

    public long cacheLimitBytes() {
        return properties.storage().cacheLimitBytes(storage.content().room().diskBytes());
    }

    /** Returns the layer's status, which shows the progress of its start until it answers all calls. */
    public LayerStatus status() {
        LayerStatus.Builder status = LayerStatus.newBuilder().setLayer(Layer.STATE.id());
        if (!isUp()) {
            String sentence = progress.sentence();
            status.setStarting(sentence);
            if (progress.isReading()) {
                status.addFindings(StateFindings.starting(sentence).toProto());
            }
        }
        return status.addAllFindings(findings.all().toProto())
                .putAllFacts(gauges.facts())
                .build();
    }

    public boolean isUp() {
        return engine != null;
    }

    public StateStorage storage() {
        return storage;
    }

    public StateMetrics metrics() {
        return metrics;
    }

    public StateFindings findings() {
        return findings;
    }

    public StateGauges gauges() {
        return gauges;
    }

    public GatewayAttachment gateway() {
        return gateway;
    }

    @Override
    public synchronized void close() {
        closed = true;
        StateEngine running = engine;
        if (running != null) {
            running.close();
        }
        storage.close();
    }
}
