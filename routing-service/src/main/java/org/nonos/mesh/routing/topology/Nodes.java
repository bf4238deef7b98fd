package org.nonos.mesh.routing.topology;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.CycleAnchor;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.SharedValues;

/**
 * The other nodes that routing knows, by id. At most {@code limit}: further ones are passed over until others go, except
 * that a linked peer and a node on the roll always have a place (links and the roll have bounds of their own).
 */
public final class Nodes {

    private static final int MAX_ENDPOINTS = 8;

    private final NodeId self;
    private final Relay own;
    private final int limit;
    private final Map<NodeId, Relay> byId = new HashMap<>();
    private final TreeMap<NodeId, Relay> ascending = new TreeMap<>();
    private final TreeMap<NodeId, Relay> linked = new TreeMap<>();
    /** Where fewer than one hop in so many is listed, who is would be on too many paths. */
    private static final int ROLL_SHARE = 3;

    /** So many are enough whatever their share: records of nodes that have left outlast their lines. */
    private static final int MANY_LISTED = 16;

    /** With fewer verified networks, as in one campus or data centre, nodes count one by one. */
    private static final int MIN_VERIFIED_NETWORKS = 4;

    private final Map<Subnet, Integer> verifiedByNetwork = new HashMap<>();
    private final Map<NodeId, Relay> verified = new TreeMap<>();
    private boolean firstChecksDone;
    private long version;
    private int hops;
    private int listed;
    private int listedRelays;
    private final DoorTable doors;
    private int localLinks;
    private boolean hidden;
    private boolean rollIsWhole;
    private final Set<NodeId> absent = new HashSet<>();
    private final Set<NodeId> absentView = Collections.unmodifiableSet(absent);
    private Set<NodeId> absentListed = Set.of();
    private final Set<NodeId> guests = new HashSet<>();
    private Set<NodeId> banned = Set.of();
    private final Set<NodeId> lapsed = new HashSet<>();
    private long absenceChanges;
    private int absentNetworks;
    private boolean fewRelays;
    private boolean fewHubs;
    private List<NodeId> unconfirmedRelays = List.of();
    private @Nullable NodeId endedOutage;

    public Nodes(NodeId self, int limit) {
        this.self = self;
        this.own = blank(self);
        this.limit = limit;
        this.doors = new DoorTable(limit, id -> id.equals(self) || byId.containsKey(id));
    }

    public Optional<Relay> find(NodeId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** A node to which circuits can lead: its record, its line or its doors are known. May be {@link #own}. */
    public Optional<Relay> hop(NodeId id) {
        if (id.equals(self)) {
            return Optional.of(own).filter(Relay::hasOnionKey);
        }
        return find(id).filter(Relay::isHop).or(() -> doors.find(id).map(_ -> find(id).orElseGet(() -> blank(id))));
    }

    /** Ascending by id, so that what is drawn from it depends on the random source alone. */
    public Collection<Relay> all() {
        return Collections.unmodifiableCollection(ascending.values());
    }

    /** Ascending by id; a view. */
    public Collection<Relay> linked() {
        return Collections.unmodifiableCollection(linked.values());
    }

    /** Returns the linked peers that are not guests, ascending by id. */
    public Stream<Relay> linkedMembers() {
        return linked.values().stream().filter(peer -> !peer.isGuest());
    }

    /** Nodes that can be hops, without guests. */
    public int hops() {
        return hops;
    }

    /** Most links are with addresses of one network, as on a machine or at home: the mesh is no wider than that. */
    boolean isLocalMesh() {
        return 2 * localLinks > linked.size();
    }

    boolean hasPublicLinks() {
        return linked.size() > localLinks;
    }

    // Presence

    /** Those hops of which there is no sign; a view. */
    public Set<NodeId> absent() {
        return absentView;
    }

    /** The hops that are there, and this node. */
    public int meshSize() {
        return hops - absent.size() + 1;
    }

    /** Whether the mesh has fewer nodes than that, or too few of them can carry paths. */
    public boolean isSmallerThan(int smallMeshNodes) {
        return fewHubs || meshSize() < smallMeshNodes;
    }

    /** Whether the roll is too short, without the entries that have not held up, for paths to do without edges. */
    public boolean hasFewRelays() {
        return fewRelays;
    }

    /** Returns the relays of a short roll that count as present although no links lead to them. */
    public List<NodeId> unconfirmedRelays() {
        return unconfirmedRelays;
    }

    void unconfirmedRelays(List<NodeId> relays) {
        unconfirmedRelays = relays;
    }

    void presence(Set<NodeId> nowAbsent, boolean lacksRelays, boolean lacksHubs) {
        Set<NodeId> listedNow = nowAbsent.stream()
                .filter(id -> find(id).filter(Relay::isListed).isPresent())
                .collect(Collectors.toSet());
        absenceChanges += listedNow.equals(absentListed) ? 0 : 1;
        absentListed = listedNow;
        absent.clear();
        absent.addAll(nowAbsent);
        absentNetworks = listedNow.isEmpty()
                ? 0
                : verifiedByNetwork.size()
                        - (int) verified.values().stream()
                                .filter(Relay::isPresent)
                                .map(node -> node.lineSubnet)
                                .distinct()
                                .count();
        fewRelays = lacksRelays;
        fewHubs = lacksHubs;
    }

    /** Returns whether that is news of a node on the roll. Without any link, it is this node that is away. */
    public boolean dialFailed(NodeId id) {
        Relay node = byId.get(id);
        if (node == null || !node.isListed() || node.linked || node.unanswering || linked.isEmpty()) {
            return false;
        }
        version++;
        node.unanswering = true;
        return true;
    }

    /** Returns whether the newest link is with this node, and is either the only one or a link with a node that was missed. */
    public boolean hasEndedOutage(NodeId id) {
        return id.equals(endedOutage);
    }

    /** Grows when a node on the roll is found absent, or is back. */
    long absenceChanges() {
        return absenceChanges;
    }

    public void guest(NodeId id, boolean guest) {
        find(id).filter(node -> node.guest != guest).ifPresent(node -> {
            version++;
            count(node, -1);
            node.guest = guest;
            count(node, 1);
        });
    }

    /** Who is no point or directory of hidden services. A node whose only peers are guests needs them as introduction points. */
    public Stream<NodeId> unfitAsPoints() {
        boolean alone = linked.values().stream().allMatch(Relay::isGuest);
        return Stream.concat(absent.stream(), guests.stream().filter(guest -> !alone || !linked.containsKey(guest)));
    }

    // Address checks

    /** Whether the checks that follow a start are over. */
    public boolean hasChecked() {
        return firstChecksDone && canCheck();
    }

    /** Whether this node can check public addresses just now. */
    public boolean canCheck() {
        return !hidden && hasPublicLinks();
    }

    /** Whether draws go by verified networks. */
    public boolean checksCount() {
        return !hidden && verifiedNetworks() >= MIN_VERIFIED_NETWORKS;
    }

    /** Whether this node has verified about the same nodes as others, so that all find the same directories among them. */
    public boolean checksAreComplete() {
        return firstChecksDone && checksCount();
    }

    public void firstChecksDone() {
        version += firstChecksDone ? 0 : 1;
        firstChecksDone = true;
    }

    public int verifiedNetworks() {
        return Math.max(0, verifiedByNetwork.size() - absentNetworks);
    }

    /** The verified nodes that fit, or else all that fit; ascending by id. */
    public List<Relay> preferringVerified(Predicate<Relay> fits) {
        List<Relay> found = checksCount()
                ? verified.values().stream()
                        .filter(Relay::isPresent)
                        .filter(fits)
                        .toList()
                : List.of();
        return found.isEmpty()
                ? all().stream().filter(Relay::isPresent).filter(fits).toList()
                : found;
    }

    // This node

    /** This node as others see it, for the circuits of hidden services. It is in no list and no count. */
    public Relay own() {
        return own;
    }

    public void ownOnionKey(byte[] onionKey) {
        own.onionKey = onionKey.clone();
    }

    public void ownAnchor(CycleAnchor anchor) {
        own.anchor = anchor;
    }

    /** @param bits of {@link Capability}, from its record */
    public void ownCapabilities(long bits) {
        own.capabilities = bits;
        own.guest = Capability.GUEST.in(bits);
    }

    public void ownRelaying(boolean relays) {
        own.relays = relays;
    }

    // The roll

    /** Whether the roll is known as widely as others know it, so that relays may be drawn from it. */
    public boolean rollServes() {
        return isEnough(listed);
    }

    /** Half of that: nodes that count a few lines more sign no link-states, and are reached by the roll alone. */
    public boolean rollServesOthers() {
        return isEnough(2 * listed);
    }

    private boolean isEnough(int lines) {
        return rollIsWhole && (ROLL_SHARE * lines >= hops || lines >= MANY_LISTED);
    }

    /** Relays on the roll. */
    public int listedRelays() {
        return listedRelays;
    }

    /** Whether this node has named it as a door. */
    public boolean isOwnDoor(NodeId id) {
        return doors.find(self).filter(list -> list.doors().contains(id)).isPresent();
    }

    public DoorTable doors() {
        return doors;
    }

    /** @param whole as far as peers could tell */
    public void rollIsWhole(boolean whole) {
        rollIsWhole = whole;
    }

    /** @param verifiedSinceMillis 0 unless its address is verified */
    void listed(RollLine line, long verifiedSinceMillis) {
        Relay node = line.node().equals(self) ? own : place(line.node(), true);
        if (node != null) {
            version += node.isListed() && node.verifiedSinceMillis == verifiedSinceMillis ? 0 : 1;
            count(node, -1);
            if (node.line == null || !node.line.endpoint().equals(line.endpoint())) {
                node.lineScope = AddressScope.of(line.endpoint());
                node.lineSubnet = Subnet.ofEndpoint(line.endpoint().text()).orElse(null);
            }
            node.unanswering &= line.equals(node.line);
            node.line = line;
            node.verifiedSinceMillis = verifiedSinceMillis;
            count(node, 1);
        }
    }

    void unlisted(NodeId id) {
        Relay node = id.equals(self) ? own : byId.get(id);
        if (node != null) {
            version++;
            count(node, -1);
            node.line = null;
            node.verifiedSinceMillis = 0;
            count(node, 1);
            forgetIfIdle(node);
        }
    }

    /** Moves when a hop comes or goes, or when trust's verdict or an introducer changes. */
    public long version() {
        return version;
    }

    public void record(NodeId id, byte[] onionKey, List<String> endpoints) {
        Relay node = place(id, false);
        if (node == null) {
            return;
        }
        if (!Arrays.equals(node.onionKey, onionKey)) {
            version += node.onionKey == null ? 1 : 0;
            count(node, -1);
            node.onionKey = SharedValues.of(onionKey, byte[]::clone);
            count(node, 1);
        }
        if (!node.endpoints.equals(endpoints)) {
            node.endpoints = endpoints.stream().limit(MAX_ENDPOINTS).toList();
            Predicate<String> beyondOneNetwork =
                    endpoint -> Endpoint.isPublic(endpoint) || OverlayEndpoint.isReserved(endpoint);
            node.recordIsLocal = endpoints.stream().noneMatch(beyondOneNetwork);
            node.recordSubnet = endpoints.stream()
                    .filter(endpoint -> node.recordIsLocal || beyondOneNetwork.test(endpoint))
                    .map(Subnet::ofEndpoint)
                    .flatMap(Optional::stream)
                    .findFirst()
                    .orElse(null);
        }
    }

    /** @param bits of {@link Capability}, from its record */
    public void capabilities(NodeId id, long bits) {
        find(id).ifPresent(node -> {
            version += node.relays == Capability.RELAY.in(bits) ? 0 : 1;
            node.relays = Capability.RELAY.in(bits);
            node.lowestFare = Fares.lowestIn(bits);
            node.capabilities = bits;
        });
    }

    public void bandwidthClass(NodeId id, int claimed) {
        find(id).ifPresent(node -> node.bandwidthClass = claimed);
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
            version += node.hasOnionKey() ? 1 : 0;
            count(node, -1);
            node.onionKey = null;
            count(node, 1);
            node.anchor = null;
            node.recordSubnet = null;
            node.endpoints = List.of();
            forgetIfIdle(node);
        }
    }

    /** Whether this node dials onion addresses only. */
    public void hidden(boolean only) {
        hidden = only;
    }

    /** Whether it names an endpoint that this node would dial. */
    public boolean isDiallable(Relay node) {
        return node.endpoints().stream().anyMatch(endpoint -> !hidden || OverlayEndpoint.isReserved(endpoint));
    }

    public void linkUp(NodeId id, String remoteAddress) {
        Relay node = place(id, true);
        if (node != null) {
            endedOutage = linked.isEmpty() || node.unanswering || absent.contains(id) ? id : null;
            count(node, -1);
            if (linked.isEmpty()) {
                byId.values().forEach(other -> other.unanswering = false);
            }
            node.unanswering = false;
            absent.remove(id);
            linked.put(id, node);
            node.linked = true;
            node.publicLinkAddress = Endpoint.parse(remoteAddress)
                    .asOptional()
                    .filter(address -> address.publicNetwork().isPresent())
                    .orElse(null);
            node.linkSubnet = Subnet.ofEndpoint(remoteAddress).orElse(null);
            node.linkIsLocal = Endpoint.parse(remoteAddress)
                    .asOptional()
                    .filter(RollLine::isAddress)
                    .filter(endpoint -> AddressGroup.of(endpoint).isEmpty())
                    .isPresent();
            count(node, 1);
        }
    }

    public void linkDown(NodeId id) {
        Relay node = byId.get(id);
        if (node != null) {
            count(node, -1);
            linked.remove(id);
            node.linked = false;
            count(node, 1);
            node.linkSubnet = null;
            node.publicLinkAddress = null;
            node.rttMicros = 0;
            node.bytesPerSecond = 0;
            forgetIfIdle(node);
        }
    }

    public void allLinksDown() {
        List.copyOf(linked.keySet()).forEach(this::linkDown);
    }

    public void quality(NodeId id, long rttMicros, long bytesPerSecond) {
        Relay node = byId.get(id);
        if (node != null && node.linked) {
            node.rttMicros = rttMicros;
            node.bytesPerSecond = bytesPerSecond;
        }
    }

    /** Replaces the operator's bans. They hold for nodes that are not known yet, and while the trust layer is away. */
    public void ban(Set<NodeId> all) {
        version += banned.equals(all) ? 0 : 1;
        banned = Set.copyOf(all);
    }

    /** Returns the pinned nodes that have no current certificate. {@link RelayPins} keeps this set up to date. */
    Set<NodeId> lapsed() {
        return lapsed;
    }

    public boolean isBanned(NodeId id) {
        return banned.contains(id);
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

    /** What it has earned by relaying this node's circuits, and whether it has failed more than it carried. */
    public void tally(NodeId id, double earned, boolean doubted) {
        Relay node = place(id, false);
        if (node != null) {
            node.earned = earned;
            node.doubted = doubted;
            forgetIfIdle(node);
        }
    }

    /** It has relayed a circuit that its user found to work. */
    public void heldCircuit(NodeId id) {
        find(id).ifPresent(node -> node.circuitsHeld++);
    }

    private @Nullable Relay place(NodeId id, boolean always) {
        if (id.equals(self) || (!always && byId.size() >= limit && !byId.containsKey(id))) {
            return null;
        }
        return byId.computeIfAbsent(id, fresh -> ascending.computeIfAbsent(fresh, this::blank));
    }

    private Relay blank(NodeId id) {
        return new Relay(id, this);
    }

    private void forgetIfIdle(Relay node) {
        if (node.isForgettable()) {
            byId.remove(node.id());
            ascending.remove(node.id());
        }
    }

    /** Takes a node out of the counts before it changes, and puts it back afterwards. */
    private void count(Relay node, int by) {
        if (node.id().equals(self)) {
            return;
        }
        if (node.verifiedSinceMillis > 0 && node.lineSubnet != null) {
            verified.compute(node.id(), (_, _) -> by > 0 ? node : null);
            verifiedByNetwork.merge(
                    node.lineSubnet, by, (before, added) -> before + added == 0 ? null : before + added);
        }
        if (!node.isHop() || node.guest) {
            absent.remove(node.id());
        }
        if (by > 0 && node.guest && node.isHop()) {
            guests.add(node.id());
        } else {
            guests.remove(node.id());
        }
        hops += node.isHop() && !node.guest ? by : 0;
        listed += node.isListed() ? by : 0;
        listedRelays += node.isListedRelay() ? by : 0;
        localLinks += node.linked && node.linkIsLocal ? by : 0;
    }
}
