package org.nonos.mesh.gateway.service.member;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.member.AboutExchange;
import org.nonos.mesh.gateway.member.Ground;
import org.nonos.mesh.gateway.member.InvitationTable;
import org.nonos.mesh.gateway.member.MemberEndpoints;
import org.nonos.mesh.gateway.member.Presence;
import org.nonos.mesh.gateway.member.PresenceTable;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.LinkListener;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.link.LinkMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Follows the members' links off the event loops, redials missing members, and keeps the table in the file {@code members}. It is safe for all threads. */
public final class MemberService implements LinkListener, FindingSource, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberService.class);
    private static final long SAVE_SECONDS = 10;
    private static final long COMPARE_SECONDS = 15;
    private static final String MEMBERS_FILE = "members";
    private static final String INVITATIONS_FILE = "invitations";

    private final Parts parts;
    private final Links links;
    private final PresenceTable table;
    private final InvitationTable invitations;

    /** Has the links of members that the table knows of. */
    private final Set<Link> followed = new HashSet<>();

    private final ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().name("mesh-gateway-members").daemon(true).factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private volatile List<PresenceTable.Listed> latest = List.of();
    private Set<NodeId> toldRetired = Set.of();
    private long savedSerial;
    private long savedInvitationsSerial;
    private boolean started;
    private boolean closed;

    record Parts(
            Links links,
            MemberGrounds grounds,
            PeerNames names,
            Path folder,
            AboutExchange<Link> abouts,
            LongSupplier wallMillis,
            MemberMetrics metrics,
            Consumer<Set<NodeId>> retired,
            Mono<Set<NodeId>> differingPeers) {}

    MemberService(Parts parts) {
        this.parts = parts;
        this.links = parts.links();
        this.invitations = parts.grounds().invitations();
        this.table = new PresenceTable(new MemberLog(parts.names(), () -> now().steadyMillis()));
    }

    /** The temporary node of a command never starts this service. */
    synchronized void start() {
        started = true;
        restore(MEMBERS_FILE, saved -> table.restore(saved, now()));
        restore(INVITATIONS_FILE, invitations::restore);
        worker.scheduleWithFixedDelay(
                new PeriodicTask(this::compareRoots), COMPARE_SECONDS, COMPARE_SECONDS, TimeUnit.SECONDS);
        worker.scheduleWithFixedDelay(new PeriodicTask(() -> step(this::tick)), 1, 1, TimeUnit.SECONDS);
        worker.scheduleWithFixedDelay(
                new PeriodicTask(() -> step(this::saveQuietly)), SAVE_SECONDS, SAVE_SECONDS, TimeUnit.SECONDS);
    }

    private void restore(String name, Consumer<byte[]> reader) {
        Path file = parts.folder().resolve(name);
        try {
            if (Files.exists(file)) {
                reader.accept(Files.readAllBytes(file));
            }
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be read, so this node does not know which members are missing: {}",
                    file,
                    e.getMessage());
        }
    }

    private void compareRoots() {
        if (latest.stream().anyMatch(it -> it.row().presence() == Presence.LINKED)) {
            parts.differingPeers().subscribe(differing -> submit(() -> table.rootsCompared(differing, now())));
        }
    }

    private void tick() {
        update();
        table.takeDials(now())
                .forEach(member -> links.redial(member.node(), MemberEndpoints.toRedial(member, links.endpoints())));
    }

    private void update() {
        Map<NodeId, Set<Ground>> members = parts.grounds().current();
        links.expect(members.keySet());
        table.expect(members, now());
        followed.removeIf(link -> !table.follows(link.peer()));
        links.all().forEach(this::follow);
        Set<NodeId> retired = table.retired();
        invitations.makeRoom(retired);
        if (!retired.equals(toldRetired)) {
            toldRetired = retired;
            parts.retired().accept(retired);
        }
        latest = table.list(now());
        parts.metrics().update(latest, parts.names().all());
    }

    /** A node can become a member while it is linked, for example when its key report arrives. */
    private void follow(Link link) {
        if (link.isUp() && table.follows(link.peer()) && followed.add(link)) {
            Optional<Endpoint> remote = Endpoint.parse(link.remoteAddress())
                    .asOptional()
                    .filter(_ -> link.carrier().isEmpty());
            // A dial cannot restore a link through two routers, and could disturb the next punch.
            table.linkUp(
                    link.peer(),
                    link.punched() ? List.of() : MemberEndpoints.of(remote, !link.inbound(), link.endpoints()),
                    links.endpoints(),
                    // A node can become a member long after its link has begun, as when the operator names it.
                    new Clocks(link.establishedAtMillis(), now().steadyMicros()));
            parts.abouts().heardOn(link).ifPresent(about -> table.heard(link.peer(), about));
            link.watch();
            tell(link);
            showInvitation(link);
        }
    }

    /** The invitation would tell the inviter which person runs a node that hides behind an overlay. */
    private void showInvitation(Link link) {
        invitations
                .claimFor(link.peer())
                .filter(_ -> link.carrier().isEmpty())
                .ifPresent(claim -> link.send(new Frame(Layer.GATEWAY, LinkMessage.INVITED.wireNumber(), claim)));
    }

    @Override
    public void invited(Link link, byte[] payload) {
        invitations.claimed(link.peer(), payload, parts.wallMillis().getAsLong());
    }

    /** Makes every node that joins with this invitation a member. It may wait for the disk. */
    public void issued(String invitation) {
        step(() -> {
            invitations.issued(invitation);
            saveQuietly();
        });
    }

    /** Makes the node that has issued this invitation a member, and tells it so. It may wait for the disk. */
    public void accepted(String pasted) {
        step(() -> {
            if (started) {
                invitations.accepted(pasted);
                followed.forEach(this::showInvitation);
                update();
                saveQuietly();
            }
        });
    }

    private void tell(Link link) {
        parts.abouts()
                .tell(link)
                .ifPresent(payload -> link.send(new Frame(Layer.GATEWAY, LinkMessage.ABOUT.wireNumber(), payload)));
    }

    @Override
    public void linkUp(Link link) {
        submit(() -> follow(link));
    }

    @Override
    public void linkDown(Link link, LinkEnd reason) {
        submit(() -> {
            parts.abouts().forget(link);
            if (followed.remove(link)) {
                // A ban, or a link that has replaced this one, must be known first.
                update();
                if (followed.stream().noneMatch(other -> other.peer().equals(link.peer()))) {
                    table.linkDown(link.peer(), reason, link.goodbye(), now());
                }
            }
        });
    }

    @Override
    public void dialFailed(NodeId peer, LinkEnd reason) {
        submit(() -> table.dialFailed(peer, reason, now()));
    }

    @Override
    public void about(Link link, byte[] payload) {
        parts.abouts()
                .receive(link, payload)
                .ifPresent(about -> submit(() -> {
                    if (!link.isUp()) {
                        parts.abouts().forget(link);
                        return;
                    }
                    table.heard(link.peer(), about);
                    // The release would help to recognise a node that hides behind an overlay, so only its members
                    // learn that.
                    if (link.carrier().isEmpty()) {
                        tell(link);
                    }
                }));
    }

    /** Returns the members in the order of their ids. It may wait for the disk. */
    public synchronized List<PresenceTable.Listed> list() {
        step(this::update);
        return latest;
    }

    /** Returns the member as it was at most a second ago, without waiting. */
    public Optional<PresenceTable.Listed> find(NodeId node) {
        return latest.stream().filter(it -> it.row().node().equals(node)).findFirst();
    }

    /** Retires a member or takes that back, durably. Returns false if the node is no member. */
    public synchronized boolean setRetired(NodeId node, boolean retired) {
        update();
        boolean listed = retired
                ? table.retire(node, now())
                : table.reinstate(node, links.find(node).isPresent(), now());
        save();
        update();
        return listed;
    }

    @Override
    public void refresh(Findings findings) {
        MemberFindings.refresh(
                findings, latest, parts.names().all(), parts.abouts().ownCycleSeconds());
    }

    private Clocks now() {
        return new Clocks(parts.wallMillis().getAsLong(), TimeUnit.NANOSECONDS.toMicros(System.nanoTime()));
    }

    private void submit(Runnable action) {
        worker.execute(new PeriodicTask(() -> step(action)));
    }

    private synchronized void step(Runnable action) {
        if (!closed) {
            action.run();
        }
    }

    private void save() {
        if (table.serial() != savedSerial) {
            DataFolder.replacePrivateFile(parts.folder().resolve(MEMBERS_FILE), table.saved());
            savedSerial = table.serial();
        }
        long serial = invitations.serial();
        if (serial != savedInvitationsSerial) {
            DataFolder.replacePrivateFile(parts.folder().resolve(INVITATIONS_FILE), invitations.saved());
            savedInvitationsSerial = serial;
        }
    }

    private void saveQuietly() {
        try {
            save();
        } catch (StoreException e) {
            LOG.debug("the members are not saved yet: {}", e.getMessage());
        }
    }

    @Override
    public synchronized void close() {
        step(this::saveQuietly);
        closed = true;
        worker.shutdownNow();
    }
}
