package org.nonos.mesh.routing.service;

import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.kit.gateway.GatewayAttachment;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.GossipClient.Outcome;
import org.nonos.mesh.kit.local.TrustClient;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.routing.LentCircuit;
import org.nonos.mesh.routing.RoutingEffect;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.routing.topology.DoorTable;
import org.nonos.mesh.routing.topology.FirstSeen;
import org.nonos.mesh.routing.topology.ProvenAddresses;
import org.nonos.mesh.routing.topology.Roll;

/** Carries out the core's effects. */
final class RoutingEffects implements EffectHandler<RoutingEffect> {

    private static final long PUBLISH_RETRY_MILLIS = 2_000;

    private final GossipClient gossip;
    private final TrustClient trust;
    private final GatewayAttachment gateway;
    private final PlaneClient line;
    private final StorerWatchers storers;
    private final RoutingMetrics metrics;
    private final Findings findings;
    private final LongSupplier clock;
    private final Supplier<LayerLoop<RoutingInput, RoutingEffect>> loop;

    /** @param loop that of the core, once effects come */
    RoutingEffects(
            GossipClient gossip,
            TrustClient trust,
            GatewayAttachment gateway,
            PlaneClient line,
            StorerWatchers storers,
            RoutingMetrics metrics,
            Findings findings,
            LongSupplier clock,
            Supplier<LayerLoop<RoutingInput, RoutingEffect>> loop) {
        this.gossip = gossip;
        this.trust = trust;
        this.gateway = gateway;
        this.line = line;
        this.storers = storers;
        this.metrics = metrics;
        this.findings = findings;
        this.clock = clock;
        this.loop = loop;
    }

    @Override
    public Set<String> tablesOfPeers() {
        return Set.of(Roll.TABLE, DoorTable.TABLE, ProvenAddresses.TABLE, FirstSeen.TABLE);
    }

    @Override
    public void carryOut(RoutingEffect effect) {
        switch (effect) {
            case RoutingEffect.Persist persisted -> {
                // Durable already.
            }
            case RoutingEffect.Dial dial -> gateway.dial(dial.peer(), dial.endpoints());
            case RoutingEffect.CheckAddress check -> line.checkAddress(check);
            case RoutingEffect.ExpectBriefLink brief -> line.expectBriefLink(brief);
            case RoutingEffect.RefuseLink refuse -> line.refuseLink(refuse);
            case RoutingEffect.CreateOrigin create -> line.create(create);
            case RoutingEffect.ExtendOrigin extend -> line.extend(extend);
            case RoutingEffect.DialOrigin dial -> line.dial(dial);
            case RoutingEffect.PeerRecord record -> line.peerRecord(record);
            case RoutingEffect.InstallHop install -> line.installHop(install);
            case RoutingEffect.OriginReady ready -> line.ready(ready);
            case RoutingEffect.DestroyOrigin destroy -> line.destroy(destroy);
            case RoutingEffect.InstallRelay install -> {
                metrics.hopServed();
                line.installRelay(install);
            }
            case RoutingEffect.RefuseRelay refuse -> line.refuseRelay(refuse);
            case RoutingEffect.Acquired acquired -> {
                if (!acquired.deliver()) {
                    acquired.answer().asOptional().ifPresent(lent -> release(List.of(lent)));
                }
            }
            case RoutingEffect.AcquiredSet set -> {
                if (!set.deliver()) {
                    set.answer().asOptional().ifPresent(lent -> release(lent.legs()));
                }
            }
            case RoutingEffect.Described described -> described.deliver();
            case RoutingEffect.SlowRelaysListed listed -> listed.deliver();
            case RoutingEffect.Market market -> market.deliver();
            case RoutingEffect.ZoneNodesListed listed -> listed.deliver();
            case RoutingEffect.SignLinkState sign -> loop.get().sign(sign);
            case RoutingEffect.PublishLinkState publish ->
                gossip.publish(
                        GossipKind.LINK_STATE,
                        publish.encoded(),
                        outcome -> published(outcome, new RoutingInput.LinkStateUnpublished()));
            case RoutingEffect.SignDoors sign -> loop.get().sign(sign);
            case RoutingEffect.SignRollLine sign -> loop.get().sign(sign);
            case RoutingEffect.PublishRollLine publish ->
                gossip.publish(
                        GossipKind.ROLL_LINE,
                        publish.encoded(),
                        outcome -> published(outcome, new RoutingInput.RollLineUnpublished()));
            case RoutingEffect.Send send ->
                gateway.send(
                        List.of(send.peer()),
                        send.message().number(),
                        send.message().encode());
            case RoutingEffect.SendCertificates send ->
                gateway.send(
                        send.peers(), send.message().number(), send.message().encode());
            case RoutingEffect.CompareWithLinkPins compare ->
                line.compareWithLinkPins(compare, () -> metrics.refused("certificate-other-key"));
            case RoutingEffect.Unpinned unpinned -> unpinned.deliver();
            case RoutingEffect.StorersChanged changed -> storers.changed(changed.storers());
            case RoutingEffect.Observe observe -> observe(observe);
            case RoutingEffect.Refused refused -> metrics.refused(refused.reason());
            case RoutingEffect.Event event -> gateway.event(event.type(), event.attributes(), clock.getAsLong());
            case RoutingEffect.Built built -> metrics.built(built.buildMillis());
            case RoutingEffect.BuildFailed failed -> metrics.buildFailed(failed.reason());
            case RoutingEffect.Facts facts -> {
                metrics.facts(facts.facts());
                RoutingFindings.update(findings, facts.facts());
            }
        }
    }

    /** Who asked has gone meanwhile, so the circuits are free again. */
    private void release(List<LentCircuit> lent) {
        lent.forEach(
                circuit -> loop.get().tellSurely(new RoutingInput.Release(circuit.handle(), CircuitOutcome.WORKED)));
    }

    private void published(Outcome outcome, RoutingInput unpublished) {
        switch (outcome) {
            case Outcome.Taken taken -> {
                // On its way.
            }
            case Outcome.Refused refused -> metrics.refused("gossip-refused");
            case Outcome.Away away -> loop.get().schedule(unpublished, PUBLISH_RETRY_MILLIS);
        }
    }

    private void observe(RoutingEffect.Observe observe) {
        trust.observePrivately(
                observe.subject(),
                EvidenceClass.RELAY,
                observe.positive(),
                observe.negative(),
                observe.reason(),
                () -> metrics.refused("trust-away"));
    }
}
