package org.nonos.mesh.gateway.service.event;

import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.event.EventExchange;
import org.nonos.mesh.gateway.event.EventLog;
import org.nonos.mesh.gateway.event.EventMessage;
import org.nonos.mesh.gateway.event.EventRecord;
import org.nonos.mesh.gateway.event.OperatorEventTable.KeptEvent;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.LinkListener;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.link.LinkMessage;
import org.nonos.mesh.protocol.topology.EstablishedNodes;

/** Signs this node's operator events, and keeps them with those that gossip and linked peers bring. Safe for all threads. */
public final class OperatorEventService implements LinkListener, AutoCloseable {
    private static final int MAX_WAITING_FRAMES = 512;

    private final HybridIdentity identity;
    private final Path folder;
    private final Links links;
    private final LongSupplier clock;
    private final Consumer<String> refusals;
    /** Takes verifying and writing off the links' event loops. */
    private final ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().name("mesh-gateway-events").daemon(true).factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    private final Semaphore room = new Semaphore(MAX_WAITING_FRAMES);
    private @Nullable EventExchange exchange;

    /** @param clock since 1970 */
    public OperatorEventService(
            HybridIdentity identity, Path folder, Links links, LongSupplier clock, Consumer<String> refusals) {
        this.identity = identity;
        this.folder = folder;
        this.links = links;
        this.clock = clock;
        this.refusals = refusals;
    }

    /** @throws IllegalArgumentException where a field breaks a limit of {@link OperatorEvent} */
    public OperatorEvent sign(String type, SortedMap<String, String> attributes) {
        return OperatorEvent.sign(identity.classical(), clock.getAsLong(), type, attributes);
    }

    /** Keeps what gossip brings for as long as the watch runs. */
    public Watch<GossipItem> subscribe(GossipClient gossip) {
        return gossip.subscribe(GossipKind.deliveredTo(Layer.GATEWAY), (kind, item) -> {
            if (kind == GossipKind.OPERATOR_EVENT) {
                step((events, now) -> events.gossiped(item.getPayload().toByteArray(), now));
            }
        });
    }

    /** Their events outlast a flood. */
    public void reserveFor(EstablishedNodes established) {
        worker.execute(() -> step((events, _) -> events.log().reserveFor(established)));
    }

    /** Countersigns and stores one of this node's events; waits for the disk. */
    public void keep(OperatorEvent event) {
        step((events, now) -> events.keep(EventRecord.countersign(event, identity), now));
    }

    /** May wait for the disk. */
    public synchronized List<KeptEvent> newestFirst() {
        return exchange().log().newestFirst(clock.getAsLong());
    }

    /** As {@link EventLog#isPostQuantum}. */
    public synchronized boolean isPostQuantum(OperatorEvent event) {
        return exchange().log().isPostQuantum(event);
    }

    @Override
    public void linkUp(Link link) {
        worker.execute(() -> step((events, now) -> events.linkUp(link.peer(), now)));
    }

    @Override
    public void linkDown(Link link, LinkEnd reason) {
        worker.execute(() -> step((events, _) -> events.linkDown(link.peer())));
    }

    @Override
    public void events(Link link, byte[] payload) {
        if (payload.length > EventMessage.MAX_BYTES || !room.tryAcquire()) {
            refusals.accept("event-frame-dropped");
            return;
        }
        worker.execute(() -> {
            room.release();
            step((events, now) -> events.received(link.peer(), payload, now));
        });
    }

    private synchronized void step(BiConsumer<EventExchange, Clocks> action) {
        if (!worker.isShutdown()) {
            action.accept(exchange(), new Clocks(clock.getAsLong(), TimeUnit.NANOSECONDS.toMicros(System.nanoTime())));
        }
    }

    /** Made at first use, so that the start does not wait for stored events to be verified. */
    private synchronized EventExchange exchange() {
        if (exchange == null) {
            worker.scheduleWithFixedDelay(new PeriodicTask(() -> step(EventExchange::tick)), 1, 1, TimeUnit.SECONDS);
            exchange = new EventExchange(new EventLog(identity, new EventFiles(folder)), this::send, refusals);
        }
        return exchange;
    }

    private void send(NodeId peer, byte[] payload) {
        links.find(peer)
                .ifPresent(link -> link.send(new Frame(Layer.GATEWAY, LinkMessage.EVENTS.wireNumber(), payload)));
    }

    @Override
    public synchronized void close() {
        worker.shutdownNow();
    }
}
