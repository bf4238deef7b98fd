package org.nonos.mesh.trust.service;

import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.nonos.mesh.kit.gateway.GatewayAttachment;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.ViewWatchers;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.kit.loop.AgeingCore;
import org.nonos.mesh.kit.loop.CoreLoop;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.local.trust.PrivateScoreView;
import org.nonos.mesh.local.trust.RingsView;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.trust.PrivateScore;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.trust.TrustEffect;
import org.nonos.mesh.trust.TrustInput;
import org.nonos.mesh.trust.TrustLayer;
import org.nonos.mesh.trust.TrustLayerEffect;
import org.nonos.mesh.trust.TrustLayerInput;
import org.nonos.mesh.trust.TrustScore;
import org.nonos.mesh.trust.TrustSettings;
import org.nonos.mesh.trust.TrustState;
import org.nonos.mesh.trust.TrustTables;
import org.nonos.mesh.trust.fee.Bill;
import org.nonos.mesh.trust.fee.FeeInput;
import org.nonos.mesh.trust.fee.FeeStatement;
import org.nonos.mesh.trust.ring.KeyCheck;
import org.nonos.mesh.trust.ring.RingFigures;
import org.nonos.mesh.trust.ring.RingSettings;

/** Runs the trust core: feeds it what the gateway, gossip and this node's layers say, and carries out its effects. */
final class TrustRuntime implements AutoCloseable, EffectHandler<TrustLayerEffect> {

    private static final long STATE_MILLIS = 2_000;
    private static final long FEES_MILLIS = 10_000;

    private final LongSupplier clock;
    private final Store store;
    private final Findings findings = new Findings();
    private final Refusals refusals;
    private final TrustMetrics metrics;
    private final LayerLoop<TrustLayerInput, TrustLayerEffect> loop;
    private final GatewayAttachment gateway;
    private final GossipClient gossip;
    private final Watch<GossipItem> gossiped;
    private final ScoreWatchers<TrustScore, org.nonos.mesh.local.trust.TrustScore> watchers =
            new ScoreWatchers<>(TrustScore::node, TrustProtos::toProto);
    private final ScoreWatchers<PrivateScore, PrivateScoreView> tallyWatchers =
            new ScoreWatchers<>(PrivateScore::node, TrustProtos::toProto);
    private final ViewWatchers<RingsView> ringWatchers = new ViewWatchers<>("rings");
    private final ProofKeySubscription proofKeys;
    private final EvidenceRootClient root;
    private final Optional<SlashingHandler> slashing;
    private final ProofCycles cycles;
    private final double trustedFrom;
    private final Optional<WalletClient> wallet;
    private final ScheduledExecutorService worker;

    /** What needs the curve library. */
    record Proofs(KeyCheck keys, SlashingHandler slashing) {}

    TrustRuntime(
            TrustProperties properties,
            TrustSettings settings,
            RingSettings ringSettings,
            Optional<Proofs> proofs,
            Store store,
            LocalChannels channels,
            Signer signer,
            TrustMetrics metrics,
            Refusals refusals,
            LongSupplier clock,
            RandomGenerator random) {
        this.clock = clock;
        this.store = store;
        this.metrics = metrics;
        this.cycles = settings.cycles();
        this.trustedFrom = settings.trustedFrom();
        this.refusals = refusals;
        this.wallet = properties.settlement().wallet().map(WalletClient::new);
        LayerCore<TrustLayerInput, TrustLayerEffect> core = new AgeingCore<>(
                store,
                channels.clock().check(),
                now -> new TrustLayer(
                        settings,
                        properties.limits().toLimits(),
                        ringSettings,
                        proofs.map(Proofs::keys).orElse((node, key) -> false),
                        random,
                        stored(store),
                        now.believedMillis()),
                TrustEffect.Persist::new);
        this.loop = new LayerLoop<>(
                Layer.TRUST.id(),
                new CoreLoop<>(Layer.TRUST.id(), core, clock, this, store, findings, properties.inputQueue()),
                refusals,
                findings,
                TrustFindings.OVERLOADED,
                signer,
                TrustFindings.UNSIGNED);
        this.gateway = new GatewayAttachment(
                Layer.TRUST, channels, new TrustGatewayListener(this::tell, findings, properties.namedNodes()));
        this.gossip = new GossipClient(channels);
        this.gossiped = gossip.subscribe(
                GossipKind.deliveredTo(Layer.TRUST),
                (kind, item) -> gossiped(kind, item.getPayload().toByteArray()));
        this.proofKeys = new ProofKeySubscription(channels, this::tell);
        this.slashing = proofs.map(Proofs::slashing);
        findings.when(proofs.isEmpty(), TrustFindings.RINGS_UNAVAILABLE);
        this.worker = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("mesh-trust-worker").daemon(true).factory());
        this.root = new EvidenceRootClient(channels, worker, findings);
        findings.raise(TrustFindings.DETACHED);
    }

    private static List<Write> stored(Store store) {
        List<Write> rows = new ArrayList<>();
        for (String table : TrustLayer.TABLES) {
            store.scan(table, (key, value) -> rows.add(Write.put(table, key, value)));
        }
        return rows;
    }

    TrustRuntime start() {
        loop.start();
        loop.repeat(new TrustInput.Tick(), TrustSettings.TICK_MILLIS);
        loop.repeat(new TrustInput.AskState(this::stateChanged), STATE_MILLIS);
        loop.repeat(new TrustLayerInput.AskFees(this::feesChanged), FEES_MILLIS);
        root.start();
        return this;
    }

    void tell(TrustLayerInput input) {
        if (input instanceof TrustInput.FrameIn) {
            metrics.frameIn();
        }
        loop.tell(input);
    }

    /** @param caller hears of it where the core does not answer */
    <A> void ask(Function<Ask<A>, TrustLayerInput> question, StreamObserver<?> caller, Consumer<A> answered) {
        loop.ask(question).whenComplete((answer, failure) -> {
            if (failure == null) {
                answered.accept(answer);
            } else {
                caller.onError(TrustRpc.status(failure).asRuntimeException());
            }
        });
    }

    @Override
    public Set<String> tablesOfPeers() {
        return Set.of(TrustTables.OBSERVED, TrustTables.TALLY, TrustTables.REPORTED);
    }

    @Override
    public void carryOut(TrustLayerEffect effect) {
        switch (effect) {
            case TrustEffect.Persist persisted -> {
                // Durable already.
            }
            case TrustEffect.Reply<?> reply -> reply.deliver();
            case TrustEffect.Send(var peer, int message, byte[] payload) -> {
                metrics.frameOut();
                gateway.send(List.of(peer), message, payload);
            }
            case TrustEffect.Sign wanted -> loop.sign(wanted);
            case TrustEffect.SignRing wanted -> loop.sign(wanted);
            case TrustLayerEffect.SignCheque wanted -> loop.sign(wanted);
            case TrustLayerEffect.TellStance(FeeStance stance) -> gateway.stance(stance);
            case TrustLayerEffect.Limit(CreditLimit limit) -> gateway.credit(limit);
            case TrustLayerEffect.AskWallet(Bill bill) ->
                wallet.orElseThrow()
                        .ask(bill)
                        .thenAccept(answer ->
                                loop.tellSurely(new TrustLayerInput.Fees(new FeeInput.WalletAnswered(bill, answer))));
            case TrustEffect.Unsigned unsigned -> metrics.unsigned();
            case TrustEffect.Publish(byte[] evidence) -> {
                metrics.published();
                publish(GossipKind.EVIDENCE, evidence);
            }
            case TrustEffect.PublishRing(byte[] record) -> publish(GossipKind.RING, record);
            case TrustEffect.RingsChanged(var rings) -> ringsChanged(TrustProtos.toProto(rings));
            case TrustEffect.ScoreChanged(TrustScore score) -> scoreChanged(score);
            case TrustEffect.AdvertiseRoot newest -> root.changed(newest);
            case TrustEffect.Penalise(var peer, String reason, int weight) -> gateway.penalise(peer, reason, weight);
            case TrustEffect.Noted(var observation) -> metrics.observed(observation);
            case TrustEffect.Tallied(var observation) -> metrics.observed(observation);
            case TrustEffect.TallyChanged(PrivateScore score) -> tallyWatchers.changed(score);
            case TrustEffect.Refused(String reason) -> refusals.count(reason);
        }
    }

    private void gossiped(GossipKind kind, byte[] payload) {
        switch (kind) {
            case EVIDENCE -> tell(new TrustInput.GossipIn(payload));
            case RING -> tell(new TrustInput.RingIn(payload));
            case SLASHING -> slashing.ifPresent(desk -> slashed(desk.read(payload, cycles.cycleAt(clock.getAsLong()))));
            default -> refusals.count("unknown-kind");
        }
    }

    private void slashed(Decoded<TrustInput.Slashed> read) {
        switch (read) {
            case Decoded.Ok<TrustInput.Slashed>(TrustInput.Slashed slashed) -> tell(slashed);
            case Decoded.Refused<TrustInput.Slashed>(String code, String detail) -> refusals.count(code);
        }
    }

    /** Making a ring of a thousand keys takes tens of milliseconds: not on the core's thread. */
    private void ringsChanged(RingsView all) {
        ringWatchers.changed(all);
        slashing.ifPresent(desk -> worker.execute(() -> desk.rings(all)));
    }

    private void publish(GossipKind kind, byte[] payload) {
        gossip.publish(
                kind,
                payload,
                outcome -> findings.when(outcome instanceof GossipClient.Outcome.Away, TrustFindings.GOSSIP_AWAY));
    }

    private void scoreChanged(TrustScore score) {
        watchers.changed(score);
        if (score.verdict() != TrustLevel.UNSCORED) {
            gateway.event(
                    "trust-changed",
                    Map.of(
                            "node", score.node().onionAddress().text(),
                            "verdict", score.verdict().name().toLowerCase(Locale.ROOT),
                            "score", String.format(Locale.ROOT, "%.3f", score.score())),
                    clock.getAsLong());
        }
    }

    private boolean stateChanged(TrustState state) {
        metrics.state(state);
        TrustFindings.update(findings, state);
        return true;
    }

    private boolean feesChanged(FeeStatement statement) {
        metrics.fees().changed(statement);
        TrustFindings.update(findings, statement);
        return true;
    }

    LayerStatus status() {
        TrustState state = metrics.state();
        return LayerStatus.newBuilder()
                .setLayer(Layer.TRUST.id())
                .addAllFindings(findings.toProto())
                .putFacts("observed nodes", Integer.toString(state.observed()))
                .putFacts("trusted", Integer.toString(state.trusted()))
                .putFacts("distrusted", Integer.toString(state.distrusted()))
                .putFacts("evidence", Integer.toString(state.records()))
                .putFacts("issuers", Integer.toString(state.issuers()))
                .putFacts("contradictions", Integer.toString(state.contradictions()))
                .putFacts("evidence root", state.root().hex().substring(0, 16))
                .putFacts("ring", ring(state.rings()))
                .putFacts("trusted from", Double.toString(trustedFrom))
                .putFacts("score watchers", Integer.toString(watchers.count()))
                .build();
    }

    private static String ring(RingFigures rings) {
        if (rings.members() == 0) {
            return "none yet, " + Plurals.count(rings.keys(), "proof key") + " known";
        }
        return Plurals.count(rings.members(), "member") + (rings.cold() ? ", cold: not yet backed by trust" : "");
    }

    ViewWatchers<RingsView> ringWatchers() {
        return ringWatchers;
    }

    ProofKeySubscription proofKeys() {
        return proofKeys;
    }

    ScoreWatchers<PrivateScore, PrivateScoreView> tallyWatchers() {
        return tallyWatchers;
    }

    ScoreWatchers<TrustScore, org.nonos.mesh.local.trust.TrustScore> watchers() {
        return watchers;
    }

    GatewayAttachment gateway() {
        return gateway;
    }

    Watch<GossipItem> gossip() {
        return gossiped;
    }

    @Override
    public void close() {
        watchers.close();
        tallyWatchers.close();
        ringWatchers.close();
        worker.shutdownNow();
        wallet.ifPresent(WalletClient::close);
        loop.close();
        store.close();
    }
}
