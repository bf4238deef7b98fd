package org.nonos.mesh.state.service.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.nonos.mesh.kit.gateway.GatewayAttachment;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.TrustClient;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.kit.trace.TraceContext;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Signing;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Notify;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.service.health.StateFindings;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.receipt.ReceiptProver;
import org.nonos.mesh.state.service.storage.ContentRecovery;
import org.nonos.mesh.state.service.transfer.ContentWorker;
import org.nonos.mesh.state.service.transfer.FarStreams;
import org.nonos.mesh.state.service.transfer.ServedStreams;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out what the core wants, by handing it to whoever does it. */
final class StateEffects implements EffectHandler<StateEffect> {

    private static final Logger LOG = LoggerFactory.getLogger(StateEffects.class);

    private final GatewayAttachment gateway;
    private final FarStreams farStreams;
    private final ServedStreams servedStreams;
    private final ContentWorker content;
    private final ContentRecovery keeper;
    private final ReceiptProver prover;
    private final VerifierThreads verifiers;
    private final CycleAdvertiser advertiser;
    private final GossipClient gossip;
    private final TrustClient trust;
    private final Consumer<Signing<StateInput>> pen;
    private final StateMetrics metrics;
    private final Refusals refusals;
    private final StateFindings findings;
    private final List<GossipItem> unpublished = new ArrayList<>();
    /** Hands these items to gossip within the trace of the last one that has a trace. */
    private Runnable handOver = () -> {};

    StateEffects(
            GatewayAttachment gateway,
            FarStreams farStreams,
            ServedStreams servedStreams,
            ContentWorker content,
            ContentRecovery keeper,
            ReceiptProver prover,
            VerifierThreads verifiers,
            CycleAdvertiser advertiser,
            GossipClient gossip,
            TrustClient trust,
            Consumer<Signing<StateInput>> pen,
            StateMetrics metrics,
            Refusals refusals,
            StateFindings findings) {
        this.gateway = gateway;
        this.farStreams = farStreams;
        this.servedStreams = servedStreams;
        this.content = content;
        this.keeper = keeper;
        this.prover = prover;
        this.verifiers = verifiers;
        this.advertiser = advertiser;
        this.gossip = gossip;
        this.trust = trust;
        this.pen = pen;
        this.metrics = metrics;
        this.refusals = refusals;
        this.findings = findings;
    }

    @Override
    public void carryOut(StateEffect effect) {
        switch (effect) {
            case StateEffect.Persist _, StateEffect.PersistProgress _ -> {}
            case StateEffect.Answer<?> answer -> answer.deliver();
            case StateEffect.SendFrame frame ->
                frame.peer()
                        .ifPresentOrElse(
                                peer -> gateway.send(List.of(peer), frame.message(), frame.payload()),
                                () -> gateway.broadcast(frame.message(), frame.payload()));
            case StateEffect.Gossip item -> publish(item.kind(), item.payload());
            case StateEffect.OpenSession open -> farStreams.open(open.session(), open.peer());
            case StateEffect.OpenLegs open -> farStreams.openLegs(open);
            case StateEffect.SendRequest request -> farStreams.send(request.session(), request.message());
            case StateEffect.CloseSession close -> farStreams.close(close.session());
            case StateEffect.ServeReply reply -> servedStreams.reply(reply);
            case StateEffect.ServeShard shard -> servedStreams.shard(shard);
            case StateEffect.ServeIndex index -> servedStreams.index(index);
            case StateEffect.ApplyPatches patches -> content.apply(patches);
            case StateEffect.ReuseChunks reuse -> content.reuse(reuse);
            case StateEffect.FindGenerations find -> content.find(find);
            case StateEffect.ReserveRoom wanted -> content.reserve(wanted);
            case StateEffect.ReleaseRoom(String transferId) -> content.release(transferId);
            case StateEffect.StoreGeneration generation -> content.store(generation);
            case StateEffect.CheckContent(Manifest manifest) -> keeper.check(manifest);
            case StateEffect.HashContent(Manifest manifest) -> content.hash(manifest);
            case StateEffect.Verify work -> verifiers.verify(work);
            case StateEffect.KeepProof proof -> keeper.keep(proof);
            case StateEffect.DeleteContent(Bytes32 capsuleId) -> content.delete(capsuleId);
            case StateEffect.KeepManifest(Manifest manifest) -> keeper.keep(manifest);
            case StateEffect.ContentWaits(int capsules) -> findings.contentWaits(capsules);
            case StateEffect.SignSwarmOffer sign -> pen.accept(sign);
            case StateEffect.SignHolder sign -> pen.accept(sign);
            case StateEffect.IssueSeeded(Bytes32 capsuleId, long cycle, Bytes32 anchor) ->
                prover.issue(ReceiptKind.SEEDED, capsuleId, cycle, anchor);
            case StateEffect.IssuePublished(Bytes32 capsuleId, long cycle, Bytes32 anchor) ->
                prover.issue(ReceiptKind.PUBLISHED, capsuleId, cycle, anchor);
            case StateEffect.Observe seen -> observe(seen);
            case StateEffect.Accuse(var peer, String reason) ->
                trust.observe(peer, EvidenceClass.PROOF, 0, 1, reason, () -> refusals.count("trust-unavailable"));
            // For everyone: gossip brings it to this node's trust too, which holds it against the key's owner once.
            case StateEffect.DoubleSignalled seen -> publish(GossipKind.SLASHING, seen.record());
            case StateEffect.Penalise penalty -> gateway.penalise(penalty.peer(), penalty.reason(), penalty.weight());
            case StateEffect.Advertise advertise -> advertiser.closed(advertise.cycle(), advertise.anchor());
            case Notify event -> report(event);
            case StateEffect.Refused refused -> refusals.count(refused.reason());
            case StateEffect.Counted counted -> metrics.count(counted.happening(), counted.amount());
            case StateEffect.Condition condition -> findings.trouble(condition.trouble(), condition.stands());
        }
    }

    /** Sends an event that the outbox has not stored. */
    private void report(Notify event) {
        log(event);
        Map<String, String> attributes = new TreeMap<>(event.attributes());
        if (event.trace() == Notify.Trace.HIDDEN) {
            attributes.put("hidden", "true");
        }
        gateway.event(event.type(), attributes, System.currentTimeMillis());
    }

    static void log(Notify event) {
        if (event.type().equals("patch-failed")) {
            LOG.warn(
                    "transfer {} downloads the whole capsule, because a patch has failed: {}",
                    event.attributes().get("transferId"),
                    event.attributes().get("reason"));
        }
    }

    @Override
    public void flush() {
        handOver.run();
        farStreams.flush();
        servedStreams.flush();
    }

    /** The items of one commit go to gossip in one call, which keeps a capsule's records together. */
    private void publish(GossipKind kind, byte[] payload) {
        Runnable untraced = this::handToGossip;
        Runnable carried = TraceContext.carry(untraced);
        if (unpublished.isEmpty() || !carried.equals(untraced)) {
            handOver = carried;
        }
        unpublished.add(GossipClient.item(kind, payload));
        if (unpublished.size() == GossipClient.MAX_TOGETHER) {
            handOver.run();
        }
    }

    /** The layer does not wait for gossip's answer, because reconciliation later delivers any record that gossip has missed. */
    private void handToGossip() {
        if (unpublished.isEmpty()) {
            return;
        }
        List<GossipItem> items = List.copyOf(unpublished);
        unpublished.clear();
        gossip.publishTogether(items, outcome -> {
            switch (outcome) {
                case GossipClient.Outcome.Taken() -> {}
                case GossipClient.Outcome.Refused(String reason) -> refusals.count("gossip-" + reason);
                case GossipClient.Outcome.Away() -> refusals.count("gossip-unavailable");
            }
        });
    }

    private void observe(StateEffect.Observe seen) {
        EvidenceClass evidence = switch (seen.behaviour()) {
            case FALSE_CONTENT -> EvidenceClass.PROOF;
            case SILENT -> EvidenceClass.RELAY;
        };
        trust.observePrivately(seen.peer(), evidence, 0, 1, seen.reason(), () -> refusals.count("trust-unavailable"));
    }
}
