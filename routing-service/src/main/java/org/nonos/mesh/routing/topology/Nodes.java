package org.nonos.mesh.routing.topology;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.discovery.CycleAnchor;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.trust.TrustLevel;

/**
 * The other nodes that routing knows, by id. At most {@code limit}: further ones are passed over until others go, except
 * that a linked peer and a node on the roll always have a place (links and the roll have bounds of their own).
 */
public final class Nodes {

    private static final int MAX_ENDPOINTS = 8;

    private final NodeId self;
    private final int limit;
    private final TreeMap<NodeId, Relay> byId = new TreeMap<>();
    /** Where fewer than one hop in so many is listed, who is would be on too many paths. */
    private static final int ROLL_SHARE = 3;

    private long version;
    private boolean rollIsWhole;

    public Nodes(NodeId self, int limit) {
        this.self = self;
        this.limit = limit;
    }

    public Optional<Relay> find(NodeId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Ascending by id, so that what is drawn from it depends on the random source alone. */
    public Collection<Relay> all() {
        return Collections.unmodifiableCollection(byId.values());
    }

    public List<Relay> linked() {
        return byId.values().stream().filter(Relay::linked).toList();
    }

    /** Nodes that can be hops. */
    public int hops() {
        return (int) byId.values().stream().filter(Relay::isHop).count();
    }

    /** Most links are with addresses of one network, as on a machine or at home: the mesh is no wider than that. */
    boolean isLocalMesh() {
        List<Relay> linked = linked();
        return 2 * linked.stream().filter(node -> node.linkIsLocal).count() > linked.size();
    }

    // The roll

    /** Whether the roll is known as widely as others know it, so that relays may be drawn from it. */
    public boolean rollServes() {
        return rollIsWhole
                && ROLL_SHARE * byId.values().stream().filter(Relay::isListed).count() >= hops();
    }

    /** @param whole as far as peers could tell */
    public void rollIsWhole(boolean whole) {
        rollIsWhole = whole;
    }

    void listed(RollLine line) {
        Relay node = place(line.node(), true);
        if (node != null) {
            version += node.isHop() ? 0 : 1;
            node.line = line;
            node.lineSubnet = Subnet.ofEndpoint(line.endpoint().text()).orElse(null);
        }
    }

    void unlisted(NodeId id) {
        Relay node = byId.get(id);
        if (node != null) {
            version++;
            node.line = null;
            forgetIfIdle(node);
        }
    }

    /** Moves when a hop comes or goes, or when trust's verdict or an introducer changes. */
    public long version() {
        return version;
    }

    public void record(NodeId id, byte[] onionKey, List<String> endpoints) {
        Relay node = place(id, false);
        if (node != null) {
            version += node.onionKey == null ? 1 : 0;
            node.onionKey = onionKey.clone();
            node.endpoints = endpoints.stream().limit(MAX_ENDPOINTS).toList();
            node.recordSubnet = endpoints.stream()
                    .map(Subnet::ofEndpoint)
                    .flatMap(Optional::stream)
                    .findFirst()
                    .orElse(null);
        }
    }

    /** What else the record says: whether the node dials for others, and which relays are its doors. */
    public void describe(NodeId id, byte[] signedRecord, boolean dials, List<NodeId> doors) {
        Relay node = byId.get(id);
        if (node != null) {
            node.signedRecord = signedRecord;
            node.dials = dials;
            node.doors = List.copyOf(doors);
        }
    }

    /** Who told us of a node whose record we hold. */
    public void introduced(NodeId id, NodeId introducer) {
        Relay node = byId.get(id);
        if (node != null && !introducer.equals(node.introducer)) {
            version++;
            node.introducer = introducer;
        }
    }

    public void anchor(NodeId id, CycleAnchor anchor) {
        Relay node = byId.get(id);
        if (node != null) {
            node.anchor = anchor;
        }
    }

    public void recordGone(NodeId id) {
        Relay node = byId.get(id);
        if (node != null) {
            version++;
            node.onionKey = null;
            node.anchor = null;
            node.recordSubnet = null;
            node.signedRecord = new byte[0];
            node.doors = List.of();
            node.endpoints = List.of();
            forgetIfIdle(node);
        }
    }

    public void linkUp(NodeId id, String remoteAddress) {
        Relay node = place(id, true);
        if (node != null) {
            node.linked = true;
            node.linkSubnet = Subnet.ofEndpoint(remoteAddress).orElse(null);
            node.linkIsLocal = Endpoint.parse(remoteAddress)
                    .asOptional()
                    .filter(RollLine::isAddress)
                    .filter(endpoint -> AddressGroup.of(endpoint).isEmpty())
                    .isPresent();
        }
    }

    public void linkDown(NodeId id) {
        Relay node = byId.get(id);
        if (node != null) {
            node.linked = false;
            node.linkSubnet = null;
            node.rttMicros = 0;
            node.bytesPerSecond = 0;
            forgetIfIdle(node);
        }
    }

    public void allLinksDown() {
        linked().forEach(node -> linkDown(node.id()));
    }

    public void quality(NodeId id, long rttMicros, long bytesPerSecond) {
        Relay node = byId.get(id);
        if (node != null && node.linked) {
            node.rttMicros = rttMicros;
            node.bytesPerSecond = bytesPerSecond;
        }
    }

    public void trust(NodeId id, TrustLevel verdict, double score) {
        Relay node = place(id, false);
        if (node != null) {
            version += node.verdict == verdict ? 0 : 1;
            node.verdict = verdict;
            node.score = Math.clamp(score, 0.0, 1.0);
            node.scored = true;
        }
    }

    private @Nullable Relay place(NodeId id, boolean always) {
        if (id.equals(self) || (!always && byId.size() >= limit && !byId.containsKey(id))) {
            return null;
        }
        return byId.computeIfAbsent(id, Relay::new);
    }

    private void forgetIfIdle(Relay node) {
        if (node.isForgettable()) {
            byId.remove(node.id());
        }
    }
}
