package org.nonos.mesh.gateway.service.forwarding;

import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.forwarding.ForwardingCore;
import org.nonos.mesh.gateway.forwarding.ForwardingEffect;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.LinkListener;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the forwarding plane on one of the threads that read links, so that a cell from a link of that thread passes
 * without being handed over; links of other threads, and streams, hand theirs over in batches. The inbox is bounded by
 * what feeds it: a link stops being read at 256 cells that wait here, and a stream sends no more than it has leave for.
 */
public final class ForwardingLoop implements LinkListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ForwardingLoop.class);
    private static final int BATCH = 256;
    private static final long TICK_MILLIS = 250;

    private final ForwardingCore core;
    private final EventLoop executor;
    private final Consumer<String> refusals;
    private final Queue<Item> inbox = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean awake = new AtomicBoolean();
    private final PlaneLinks links = new PlaneLinks();
    private final PlaneEffects handler;
    private final AtomicLong lastStream = new AtomicLong();
    /** What the step under way wants done; carried out once it is over. */
    private final List<ForwardingEffect> effects = new ArrayList<>();

    private final Effects<ForwardingEffect> out = effects::add;
    private final LongSupplier clock;
    private final long startedAtNanos = System.nanoTime();
    private volatile Counts counts = new Counts(ForwardingCore.Figures.NONE, 0);
    private volatile Map<NodeId, Integer> circuitsByPeer = Map.of();
    private volatile boolean running = true;
    /** When this loop began, by the clock as it was last seen. */
    private long beganAtMillis;

    private long cells;
    private @Nullable Future<?> ticking;

    /** What the plane asks of the rest of the gateway. Called on the loop's thread: it must not block. */
    public interface Outside {
        void toRouting(ForwardingEffect effect);

        default void toTrust(FareCount count) {}

        /** This node's end of a stream that someone has opened here; null when there is no such service. */
        @Nullable
        StreamSide serve(long stream, String service);

        void penalise(NodeId peer, String reason, int weight);
    }

    /** @param cells moved since the start */
    public record Counts(ForwardingCore.Figures figures, long cells) {

        public int originCircuits() {
            return figures.originCircuits();
        }

        public int relayedCircuits() {
            return figures.relayedCircuits();
        }

        public int streams() {
            return figures.streams();
        }
    }

    private sealed interface Item {}

    private record Input(ForwardingInput input) implements Item {}

    private record Errand(Runnable work) implements Item {}

    private record Arrived(Link link, List<byte[]> cells) implements Item {}

    private record Up(Link link) implements Item {}

    private record Down(Link link) implements Item {}

    /**
     * @param clock since 1970, for the numbers of proof cycles; looked at with each tick, for it may be set. All else goes by
     *     a clock that only goes forward
     */
    public ForwardingLoop(
            ForwardingCore core, EventLoop executor, LongSupplier clock, Consumer<String> refusals, Outside outside) {
        this.core = core;
        this.executor = executor;
        this.clock = clock;
        this.beganAtMillis = clock.getAsLong();
        this.refusals = refusals;
        this.handler = new PlaneEffects(links, outside, refusals, this::submit);
    }

    public void start() {
        ticking = executor.scheduleAtFixedRate(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    public void submit(ForwardingInput input) {
        put(new Input(input));
    }

    /** Wakes the plane once for all of them. */
    void submitAll(List<ForwardingInput> inputs) {
        inputs.forEach(input -> inbox.add(new Input(input)));
        wake();
    }

    /** Runs it on the plane's thread, behind all that was submitted before. */
    void execute(Runnable work) {
        put(new Errand(work));
    }

    /** The plane's thread, for connections whose bytes it carries. */
    public EventLoop eventLoop() {
        return executor;
    }

    /** A number for a stream that this node opens. */
    long newStream() {
        return lastStream.incrementAndGet();
    }

    void register(long stream, StreamSide side) {
        handler.register(stream, side);
    }

    void unregister(long stream) {
        handler.unregister(stream);
    }

    /** One queue for all, the loop's own thread included: what belongs to one stream stays in order. */
    private void put(Item item) {
        inbox.add(item);
        wake();
    }

    private void wake() {
        if (running && awake.compareAndSet(false, true)) {
            executor.execute(this::drain);
        }
    }

    private void drain() {
        awake.set(false);
        takeWaiting();
        pump();
        if (!inbox.isEmpty()) {
            wake();
        }
    }

    private void takeWaiting() {
        for (int i = 0; i < BATCH; i++) {
            Item item = inbox.poll();
            if (item == null) {
                return;
            }
            takeSafely(item);
        }
    }

    private void pump() {
        core.pump(links);
    }

    private long nowMicros() {
        return (System.nanoTime() - startedAtNanos) / 1_000;
    }

    private Clocks clocks() {
        long micros = nowMicros();
        return new Clocks(beganAtMillis + micros / 1_000, micros);
    }

    private void tick() {
        beganAtMillis = clock.getAsLong() - nowMicros() / 1_000;
        takeSafely(new Input(new ForwardingInput.Tick()));
        pump();
        counts = new Counts(core.figures(), cells);
        Map<NodeId, Integer> byPeer = new HashMap<>();
        links.peers().forEach(peer -> byPeer.put(peer, core.circuitsOn(peer)));
        circuitsByPeer = byPeer;
    }

    private void takeSafely(Item item) {
        try {
            take(item);
        } catch (RuntimeException e) {
            LOG.error("forwarding: an input of kind {} failed and is dropped", kind(item), e);
            refusals.accept("forwarding-failure");
        }
    }

    private static String kind(Item item) {
        return item instanceof Input input
                ? input.input().getClass().getSimpleName()
                : item.getClass().getSimpleName();
    }

    private void take(Item item) {
        switch (item) {
            case Input(ForwardingInput input) -> step(input);
            case Errand(Runnable work) -> work.run();
            case Arrived(Link link, List<byte[]> arrived) -> takeCells(link, arrived);
            case Up(Link link) -> {
                links.add(link);
                step(new ForwardingInput.LinkUp(link.peer(), !link.inbound(), link.secret()));
            }
            case Down(Link link) -> {
                if (links.remove(link)) {
                    step(new ForwardingInput.LinkDown(link.peer()));
                }
            }
        }
    }

    private void step(ForwardingInput input) {
        effects.clear();
        core.step(input, clocks(), out);
        carryOut();
    }

    private void takeCells(Link link, List<byte[]> arrived) {
        Clocks clocks = clocks();
        boolean standing = links.stands(link);
        try {
            for (int i = 0; standing && i < arrived.size(); i++) {
                effects.clear();
                core.cell(link.peer(), arrived.get(i), clocks, out);
                carryOut();
            }
        } finally {
            cells += arrived.size();
            link.cellsTaken(arrived.size());
        }
    }

    private void carryOut() {
        for (int i = 0; i < effects.size(); i++) {
            handler.carryOut(effects.get(i));
        }
    }

    @Override
    public void linkUp(Link link) {
        put(new Up(link));
    }

    @Override
    public void linkDown(Link link, LinkEnd reason) {
        put(new Down(link));
    }

    @Override
    public void cells(Link link, List<byte[]> arrived) {
        if (!executor.inEventLoop()) {
            put(new Arrived(link, arrived));
            return;
        }
        // What came before them, the link itself for one, goes before them.
        while (!inbox.isEmpty()) {
            takeWaiting();
        }
        takeSafely(new Arrived(link, arrived));
        if (arrived.size() >= ForwardingCore.BATCH_CELLS) {
            pump();
        } else {
            // The thread first reads the other links that are ready, so each link is written once for all of them.
            wake();
        }
    }

    @Override
    public void writable(Link link) {
        submit(new ForwardingInput.LinkWritable(link.peer()));
    }

    @Override
    public void trickles(Link link) {
        submit(new ForwardingInput.LinkTrickles(link.peer()));
    }

    boolean isOwnLineSlow() {
        return handler.isOwnLineSlow();
    }

    boolean isLineSlow() {
        return handler.isLineSlow();
    }

    /** Answers as {@link ForwardingCore#isRelaying} does, after all inputs that were submitted before. A closed loop never answers. */
    public CompletableFuture<Boolean> isRelaying(String service, long quietMillis) {
        return CompletableFuture.supplyAsync(() -> core.isRelaying(service, quietMillis), this::execute);
    }

    public Counts counts() {
        return counts;
    }

    /** Circuits on the link to a peer, as of the last second. */
    public int circuitsOn(NodeId peer) {
        return circuitsByPeer.getOrDefault(peer, 0);
    }

    @Override
    public void close() {
        running = false;
        Future<?> ticks = ticking;
        if (ticks != null) {
            ticks.cancel(false);
        }
    }
}
