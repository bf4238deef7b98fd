package org.nonos.mesh.discovery.service;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.nonos.mesh.discovery.DiscoveryCore;
import org.nonos.mesh.discovery.DiscoveryEffect;
import org.nonos.mesh.discovery.DiscoveryInput;
import org.nonos.mesh.discovery.DiscoveryMemory;
import org.nonos.mesh.discovery.DiscoverySettings;
import org.nonos.mesh.discovery.DiscoveryStatus;
import org.nonos.mesh.kit.gateway.GatewayAttachment;
import org.nonos.mesh.kit.gateway.RemoteSigner;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.loop.CoreLoop;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.layer.Layer;

/** Runs the discovery core: feeds it what the gateway and this node's layers say, and carries out what it decides. */
final class DiscoveryRuntime implements EffectHandler<DiscoveryEffect>, AutoCloseable {

    private static final long STATUS_EVERY_MILLIS = 5_000;

    private final LongSupplier clock;
    private final Findings findings = new Findings();
    private final Refusals refusals;
    private final DiscoveryMetrics metrics;
    private final RecordSubscriptions book = new RecordSubscriptions();
    private final RecordSubscriptions own = new RecordSubscriptions();
    private final LayerLoop<DiscoveryInput, DiscoveryEffect> loop;
    private final GatewayAttachment gateway;

    DiscoveryRuntime(
            DiscoverySettings settings,
            int inputQueue,
            DiscoveryMemory memory,
            Store store,
            LocalChannels channels,
            RemoteSigner signer,
            DiscoveryMetrics metrics,
            Refusals refusals,
            LongSupplier clock,
            RandomGenerator random) {
        this.clock = clock;
        this.metrics = metrics;
        this.refusals = refusals;
        DiscoveryCore core = new DiscoveryCore(settings, random, memory);
        this.loop = new LayerLoop<>(
                Layer.DISCOVERY.id(),
                new CoreLoop<>(Layer.DISCOVERY.id(), core, clock, this, store, findings, inputQueue),
                refusals,
                findings,
                DiscoveryFindings.OVERLOADED,
                signer,
                DiscoveryFindings.CANNOT_SIGN);
        this.gateway = new GatewayAttachment(Layer.DISCOVERY, channels, new DiscoveryGatewayListener(loop::tell));
    }

    DiscoveryRuntime start() {
        loop.start();
        loop.repeat(new DiscoveryInput.AskStatus(metrics::status), STATUS_EVERY_MILLIS);
        return this;
    }

    /** False when there was no room for it. */
    boolean advertise(DiscoveryInput facts) {
        return loop.tell(facts);
    }

    <A> CompletableFuture<A> ask(Function<Ask<A>, DiscoveryInput> question) {
        return loop.ask(question);
    }

    @Override
    public void carryOut(DiscoveryEffect effect) {
        switch (effect) {
            case DiscoveryEffect.SendDatagram it -> gateway.datagram(it.target(), it.payload());
            case DiscoveryEffect.SendFrame it ->
                gateway.send(it.peers(), it.message().number(), it.message().encode());
            case DiscoveryEffect.Dial it -> gateway.dial(it.peer(), it.endpoints(), it.named());
            case DiscoveryEffect.Punch it ->
                gateway.punch(it.peer(), it.endpoint(), it.seenBy(), it.waitMillis(), it.retryMillis());
            case DiscoveryEffect.SendOverCircuit it ->
                gateway.converse(
                        it.conversation(),
                        it.destination(),
                        it.message().number(),
                        it.message().encode());
            case DiscoveryEffect.Penalise it -> gateway.penalise(it.peer(), it.reason(), it.weight());
            case DiscoveryEffect.Persist it -> {
                // durable already: the loop committed it
            }
            case DiscoveryEffect.Changed it -> book.changed(it.view().nodeId(), RecordViews.toProto(it.view()));
            case DiscoveryEffect.OwnRecord it ->
                own.changed(it.record().nodeId(), RecordViews.ofOwn(it.record(), it.reachedAt()));
            case DiscoveryEffect.Removed it -> book.removed(it.node());
            case DiscoveryEffect.Wake it -> loop.schedule(new DiscoveryInput.Tick(it.wakeId()), it.delayMillis());
            case DiscoveryEffect.Refused it -> refusals.count(it.reason());
            case DiscoveryEffect.Count it -> metrics.count(it.tally());
            case DiscoveryEffect.Event it -> gateway.event(it.type(), it.attributes(), clock.getAsLong());
            case DiscoveryEffect.Sign it -> loop.sign(it);
            case DiscoveryEffect.Answer<?> it -> it.deliver();
        }
    }

    /** Findings that hold with this status, and those of the loop. */
    Findings findings(DiscoveryStatus status) {
        Findings all = new Findings();
        findings.standing().forEach(all::raise);
        DiscoveryFindings.of(status).forEach(all::raise);
        return all;
    }

    RecordSubscriptions book() {
        return book;
    }

    /** This node's own record, for its own layers. */
    RecordSubscriptions own() {
        return own;
    }

    GatewayAttachment gateway() {
        return gateway;
    }

    @Override
    public void close() {
        loop.close();
    }
}
