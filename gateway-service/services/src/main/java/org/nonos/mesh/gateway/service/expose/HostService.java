package org.nonos.mesh.gateway.service.expose;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.FramedStream;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.rendezvous.ExposedService;
import org.nonos.mesh.rendezvous.HostCore;
import org.nonos.mesh.rendezvous.HostEffect;
import org.nonos.mesh.rendezvous.HostEffect.Reachability;
import org.nonos.mesh.rendezvous.HostInput;
import org.nonos.mesh.rendezvous.RequestEffect;
import org.nonos.mesh.rendezvous.ServiceKeys;
import org.nonos.mesh.rendezvous.StreamEffect;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The shell of {@link HostCore}: this node's own onion services. */
final class HostService implements EffectHandler<HostEffect>, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HostService.class);

    private final StreamDialer dialer;
    private final LocalTarget targets;
    private final IdleRendezvous idle;
    /** A thread serves each channel, and opening one costs a client next to nothing. */
    private final Semaphore channels;

    private final CoreStreams streams;
    private final LayerLoop<HostInput, HostEffect> loop;
    private final Map<String, Hosted> hosted = new ConcurrentHashMap<>();

    /** @param handler takes the streams of a feature's service, which has no target port */
    private record Hosted(
            ExposedService service,
            ServiceAddress address,
            Reachability reachability,
            Optional<Consumer<ByteStream>> handler) {}

    HostService(
            HostCore core,
            CoreRunner runner,
            StreamDialer dialer,
            LocalTarget targets,
            IdleRendezvous idle,
            int maxChannels) {
        this.idle = idle;
        this.channels = new Semaphore(maxChannels);
        this.dialer = dialer;
        this.targets = targets;
        this.streams = new CoreStreams(this::tell);
        this.loop = runner.start(core, this, new HostInput.Tick());
    }

    void tell(HostInput input) {
        loop.tellSurely(input);
    }

    void expose(ExposedService service, IdentityKey key, Optional<Consumer<ByteStream>> handler) {
        hosted.put(
                service.id(),
                new Hosted(
                        service, ServiceKeys.postQuantumAddress(key), new Reachability(service.id(), 0, 0), handler));
        // A feature's streams have no flow control of their own, which channels need.
        tell(new HostInput.Expose(service, key, handler.isEmpty()));
    }

    void withdraw(String id) {
        hosted.remove(id);
        tell(new HostInput.Withdraw(id));
    }

    ExposeHandler.View view(ExposedService service) {
        Hosted one = hosted.get(service.id());
        return one == null
                ? new ExposeHandler.View(service, "", "", 0, 0)
                : new ExposeHandler.View(
                        service,
                        ServiceAddress.of(one.address().key()).text(),
                        one.address().text(),
                        one.reachability().introductionPoints(),
                        one.reachability().directories());
    }

    boolean hostsAny() {
        return !hosted.isEmpty();
    }

    boolean needsIntroductionPoints() {
        return hosted.values().stream()
                .filter(it -> it.handler().isEmpty())
                .map(Hosted::reachability)
                .anyMatch(Reachability::needsIntroductionPoints);
    }

    @Override
    public void carryOut(HostEffect effect) {
        switch (effect) {
            case RequestEffect.Open it -> streams.open(it.stream(), () -> open(it));
            case StreamEffect it -> streams.carryOut(it);
            // On a thread of its own: it lasts as long as the connection.
            case HostEffect.Serve it ->
                streams.release(it.stream()).thenAccept(stream -> CoreStream.THREADS.execute(() -> serve(stream, it)));
            case Reachability it ->
                hosted.computeIfPresent(
                        it.id(), (id, old) -> new Hosted(old.service(), old.address(), it, old.handler()));
            case HostEffect.Setback it ->
                LOG.debug("{}: {}", it.what(), it.why().sentence());
        }
    }

    private ByteStream open(RequestEffect.Open wanted) throws StreamFailure {
        ByteStream stream = dialer.open(wanted);
        if (wanted.purpose() == CircuitPurpose.SERVICE_INTRODUCTION) {
            stream.onDrain(() -> tell(new HostInput.Draining(wanted.stream())));
        }
        return stream;
    }

    private void serve(FramedStream stream, HostEffect.Serve client) {
        ByteStream records = new SealedStream(stream, client.keys());
        ByteStream sealed = client.multiplexed()
                ? new SharedRendezvous(
                                records, Optional.of((port, channel) -> accept(client.service(), port, channel)), idle)
                        .start()
                : records;
        Hosted entry = hosted.get(client.service().id());
        if (entry == null) {
            LocalTarget.refuse(sealed);
        } else {
            entry.handler()
                    .ifPresentOrElse(
                            handler -> handler.accept(sealed),
                            () -> forward(sealed, client.service(), client.purpose()));
        }
    }

    /** Not once the service is withdrawn, or has other clients. */
    private boolean accept(ExposedService service, int port, ByteStream channel) {
        Hosted entry = hosted.get(service.id());
        if (entry == null || !entry.service().equals(service) || !channels.tryAcquire()) {
            return false;
        }
        CoreStream.THREADS.execute(() -> {
            try {
                forward(channel, service, HostEffect.Purpose.of(port, service));
            } finally {
                channels.release();
            }
        });
        return true;
    }

    private void forward(ByteStream sealed, ExposedService service, HostEffect.Purpose purpose) {
        switch (purpose) {
            case CONNECTION -> targets.open(sealed, service);
            case FURTHER_LEG -> targets.join(sealed, service.id());
            case UNKNOWN_PORT -> LocalTarget.refuse(sealed);
        }
    }

    @Override
    public void close() {
        loop.close();
        streams.close();
    }
}
