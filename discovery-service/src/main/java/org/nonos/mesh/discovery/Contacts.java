package org.nonos.mesh.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.discovery.DiscoveryEffect.Changed;
import org.nonos.mesh.discovery.DiscoveryEffect.Refused;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.DialScope;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.link.LinkEnd;

/** The nodes that are known and the links that stand, whichever channel brought them. */
final class Contacts {

    static final long LINK_LOSS_GRACE_MILLIS = 300_000;
    static final long EXPIRY_CHECK_MILLIS = 15_000;
    static final long LARGE_MESH_EXPIRY_CHECK_MILLIS = 600_000;

    /** A link that is older was not made for one circuit. */
    static final long LASTING_LINK_MILLIS = 1_800_000;

    private final SelfStatement self;
    private final RecordTable table;
    private final RememberedPeers remembered;
    private final DialPlanner dials;
    private final Dialler dialler;
    private final Alarms alarms;
    private final NewsBudget news;
    private final Departures departures;
    private final boolean dialsAnyAddress;
    private final DiallablePeers diallable;
    private final MissedPeers missed;
    private final TokenBucket events = new TokenBucket(5, 50, 0);
    private final Periodic expiry = new Periodic(EXPIRY_CHECK_MILLIS, LARGE_MESH_EXPIRY_CHECK_MILLIS);

    /** This is the newest link's peer, if that link has ended an outage. */
    private @Nullable NodeId endedOutage;

    Contacts(
            SelfStatement self,
            RecordTable table,
            RememberedPeers remembered,
            DiallablePeers diallable,
            DialPlanner dials,
            Dialler dialler,
            Alarms alarms,
            DiscoverySettings settings) {
        DiscoveryLimits limits = settings.limits();
        this.dialsAnyAddress = settings.dialDistantPrivateAddresses();
        this.diallable = diallable;
        this.missed = new MissedPeers(diallable, dials, table, settings.targetLinks());
        this.self = self;
        this.table = table;
        this.remembered = remembered;
        this.dials = dials;
        this.dialler = dialler;
        this.alarms = alarms;
        this.news = new NewsBudget(limits.maxRecords());
        this.departures = new Departures(limits.maxRecords());
    }

    @Nullable
    KnownNode get(NodeId id) {
        return table.get(id);
    }

    boolean isLinked(NodeId id) {
        return dials.link(id) != null;
    }

    /** There is a link, and the peer dialled it. */
    boolean isInbound(NodeId id) {
        DialPlanner.Link link = dials.link(id);
        return link != null && link.inbound();
    }

    /** There is a link, and it does not show where the peer is. */
    boolean isCarried(NodeId id) {
        DialPlanner.Link link = dials.link(id);
        return link != null && link.host().isEmpty();
    }

    /** Returns the address of a linked peer, or an empty text if the link does not show one. */
    String hostOf(NodeId id) {
        DialPlanner.Link link = dials.link(id);
        return link == null ? "" : link.host();
    }

    /** There is a link, made to see whether the peer is in another part of the mesh. */
    boolean isProbed(NodeId id) {
        return dials.isProbed(id);
    }

    /** Returns whether this node remembers a link with that one. */
    boolean isFormerPeer(NodeId id) {
        RememberedPeer peer = remembered.get(id);
        return peer != null && peer.lastLinkedAtMillis() > 0;
    }

    /** Returns whether a link with this node, which is about to come up, shows that an outage is over. */
    boolean endsOutage(NodeId id) {
        return missed.endsOutage(id);
    }

    /** Returns whether this node keeps dialling that one at a steady pace. */
    boolean isSought(NodeId id, long nowMillis) {
        return missed.isSought(id, nowMillis);
    }

    /** Returns whether the link with this node, which has just come up, has ended an outage. */
    boolean hasEndedOutage(NodeId id) {
        return id.equals(endedOutage);
    }

    /** Whether a first record is worth passing on: full tables would hand those that they evict to each other without end. */
    boolean hasRoomFor(KnownNode node) {
        return !table.isFull(node.bucket);
    }

    boolean isLargeMesh() {
        return table.isLargeMesh();
    }

    /** A newer record of it has come. */
    void heard(NodeId id) {
        dials.heard(id);
    }

    /** It is somewhere else now, or this node is. */
    void retry(NodeId id, Clocks now) {
        dials.retry(id, now.steadyMillis());
        dialler.replan();
    }

    /** Dials a node that is missed or has asked for it, even if there are links enough. */
    void dialOnce(NodeId id, long nowMillis) {
        dials.once(id, nowMillis);
        dialler.replan();
    }

    /** A punch has taken the place of any dial, so the link that is about to come up does not show that the node can be dialled. */
    void punched(NodeId id, long nowMillis) {
        dials.failed(id, nowMillis);
    }

    /** Whether a dial of discovery's own is under way. */
    boolean isDialled(NodeId id) {
        return dials.isPending(id);
    }

    Set<NodeId> linked() {
        return dials.linked();
    }

    /** So many of those that are known. */
    List<NodeId> some(int count) {
        return table.all().stream().limit(count).map(node -> node.id).toList();
    }

    /** A known node was heard by beacon for the first time. */
    void firstBeacon() {
        table.firstBeacon();
    }

    /** Nodes that were heard by beacon: how crowded the local network is. */
    int domainNodes() {
        return table.heardByBeacon();
    }

    /** It has the links it wants, or all that it can hope for. */
    boolean isSettled() {
        return dials.isSettled();
    }

    /** Whether news of that node may make this one speak sooner. */
    boolean isNewsworthy(NodeId node, Clocks now) {
        return news.allows(node, now.steadyMillis());
    }

    /** Puts a new node into the table; false when the table has no place for it. */
    boolean admit(KnownNode node, Clocks now, Effects<DiscoveryEffect> out) {
        Optional<KnownNode> gone = table.insert(node);
        if (gone.isPresent() && gone.get() == node) {
            out.add(new Refused("table-full"));
            return false;
        }
        if (dialsAnyAddress) {
            node.dialAnyAddress();
        }
        departures.restore(node);
        gone.ifPresent(victim -> forget(victim, out));
        learnt(node.id, now);
        linkStands(node, now, out);
        dialler.replan();
        changed(node, out);
        if (events.take(now.steadyMillis())) {
            String address = node.id.onionAddress().text();
            String channel = node.view().channel().id();
            out.add(new DiscoveryEffect.Event("node-discovered", Map.of("node", address, "channel", channel)));
        }
        return true;
    }

    /** There is a node that could be dialled. */
    void learnt(NodeId node, Clocks now) {
        dials.learnt(Objects.requireNonNull(self.self()), node, now.steadyMillis());
    }

    void changed(KnownNode node, Effects<DiscoveryEffect> out) {
        out.add(new Changed(node.view()));
    }

    private void forget(KnownNode node, Effects<DiscoveryEffect> out) {
        if (!remembered.contains(node.id)) {
            dials.forget(node.id);
        }
        news.forget(node.id);
        departures.note(node);
        out.add(new DiscoveryEffect.Removed(node.id));
    }

    /** The operator wants a link to it, and to try again in the next run if none comes about. */
    void wanted(KnownNode node, NodeRecord record, Clocks now, Effects<DiscoveryEffect> out) {
        node.vouch(record.facts().endpoints(), DialScope.ANY);
        changed(node, out);
        remembered.keep(new RememberedPeer(node.id, node.dialEndpoints(), record.encode(), 0), out);
        diallable.invited(node.id, record.facts().endpoints(), out);
        if (!isLinked(node.id)) {
            dials.wanted(node.id, now.steadyMillis());
            dialler.replan();
        }
    }

    // Links

    void linkUp(DiscoveryInput.LinkUp it, Clocks now, Effects<DiscoveryEffect> out) {
        KnownNode node = table.get(it.peer());
        String host = SourceAddress.host(it.remoteAddress());
        List<String> endpoints = new ArrayList<>();
        if (!it.inbound() && !Carrier.carries(it.remoteAddress())) {
            endpoints.add(it.remoteAddress());
        }
        for (String text : it.endpoints()) {
            SourceAddress.resolve(text, host).asOptional().ifPresent(e -> endpoints.add(e.text()));
        }
        String bucket = node == null ? "link" : node.bucket;
        endedOutage = endsOutage(it.peer()) ? it.peer() : null;
        if (endedOutage != null) {
            dials.retryAll(now.steadyMillis());
        }
        dials.up(it.peer(), new DialPlanner.Link(now.steadyMillis(), host, it.inbound(), endpoints, bucket));
        alarms.linked();
        missed.linked(it.peer());
        dialler.replan();
        if (node != null) {
            List<String> before = node.dialEndpoints();
            linkStands(node, now, out);
            if (!before.equals(node.dialEndpoints())) {
                changed(node, out);
            }
        }
    }

    /** If there is a link to it, what is known of the node and what the link shows come together. */
    void linkStands(KnownNode node, Clocks now, Effects<DiscoveryEffect> out) {
        DialPlanner.Link link = dials.link(node.id);
        if (link == null) {
            return;
        }
        node.linked(true);
        node.seenAt(link.host());
        node.vouch(KnownNode.parse(link.endpoints()), NearbyHosts.scopeOf(link.host()));
        link.endpoints().stream()
                .findFirst()
                .flatMap(first -> Endpoint.parse(first).asOptional())
                .ifPresent(first -> node.proven(first.resolve(link.host())));
        if (!node.isGuest() && isWorthRemembering(node.id, link, now)) {
            remember(node, now, out);
            if (!link.inbound() && dials.isChosen(node.id)) {
                diallable.dialled(node.id, out);
            }
        }
    }

    /** Links that relays make for circuits would cost a write each, and push out the peers beyond a partition. */
    private boolean isWorthRemembering(NodeId peer, DialPlanner.Link link, Clocks now) {
        return !isLargeMesh()
                || dials.isChosen(peer)
                || remembered.size() < RecordTable.LARGE_MESH_NODES
                || now.steadyMillis() - link.sinceMillis() >= LASTING_LINK_MILLIS;
    }

    private void remember(KnownNode node, Clocks now, Effects<DiscoveryEffect> out) {
        NodeRecord record = node.record();
        byte[] bytes = record == null ? new byte[0] : record.encode();
        remembered.keep(new RememberedPeer(node.id, node.dialEndpoints(), bytes, Math.max(0, now.wallMillis())), out);
    }

    void linkDown(NodeId peer, LinkEnd reason, Clocks now, Effects<DiscoveryEffect> out) {
        dials.down(peer, now.steadyMillis());
        missed.lost(peer, reason, now.steadyMillis());
        KnownNode node = table.get(peer);
        if (node != null && node.isGuest()) {
            table.remove(peer);
            forget(node, out);
        } else if (node != null) {
            node.linked(false);
            if (!isLargeMesh()) {
                node.markAbsent();
                node.expireBy(now.wallMillis() + LINK_LOSS_GRACE_MILLIS);
            }
        } else if (!remembered.contains(peer)) {
            dials.forget(peer);
        }
        if (dials.linkCount() == 0) {
            alarms.alone(now.steadyMillis());
        }
        dialler.replan();
    }

    /** The gateway went, or is another: no link of before stands. */
    void dropLinks(Clocks now, Effects<DiscoveryEffect> out) {
        List.copyOf(dials.linked()).forEach(peer -> linkDown(peer, LinkEnd.SHUTTING_DOWN, now, out));
        dials.clear();
    }

    void dialFailed(NodeId peer, LinkEnd reason, Clocks now) {
        missed.failed(peer, reason, now.steadyMillis());
        dials.failed(peer, now.steadyMillis());
        dialler.replan();
    }

    // What falls due

    void work(Clocks now, Effects<DiscoveryEffect> out) {
        if (expiry.due(now.steadyMillis(), isLargeMesh())) {
            table.removeExpired(now.wallMillis()).forEach(node -> forget(node, out));
            departures.removeExpired(now.wallMillis());
        }
        missed.due(dialler::canDial, now.steadyMillis()).forEach(peer -> dialOnce(peer, now.steadyMillis()));
        dialler.work(now.steadyMillis(), out);
    }

    long nextMillis(Clocks now) {
        return Math.min(
                Math.min(missed.nextMillis(), expiry.nextMillis(now.steadyMillis())),
                dialler.nextMillis(now.steadyMillis()));
    }
}
