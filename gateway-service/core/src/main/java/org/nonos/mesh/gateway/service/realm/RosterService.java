package org.nonos.mesh.gateway.service.realm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.realm.KeyRoster;
import org.nonos.mesh.gateway.realm.RosterExchange;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.LinkListener;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.local.NodeClock;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.link.LinkMessage;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.realm.RosterMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the exchange of key reports off the links' event loops, and keeps the roster in a file. It is safe for all threads. */
final class RosterService implements LinkListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RosterService.class);
    private static final int MAX_WAITING_FRAMES = 512;
    private static final long SAVE_SECONDS = 10;

    private final Links links;
    private final Path file;
    private final NodeClock clock;
    private final Consumer<String> refusals;
    private final KeyRoster roster;
    private final RosterExchange exchange;
    private final Semaphore room = new Semaphore(MAX_WAITING_FRAMES);
    private final ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().name("mesh-gateway-roster").daemon(true).factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private long savedSerial;
    private boolean closed;

    RosterService(Links links, IdentityCustody identity, NodeClock clock, Consumer<String> refusals) {
        this.links = links;
        this.file = identity.folder().path().resolve("realm-members");
        this.clock = clock;
        this.refusals = refusals;
        this.roster = new KeyRoster(links.self(), links.gate().keys(), KeyRoster.MAX_MEMBERS);
        this.exchange = new RosterExchange(roster, identity.key(), this::send, refusals);
    }

    void start(Runnable everySecond) {
        submit(this::restore);
        worker.scheduleWithFixedDelay(
                new PeriodicTask(() -> step(() -> exchange.tick(
                        links.gate().keys(), clock.getAsLong(), clock.check().isConfirmed()))),
                0,
                1,
                TimeUnit.SECONDS);
        worker.scheduleWithFixedDelay(new PeriodicTask(everySecond), 0, 1, TimeUnit.SECONDS);
        worker.scheduleWithFixedDelay(
                new PeriodicTask(() -> step(this::save)), SAVE_SECONDS, SAVE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void linkUp(Link link) {
        submit(() -> exchange.linkUp(link.peer()));
    }

    @Override
    public void linkDown(Link link, LinkEnd reason) {
        submit(() -> exchange.linkDown(link.peer()));
    }

    @Override
    public void roster(Link link, byte[] payload) {
        if (payload.length > RosterMessage.MAX_BYTES || !room.tryAcquire()) {
            refusals.accept("roster-frame-dropped");
            return;
        }
        submit(() -> {
            room.release();
            exchange.received(link.peer(), payload, clock.getAsLong());
        });
    }

    synchronized RealmView view(Optional<String> fileProblem) {
        RealmKeys keys = links.gate().keys();
        roster.use(keys);
        Map<NodeId, List<String>> linked = new HashMap<>();
        links.all().forEach(link -> linked.put(link.peer(), link.realmKeys()));
        linked.values().removeIf(List::isEmpty);
        return new RealmView(keys.fingerprints(), roster.members(linked), !roster.isFull(), fileProblem);
    }

    synchronized boolean isMember(NodeId node) {
        return roster.isMember(node);
    }

    private void submit(Runnable action) {
        worker.execute(new PeriodicTask(() -> step(action)));
    }

    private synchronized void step(Runnable action) {
        if (!closed) {
            action.run();
        }
    }

    private boolean send(NodeId peer, byte[] payload) {
        return links.find(peer)
                .map(link -> link.send(new Frame(Layer.GATEWAY, LinkMessage.ROSTER.wireNumber(), payload)))
                .orElse(false);
    }

    private void restore() {
        try {
            if (Files.exists(file)) {
                roster.restore(Files.readAllBytes(file));
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be read, so the list of members comes from peers alone: {}", file, e.getMessage());
        }
        savedSerial = roster.serial();
    }

    private void save() {
        if (roster.serial() != savedSerial) {
            try {
                DataFolder.replacePrivateFile(file, roster.saved());
                savedSerial = roster.serial();
            } catch (StoreException e) {
                LOG.debug("the list of members is not saved yet: {}", e.getMessage());
            }
        }
    }

    @Override
    public synchronized void close() {
        step(this::save);
        closed = true;
        worker.shutdownNow();
    }
}
