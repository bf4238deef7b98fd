package org.nonos.mesh.gossip.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.nonos.mesh.gossip.GossipCore;
import org.nonos.mesh.gossip.GossipEffect;
import org.nonos.mesh.gossip.GossipInput;
import org.nonos.mesh.gossip.GossipReport;
import org.nonos.mesh.gossip.GossipSnapshot;
import org.nonos.mesh.gossip.ItemVerifiers;
import org.nonos.mesh.kit.gateway.GatewayAttachment;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.TrustClient;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.kit.loop.CoreLoop;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.local.gossip.GossipView;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.local.trust.TrustScore;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Runs the gossip core: feeds it what the gateway, trust and this node's layers say, and carries out what it decides. */
final class GossipRuntime implements AutoCloseable {

    /** Longer than an item may wait for its verdict, which then is "undecided". */
    private static final long PUBLISH_MARGIN_MILLIS = 5_000;

    private static final long REPORT_MILLIS = 5_000;
    private static final long SLOW_SUBSCRIBER_SHOWN_MILLIS = 300_000;
    private static final Decoded<Bytes32> OVERLOADED = Decoded.refused("overloaded", "gossip is overloaded");

    private final LongSupplier clock;
    private final Findings findings;
    private final Refusals refusals;
    private final GossipMetrics metrics;
    private final LayerLoop<GossipInput, GossipEffect> loop;
    private final VerificationLog verifications = new VerificationLog();
    private final VerifierPool verifiers;
    private final Subscribers subscribers;
    private final GatewayAttachment gateway;
    private final TrustClient trust;
    private final Watch<TrustScore> scores;
    private final long publishPatienceMillis;
    private volatile long slowSubscriberMillis = Long.MIN_VALUE;

    GossipRuntime(
            GossipProperties properties,
            ItemVerifiers itemVerifiers,
            LocalChannels channels,
            GossipMetrics metrics,
            VerificationMetrics verificationMetrics,
            Refusals refusals,
            LongSupplier clock,
            long secret) {
        this.clock = clock;
        this.metrics = metrics;
        this.refusals = refusals;
        this.findings = new Findings();
        GossipCore core = new GossipCore(properties.limits().toLimits(), ItemVerifiers::costUnits, secret);
        this.loop = new LayerLoop<>(
                Layer.GOSSIP.id(),
                new CoreLoop<>(Layer.GOSSIP.id(), core, clock, this::carryOut, null, findings, properties.inputQueue()),
                refusals,
                findings,
                GossipFindings.OVERLOADED);
        this.publishPatienceMillis = properties.limits().verifyMillis() + PUBLISH_MARGIN_MILLIS;
        this.verifiers = new VerifierPool(
                itemVerifiers,
                clock,
                loop::tell,
                new VerificationRecorder(verifications, verificationMetrics, clock),
                properties.verifierThreads(),
                properties.limits().verifying(),
                properties.limits().verification().batches());
        this.subscribers = new Subscribers(properties.subscriberBuffer(), this::slowSubscriber);
        this.gateway = new GatewayAttachment(Layer.GOSSIP, channels, new GossipGatewayListener(loop::tell, findings));
        this.trust = new TrustClient(channels);
        this.scores =
                trust.scores(this::scored, () -> findings.clear(GossipFindings.TRUST_AWAY.code()), this::trustLost);
        findings.raise(GossipFindings.DETACHED);
        if (!itemVerifiers.missing().isEmpty()) {
            findings.raise(GossipFindings.verifierMissing(itemVerifiers.missing()));
        }
    }

    GossipRuntime start() {
        loop.start();
        loop.repeat(new GossipInput.ReportDue(), REPORT_MILLIS);
        return this;
    }

    private void scored(TrustScore score) {
        if (NodeId.decode(score.getNodeId().toByteArray()) instanceof Decoded.Ok<NodeId>(NodeId node)) {
            loop.tell(new GossipInput.Tier(node, score.getTier()));
        }
    }

    private void trustLost() {
        findings.raise(GossipFindings.TRUST_AWAY);
        loop.tell(new GossipInput.TrustLost());
    }

    /** From any thread, after the table of rings or that of keys has changed. */
    void ringsChanged() {
        loop.tell(new GossipInput.RingsChanged());
    }

    /** The item's id once it is verified and on its way, or why it is not; never fails. */
    CompletableFuture<Decoded<Bytes32>> publish(int kindNumber, byte[] payload) {
        return switch (itemOf(kindNumber, payload)) {
            case Decoded.Ok<GossipItem>(GossipItem item) ->
                loop.<Decoded<Bytes32>>ask(ask -> new GossipInput.Publish(item, ask), publishPatienceMillis)
                        .exceptionally(tooMuch -> OVERLOADED);
            case Decoded.Refused<GossipItem>(String code, String detail) ->
                CompletableFuture.completedFuture(Decoded.refused(code, detail));
        };
    }

    /** Publishes the well-formed items in one step of the core, and answers for each item as {@link #publish} does. */
    CompletableFuture<List<Decoded<Bytes32>>> publishTogether(List<Decoded<GossipItem>> items) {
        List<CompletableFuture<Decoded<Bytes32>>> answers = new ArrayList<>();
        List<GossipInput.Publish> wellFormed = new ArrayList<>();
        for (Decoded<GossipItem> decoded : items) {
            CompletableFuture<Decoded<Bytes32>> answer = new CompletableFuture<>();
            answers.add(answer);
            switch (decoded) {
                case Decoded.Ok<GossipItem>(GossipItem item) ->
                    wellFormed.add(new GossipInput.Publish(item, answer::complete));
                case Decoded.Refused<GossipItem>(String code, String detail) ->
                    answer.complete(Decoded.refused(code, detail));
            }
        }
        CompletableFuture<Void> all = CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new));
        if (!loop.tell(new GossipInput.PublishTogether(wellFormed))) {
            answers.forEach(answer -> answer.complete(OVERLOADED));
        }
        return all.orTimeout(publishPatienceMillis, TimeUnit.MILLISECONDS)
                .handle((_, _) -> answers.stream()
                        .map(answer -> answer.getNow(OVERLOADED))
                        .toList());
    }

    static Decoded<GossipItem> itemOf(int kindNumber, byte[] payload) {
        Optional<GossipKind> kind = GossipKind.ofWireNumber(kindNumber);
        if (kind.isEmpty()) {
            return Decoded.refused("unknown-kind", "kind " + kindNumber);
        }
        if (payload.length == 0 || payload.length > GossipItem.MAX_PAYLOAD_BYTES) {
            return Decoded.refused("bad-item-size", Plurals.count(payload.length, "byte"));
        }
        return Decoded.ok(new GossipItem(kind.get(), payload));
    }

    private void carryOut(GossipEffect effect) {
        switch (effect) {
            case GossipEffect.Send(var peer, var frame) ->
                gateway.send(List.of(peer), frame.message(), GossipFrameCodec.encode(frame));
            case GossipEffect.Verify verify -> verifiers.verify(verify);
            case GossipEffect.Deliver delivery -> deliver(delivery);
            case GossipEffect.Published answer -> answer.deliver();
            case GossipEffect.SnapshotAnswer answer -> answer.deliver();
            case GossipEffect.Penalise(var peer, String reason, int weight) -> gateway.penalise(peer, reason, weight);
            case GossipEffect.BroughtReceipts(var peer, int count) -> trust.brought(peer, count);
            case GossipEffect.Observe(var subject, var seen, int positive, int negative, String reason) ->
                trust.observe(subject, seen, positive, negative, reason, () -> {});
            case GossipEffect.Wake(long delayMillis) -> loop.schedule(new GossipInput.Tick(), delayMillis);
            case GossipEffect.Count count -> metrics.count(count);
            case GossipEffect.Refused(String reason) -> refusals.count(reason);
            case GossipEffect.Report(GossipReport report) -> report(report);
        }
    }

    private void deliver(GossipEffect.Deliver delivery) {
        GossipKind kind = delivery.item().kind();
        subscribers.deliver(delivery);
        metrics.delivered(kind, delivery.latencyMillis());
        if (ItemVerifiers.isShown(kind)) {
            gateway.event("gossip-item", GossipEvents.attributes(delivery), clock.getAsLong());
        }
    }

    private void report(GossipReport report) {
        metrics.report(report);
        long now = clock.getAsLong();
        findings.when(report.peers() == 0 && gateway.isAttached(), GossipFindings.NO_LINKS);
        findings.when(report.shedItems() > 0, GossipFindings.SHEDDING);
        findings.when(recent(slowSubscriberMillis, now, SLOW_SUBSCRIBER_SHOWN_MILLIS), GossipFindings.SLOW_SUBSCRIBER);
    }

    private void slowSubscriber() {
        refusals.count("slow-subscriber");
        slowSubscriberMillis = clock.getAsLong();
        findings.raise(GossipFindings.SLOW_SUBSCRIBER);
    }

    private static boolean recent(long atMillis, long now, long spanMillis) {
        return atMillis != Long.MIN_VALUE && now - atMillis < spanMillis;
    }

    CompletableFuture<GossipView> view() {
        return loop.<GossipSnapshot>ask(GossipInput.AskSnapshot::new, publishPatienceMillis)
                .thenApply(it -> GossipViews.of(it, metrics));
    }

    LayerStatus status() {
        GossipReport report = metrics.report();
        return LayerStatus.newBuilder()
                .setLayer(Layer.GOSSIP.id())
                .addAllFindings(findings.toProto())
                .putFacts("peers", Integer.toString(report.peers()))
                .putFacts("mesh peers", Integer.toString(report.meshPeers()))
                .putFacts("eager links", Integer.toString(report.eagerPeers()))
                .putFacts("fast peers", Integer.toString(report.fastPeers()))
                .putFacts("items remembered", Integer.toString(report.seen()))
                .putFacts("items at hand", Integer.toString(report.recent()))
                .putFacts("items pending", Integer.toString(report.pending()))
                .putFacts("queued bytes", Long.toString(report.queuedBytes()))
                .putFacts("subscribers", Integer.toString(subscribers.count()))
                .build();
    }

    /** How a receipt was verified here, if it was of late. */
    Optional<VerificationFact> verification(Bytes32 receiptId) {
        return verifications.find(receiptId);
    }

    Subscribers subscribers() {
        return subscribers;
    }

    GatewayAttachment gateway() {
        return gateway;
    }

    /** The tiers that trust gives. */
    Watch<TrustScore> scores() {
        return scores;
    }

    @Override
    public void close() {
        subscribers.close();
        loop.close();
        verifiers.close();
    }
}
