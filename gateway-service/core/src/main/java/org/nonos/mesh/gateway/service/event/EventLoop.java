package org.nonos.mesh.gateway.service.event;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.nonos.mesh.gateway.event.EventCore;
import org.nonos.mesh.gateway.event.EventEffect;
import org.nonos.mesh.gateway.event.EventInput;
import org.nonos.mesh.gateway.event.EventLimits;
import org.nonos.mesh.gateway.event.Journal;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.LinkListener;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.NodeClock;
import org.nonos.mesh.kit.loop.CoreLoop;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.link.LinkMessage;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** Runs the {@link EventCore} with its store, and connects it to the links and to gossip. */
public final class EventLoop implements LinkListener, EffectHandler<EventEffect>, AutoCloseable {
    private static final int MAX_WAITING_INPUTS = 16_384;
    private static final int MAX_WAITING_FRAME_BYTES = 16 << 20;
    /** Small frames count as this much, so that peers can take only a quarter of the queue. */
    private static final int MIN_FRAME_BYTES = 4_096;

    private static final long TICK_MILLIS = 1_000;
    static final long ANSWER_MILLIS = 10_000;
    private static final long FOR_EVER_MILLIS = Duration.ofDays(36_500).toMillis();

    private static final Finding OVERLOADED = Finding.warning(
            "GATEWAY-EVENTS-OVERLOADED",
            "Events arrived faster than the gateway could store them, and some requests were refused.",
            "If this continues, check the speed and the free space of the disk.");

    private final Parts parts;
    private final EventFindings findings;
    private final Journal journal;
    private final LayerLoop<EventInput, EventEffect> loop;
    private final Semaphore frameRoom = new Semaphore(MAX_WAITING_FRAME_BYTES);
    private final Sinks.Many<Long> visibleIds = Sinks.many().replay().latest();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("mesh-gateway-events").daemon(true).factory());
    private long visibleId;
    private long announcedId;

    record Parts(
            Store store,
            EventLimits limits,
            HybridIdentity identity,
            Links links,
            EventCore.Surroundings mesh,
            GossipClient gossip,
            NodeClock clock,
            Refusals refusals,
            Findings findings,
            long answerMillis) {}

    EventLoop(Parts parts, RandomGenerator random) {
        this.parts = parts;
        this.findings = new EventFindings(parts.findings());
        Clocks now = new Clocks(parts.clock().getAsLong(), TimeUnit.NANOSECONDS.toMicros(System.nanoTime()));
        journal = new Journal(
                parts.store(),
                parts.limits(),
                EventBus.unseenWhileStopped(),
                parts.clock().check()::confirms,
                now);
        EventCore core =
                new EventCore(parts.identity(), random, journal, parts.store(), parts.limits(), parts.mesh(), now);
        LayerCore<EventInput, EventEffect> counting = (input, clocks, out) -> {
            if (input instanceof EventInput.FrameIn frame) {
                frameRoom.release(costOf(frame.payload()));
            }
            core.step(input, clocks, out);
        };
        String name = Layer.GATEWAY.id();
        loop = new LayerLoop<>(
                name,
                new CoreLoop<>(
                        name, counting, parts.clock(), this, parts.store(), parts.findings(), MAX_WAITING_INPUTS),
                parts.refusals(),
                parts.findings(),
                OVERLOADED);
    }

    EventLoop start() {
        journal.damagedAt(damagedAtMillis());
        loop.start();
        timer.scheduleWithFixedDelay(new PeriodicTask(this::tick), 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
        return this;
    }

    /** The ticks leave room in the queue, because they would otherwise fill it while the disk is full. */
    private void tick() {
        if (loop.waiting() < MAX_WAITING_INPUTS / 2) {
            loop.offer(new EventInput.Tick(damagedAtMillis()));
        }
    }

    private long damagedAtMillis() {
        return parts.store().lastDamage().map(Store.Damage::foundAtMillis).orElse(0L);
    }

    Journal journal() {
        return journal;
    }

    /** Returns the rows for readers. A read that meets damage records the loss at once, so that its gap comes before the later events. */
    Rows rows() {
        return new Rows() {
            @Override
            public Optional<byte[]> get(String table, byte[] key) {
                return noticingDamage(parts.store().get(table, key));
            }

            @Override
            public List<Write> after(String table, byte[] afterKey, int limit) {
                return noticingDamage(parts.store().after(table, afterKey, limit));
            }
        };
    }

    private <T> T noticingDamage(T read) {
        journal.damagedAt(damagedAtMillis());
        return read;
    }

    /** Emits the newest id that readers may have, at once and whenever it rises. */
    Flux<Long> visibleIds() {
        return visibleIds.asFlux().onBackpressureLatest();
    }

    /** Returns false if the queue is full. */
    boolean offer(EventInput input) {
        return loop.offer(input);
    }

    /** Waits for as long as the disk needs. An input that has timed out stays queued, so a caller that tried again would store it twice. */
    <A> CompletableFuture<A> askWithoutTimeout(Function<Ask<A>, EventInput> question) {
        return loop.ask(question, FOR_EVER_MILLIS);
    }

    /** Asks for a caller of the admin API. The answer comes once everything on which it rests is on the disk. */
    <A> Mono<A> call(Function<Ask<A>, EventInput> question) {
        // A cancelled future would never give back its place among the loop's open questions.
        return Mono.fromFuture(() -> loop.ask(question, parts.answerMillis()), true)
                .onErrorMap(CallFailure::of)
                .subscribeOn(Schedulers.boundedElastic())
                .publishOn(Schedulers.boundedElastic());
    }

    @Override
    public void linkUp(Link link) {
        tellSurely(new EventInput.LinkUp(link.peer()));
    }

    @Override
    public void linkDown(Link link, LinkEnd reason) {
        tellSurely(new EventInput.LinkDown(link.peer()));
    }

    void tellSurely(EventInput input) {
        loop.tellSurely(input);
    }

    @Override
    public void events(Link link, byte[] payload) {
        if (!frameRoom.tryAcquire(costOf(payload))) {
            parts.refusals().count("event-frame-dropped");
        } else if (!loop.offer(new EventInput.FrameIn(link.peer(), payload))) {
            frameRoom.release(costOf(payload));
            parts.refusals().count("event-frame-dropped");
        }
    }

    private static int costOf(byte[] payload) {
        return Math.max(MIN_FRAME_BYTES, payload.length);
    }

    @Override
    public void carryOut(EventEffect effect) {
        switch (effect) {
            case EventEffect.Persist _ -> {}
            case EventEffect.Answer<?> it -> it.deliver();
            case EventEffect.SendFrame it ->
                parts.links()
                        .find(it.peer())
                        .ifPresent(link -> link.send(new Frame(
                                Layer.GATEWAY,
                                LinkMessage.EVENTS.wireNumber(),
                                it.message().encode())));
            // The links deliver the event even if gossip refuses it.
            case EventEffect.Gossip it ->
                parts.gossip().publish(GossipKind.OPERATOR_EVENT, it.event().encode(), _ -> {});
            case EventEffect.SealSoon _ -> tellSurely(new EventInput.Seal());
            case EventEffect.RepairSoon it -> tellSurely(it.input());
            case EventEffect.Visible it -> visibleId = it.id();
            case EventEffect.ExpiredUndelivered it -> findings.expiredUndelivered(it.events());
            case EventEffect.ClockDoubted it -> findings.clockDoubted(it.doubt());
            case EventEffect.Refused it -> parts.refusals().count(it.reason());
        }
    }

    @Override
    public void flush() {
        if (visibleId > announcedId) {
            announcedId = visibleId;
            visibleIds.emitNext(visibleId, Sinks.EmitFailureHandler.FAIL_FAST);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        loop.close();
        parts.store().close();
    }
}
