package org.nonos.mesh.routing.topology;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.discovery.CycleAnchor;
import org.nonos.mesh.protocol.discovery.DialScope;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.topology.ZoneRoles;
import org.nonos.mesh.protocol.trust.TrustLevel;

/** All that routing knows of one node. Belongs to {@link Nodes}, which alone changes it. */
public final class Relay {
    /** A newcomer's record arrives before the link-states that name it. */
    private static final long NEWCOMER_MILLIS = 10_000;

    private final NodeId id;
    private final Nodes nodes;
    byte @Nullable [] onionKey;

    @Nullable
    CycleAnchor anchor;

    @Nullable
    Subnet recordSubnet;

    @Nullable
    Subnet linkSubnet;

    @Nullable
    NodeId introducer;

    @Nullable
    RollLine line;

    @Nullable
    Subnet lineSubnet;

    @Nullable
    Endpoint publicLinkAddress;

    long verifiedSinceMillis;
    int bandwidthClass;
    AddressScope lineScope = AddressScope.IPV4;
    boolean relays = true;
    int lowestFare;
    long capabilities;
    boolean linkIsLocal;
    boolean guest;
    boolean unanswering;
    long knownSinceMillis = Long.MAX_VALUE;
    boolean recordIsLocal;

    List<String> endpoints = List.of();
    boolean linked;
    TrustLevel verdict = TrustLevel.UNSCORED;
    double score;
    boolean scored;
    double earned;
    boolean doubted;
    long circuitsHeld;
    long rttMicros;
    long bytesPerSecond;

    Relay(NodeId id, Nodes nodes) {
        this.id = id;
        this.nodes = nodes;
    }

    public NodeId id() {
        return id;
    }

    /** The onion key of its record, both halves; without one, the hop before it is asked. */
    public Optional<byte[]> onionKey() {
        return Optional.ofNullable(onionKey).map(byte[]::clone);
    }

    /** How it closed its last cycle, as far as we have heard. */
    public Optional<CycleAnchor> anchor() {
        return Optional.ofNullable(anchor);
    }

    public boolean hasOnionKey() {
        return onionKey != null;
    }

    /** Its onion key is known, or where to ask for it. */
    public boolean isHop() {
        return onionKey != null || line != null;
    }

    /** False for a guest, and where {@link Presence} finds no sign of it. */
    public boolean isPresent() {
        return !guest && !nodes.absent().contains(id);
    }

    /** Whether this member of a small mesh became known so recently that lists with its links may still be on their way. */
    public boolean isNewcomer(long steadyMillis) {
        return !guest && knownSinceMillis > steadyMillis - NEWCOMER_MILLIS;
    }

    /** Whether a dial has failed since its last link and its last roll entry. */
    public boolean isUnanswering() {
        return unanswering;
    }

    public boolean isGuest() {
        return guest;
    }

    /** Its line on the roll. */
    public Optional<RollLine> line() {
        return Optional.ofNullable(line);
    }

    public boolean isListed() {
        return line != null;
    }

    /** Whether the address of its line has proved its key to this node and its witnesses, in a mesh where {@link Nodes#checksCount}. */
    public boolean isVerified() {
        return verifiedSinceMillis > 0 && nodes.checksCount();
    }

    public Optional<Subnet> verifiedNetwork() {
        return isVerified() ? Optional.ofNullable(lineSubnet) : Optional.empty();
    }

    /** Since its address first passed a check; 0 unless it is verified. */
    public long verifiedForMillis(long nowMillis) {
        return isVerified() ? Math.max(0, nowMillis - verifiedSinceMillis) : 0;
    }

    /** Whether others are verified and this one is not, so that relays may lack its line or not reach its address. */
    public boolean lacksVerification() {
        return verifiedSinceMillis == 0 && nodes.checksCount();
    }

    /** The other end of our link with it, if that is a public address. */
    public Optional<Endpoint> publicLinkAddress() {
        return Optional.ofNullable(publicLinkAddress);
    }

    /** By its own record, less than 2ⁿ⁺¹ kbit/s; 0 where it does not say. */
    public int bandwidthClass() {
        return bandwidthClass;
    }

    /** False where its operator does not want it to. */
    public boolean relays() {
        return relays;
    }

    /** From which it gives precedence; 0: it takes no fares. Its line is the same for everybody, and so counts first. */
    public int lowestFare() {
        // A record tells sooner that fees were switched off.
        return line == null || (hasOnionKey() && lowestFare == 0) ? lowestFare : line.lowestFare();
    }

    /** By its record, which tells of a change sooner; without one, by its line. */
    public ZoneRoles zoneRoles() {
        if (hasOnionKey()) {
            return ZoneRoles.in(capabilities);
        }
        return line == null ? ZoneRoles.NONE : line.zoneRoles();
    }

    /** It is on the roll, and its operator lets it relay. */
    public boolean isListedRelay() {
        return line != null && line.relays();
    }

    /** Of its line, or else of our link with it. */
    public AddressScope scope() {
        return line != null ? lineScope : linked && linkIsLocal ? AddressScope.LOCAL : AddressScope.IPV4;
    }

    /** Whether it would open a link to the other for a circuit. */
    public boolean canDial(Relay other) {
        return isHop() && other.isListed() && (other.scope() == AddressScope.IPV4 || other.scope() == scope());
    }

    /** By the address that we see, or else by the one at which others dial it, or else by its record's. A private address in a record says nothing
     * once the mesh reaches beyond one network: most homes have the same. */
    public Optional<Subnet> subnet() {
        Subnet said = recordIsLocal && nodes.hasPublicLinks() ? null : recordSubnet;
        boolean seen = linkSubnet != null && (line == null || !linkSubnet.equals(Subnet.OVERLAY));
        return Optional.ofNullable(seen ? linkSubnet : line != null ? lineSubnet : said);
    }

    /** Who told us of it; empty when it spoke for itself. */
    public Optional<NodeId> introducer() {
        return Optional.ofNullable(introducer);
    }

    /** Where it says that it accepts links. */
    public List<String> endpoints() {
        return endpoints.isEmpty() ? listedEndpoint().stream().toList() : endpoints;
    }

    /**
     * Returns the address of its roll entry, if that may be dialled. Once this node has a distant peer, gossip may have brought an entry
     * from anywhere, so a private address counts only if discovery has learnt it from nearby.
     */
    public Optional<String> listedEndpoint() {
        return line().map(RollLine::endpoint)
                .filter(it -> DialScope.of(it) == DialScope.PUBLIC
                        || !nodes.hasPublicLinks()
                        || endpoints.contains(it.text()))
                .map(Endpoint::text);
    }

    public boolean linked() {
        return linked;
    }

    public TrustLevel verdict() {
        return isBanned() ? TrustLevel.DISTRUSTED : verdict;
    }

    /** Returns whether it is pinned and has no current certificate, so that none of its onion keys can be verified. */
    public boolean hasLapsedCertificate() {
        return nodes.lapsed().contains(id);
    }

    public boolean isBanned() {
        return nodes.isBanned(id);
    }

    /** In [0, 1]; 0 where trust has said nothing. */
    public double score() {
        return score;
    }

    /** What the private tally adds to the score, for this node's own paths alone. */
    public double earned() {
        return earned;
    }

    /** Whether, by the private tally, it has failed more than it carried. */
    public boolean doubted() {
        return doubted;
    }

    /** Of this node's own circuits, since the start. Counted here alone: evidence is public, and would show paths. */
    public long circuitsHeld() {
        return circuitsHeld;
    }

    /** Of our own link with it; 0 where not measured. */
    public long rttMicros() {
        return rttMicros;
    }

    /** What our own link with it was seen to deliver; 0 where not measured. */
    public long bytesPerSecond() {
        return bytesPerSecond;
    }

    boolean isForgettable() {
        return onionKey == null && line == null && !linked && !scored && earned == 0 && !doubted;
    }
}
