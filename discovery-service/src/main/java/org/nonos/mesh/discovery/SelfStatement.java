package org.nonos.mesh.discovery;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.CycleAnchor;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.topology.ZoneRoles;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * What this node says about itself, and the counter of its statements. Sequences are taken from blocks: a block's end is
 * durable before its first number leaves, so no number is used twice, whatever is killed when. The counter also never
 * lies behind the clock's seconds, and goes on above whatever others show of this node, so that one whose data folder is an
 * older copy is believed again.
 */
final class SelfStatement {

    static final String TABLE = "self";
    static final byte[] SEQUENCE_KEY = "sequence".getBytes(StandardCharsets.US_ASCII);
    static final long SEQUENCE_BLOCK = 1_000;
    static final long RECORD_LIFETIME_SECONDS = 7_200;
    static final long LARGE_MESH_LIFETIME_SECONDS = Stamp.MAX_LIFETIME_SECONDS;

    /** A record that lies further ahead was signed before the clock was set back. */
    private static final long MAX_AHEAD_MILLIS = 60_000;

    private static final long HIGHEST_CREDIBLE = 1L << 62;

    private final DiscoverySettings settings;
    private final Capacity capacity;
    private final long realmTag;
    private @Nullable NodeId self;
    private List<Endpoint> endpoints;
    private @Nullable Bytes32 onionKey;
    private @Nullable OnionKemKey onionKemKey;
    private @Nullable ProofKey proofKey;
    private @Nullable CycleAnchor anchor;
    private @Nullable Bytes32 evidenceRoot;
    private @Nullable NodeRecord record;
    private VouchedScore score = VouchedScore.ZERO;
    private boolean stale = true;

    /** The anchor, the evidence root or the score is newer than the record's. */
    private boolean lagging;

    private int lowestFare;
    private boolean openMirror;
    private boolean savingTraffic;
    private long withdrawnBits;
    private boolean inTheWorks;
    private long lastSequence;
    private long reservedTo;
    private boolean started;

    SelfStatement(DiscoverySettings settings, long reservedTo) {
        this.settings = settings;
        this.capacity = new Capacity(settings);
        this.realmTag = NodeFacts.tagOf(settings.realm());
        this.endpoints = settings.advertisedEndpoints();
        this.lastSequence = reservedTo;
        this.reservedTo = reservedTo;
    }

    @Nullable
    NodeId self() {
        return self;
    }

    boolean isSelf(NodeId id) {
        return id.equals(self);
    }

    long realmTag() {
        return realmTag;
    }

    /** True when how to reach this node has changed. */
    boolean attached(NodeId node, List<String> gatewayEndpoints) {
        Set<Endpoint> all = new LinkedHashSet<>(settings.advertisedEndpoints());
        for (String text : gatewayEndpoints) {
            Endpoint.parse(text).asOptional().ifPresent(all::add);
        }
        List<Endpoint> now = all.stream().limit(NodeFacts.MAX_ENDPOINTS).toList();
        boolean changed = !node.equals(self) || !now.equals(endpoints);
        self = node;
        endpoints = now;
        stale |= changed;
        return changed;
    }

    /** True when how to use this node has changed, not only its anchor or evidence. */
    boolean advertise(DiscoveryInput.Advertise facts) {

        Bytes32 newOnionKey = facts.onionKey() == null ? onionKey : facts.onionKey();
        OnionKemKey newKemKey = facts.onionKemKey() == null ? onionKemKey : facts.onionKemKey();
        boolean changed = !Objects.equals(newOnionKey, onionKey) || !Objects.equals(newKemKey, onionKemKey);
        onionKey = newOnionKey;
        onionKemKey = newKemKey;
        stale |= changed || facts.proofKey() != null && !facts.proofKey().equals(proofKey);
        List<@Nullable Object> before = Arrays.asList(evidenceRoot, anchor);
        proofKey = facts.proofKey() == null ? proofKey : facts.proofKey();
        evidenceRoot = facts.evidenceRoot() == null ? evidenceRoot : facts.evidenceRoot();
        Long cycle = facts.cycle();
        Bytes32 newAnchor = facts.anchor();
        if (cycle != null && newAnchor != null) {
            advance(cycle, newAnchor);
        }
        lagging |= !before.equals(Arrays.asList(evidenceRoot, anchor));
        return changed;
    }

    void scored(VouchedScore newest) {
        lagging |= !newest.equals(score);
        score = newest;
    }

    void priced(int fare) {
        stale |= fare != lowestFare;
        lowestFare = fare;
    }

    void openMirror(boolean open) {
        stale |= open != openMirror;
        openMirror = open;
    }

    void saveTraffic(boolean saving) {
        stale |= saving != savingTraffic;
        savingTraffic = saving;
    }

    /** Stops offering to relay and to mirror while the routing layer is down, because both need circuits. The node keeps {@link Capability#STORE}, because the state layer would treat its removal as permanent. */
    void withdrawOffersOf(Set<Layer> failed) {
        long bits =
                failed.contains(Layer.ROUTING) ? Capability.bits(Set.of(Capability.RELAY, Capability.OPEN_MIRROR)) : 0;
        stale |= bits != withdrawnBits;
        withdrawnBits = bits;
    }

    /** A node that saves traffic stays a zone directory, because that role costs little and moving its heads would cost more. */
    private long capabilities() {
        long all = settings.capabilities()
                | Capability.bits(Set.of(Capability.DIALS, Capability.UNDATED_HANDSHAKES))
                | new ZoneRoles(Capability.STORE.in(settings.capabilities()), openMirror).capabilityBits()
                | Fares.capabilityBits(lowestFare);
        all &= ~withdrawnBits;
        return savingTraffic
                ? all & ~Capability.bits(Set.of(Capability.RELAY, Capability.STORE, Capability.OPEN_MIRROR))
                : all;
    }

    Capacity capacity() {
        return capacity;
    }

    VouchedScore score() {
        return score;
    }

    private void advance(long cycle, Bytes32 newAnchor) {
        CycleAnchor old = anchor;
        if (old == null) {
            anchor = new CycleAnchor(cycle, newAnchor, null);
        } else if (cycle != old.cycle()) {
            anchor = new CycleAnchor(cycle, newAnchor, old.anchor());
        } else {
            anchor = new CycleAnchor(cycle, newAnchor, old.previous());
        }
    }

    /** Its record then has no address and no proof key, so nobody puts it into a ring. */
    private boolean isGuest() {
        return Capability.GUEST.in(settings.capabilities());
    }

    NodeFacts facts() {
        return facts(anchor, isGuest() ? List.of() : endpoints);
    }

    /** With the record's anchor: circuits that are bound to any other one would be refused here. */
    NodeFacts beaconFacts() {
        NodeRecord r = record;
        return facts(r == null ? null : r.facts().anchor(), endpoints);
    }

    private NodeFacts facts(@Nullable CycleAnchor told, List<Endpoint> listening) {
        NodeId id = Objects.requireNonNull(self, "not attached yet");
        return new NodeFacts(
                id,
                realmTag,
                capabilities(),
                listening,
                capacity.storageClass(),
                capacity.bandwidthClass(),
                onionKey,
                told,
                evidenceRoot);
    }

    List<Endpoint> endpoints() {
        return endpoints;
    }

    long lastSequence() {
        return lastSequence;
    }

    /** Somebody spoke with our key and a higher number: go on above it. */
    void raiseTo(long sequence) {
        if (sequence < HIGHEST_CREDIBLE) {
            lastSequence = Math.max(lastSequence, sequence);
        }
    }

    /**
     * This node has forgotten what it said with that number. Beacons may have followed it, so it goes on well above, and the
     * record is signed anew.
     */
    void forgot(long sequence) {
        raiseTo(sequence + SEQUENCE_BLOCK);
        stale = true;
    }

    long nextSequence(long nowMillis, Effects<DiscoveryEffect> out) {
        if (!started) {
            started = true;
            lastSequence = Math.max(lastSequence, nowMillis / 1000);
        }
        lastSequence++;
        if (lastSequence > reservedTo) {
            reservedTo = lastSequence + SEQUENCE_BLOCK;
            byte[] value = new ByteWriter(8).u63(reservedTo).toArray();
            out.add(new DiscoveryEffect.Persist(Write.put(TABLE, SEQUENCE_KEY, value)));
        }
        return lastSequence;
    }

    /** Unless a small mesh is settling, a new anchor or evidence root waits until the record is signed for another reason. */
    boolean recordDue(long nowMillis, boolean largeMesh, boolean settling) {
        NodeRecord r = record;
        if (inTheWorks) {
            return false;
        }
        if (stale || r == null || lagging && settling) {
            return true;
        }
        long ageMillis = nowMillis - r.stamp().issuedAtMillis();
        long lifetimeSeconds = lifetimeSeconds(largeMesh);
        return r.stamp().lifetimeSeconds() < lifetimeSeconds
                || ageMillis < -MAX_AHEAD_MILLIS
                || ageMillis > lifetimeSeconds * 1000 / 2;
    }

    private static long lifetimeSeconds(boolean largeMesh) {
        return largeMesh ? LARGE_MESH_LIFETIME_SECONDS : RECORD_LIFETIME_SECONDS;
    }

    /** The record as last signed. */
    @Nullable
    NodeRecord record() {
        return record;
    }

    /** The record's signature was asked for and has not come. */
    boolean isInTheWorks() {
        return inTheWorks;
    }

    /** Wants the record signed anew, with what is true now. */
    void renew(long nowMillis, boolean largeMesh, Effects<DiscoveryEffect> out) {
        Stamp stamp = new Stamp(nextSequence(nowMillis, out), Math.max(0, nowMillis), lifetimeSeconds(largeMesh));
        inTheWorks = true;
        lagging = false;
        stale = false;
        out.add(new DiscoveryEffect.SignRecord(facts(), stamp, isGuest() ? null : proofKey, onionKemKey, score));
    }

    void renewed(NodeRecord signed) {
        inTheWorks = false;
        record = signed;
    }

    void notRenewed() {
        inTheWorks = false;
        stale = true;
    }

    /** Where peers have dialled this node: the hosts are what they say, the ports are its own. */
    List<Endpoint> reachedAt(List<String> hosts) {
        List<Endpoint> reached = new ArrayList<>();
        for (String host : isGuest() ? List.<String>of() : hosts) {
            List<Endpoint> same = endpoints.stream()
                    .filter(endpoint -> host.equals(endpoint.host()) || host.equals("[" + endpoint.host() + "]"))
                    .toList();
            reached.addAll(same);
            if (same.isEmpty() && !endpoints.isEmpty()) {
                Endpoint.parse(host + ":" + endpoints.getFirst().port())
                        .asOptional()
                        .filter(endpoint -> !endpoint.fromSource())
                        .ifPresent(reached::add);
            }
        }
        return reached;
    }

    /**
     * Facts for those who never heard us: open addresses are filled in with where others see us. No endpoint is among them
     * when none is known.
     */
    NodeFacts reachableFromAfar(List<String> observedHosts, List<String> dialledHosts) {
        Set<Endpoint> reachable = new LinkedHashSet<>();
        for (Endpoint endpoint : endpoints) {
            if (!endpoint.fromSource()) {
                reachable.add(endpoint);
                continue;
            }
            for (String host : observedHosts) {
                Endpoint.parse(host + ":" + endpoint.port())
                        .asOptional()
                        .filter(e -> !e.fromSource())
                        .ifPresent(reachable::add);
            }
        }
        // A port that was passed on by hand shows only in that somebody came through it.
        reachedAt(dialledHosts).stream()
                .filter(it -> Endpoint.isPublic(it.text()))
                .forEach(reachable::add);
        NodeFacts f = facts();
        return new NodeFacts(
                f.nodeId(),
                f.realmTag(),
                f.capabilities(),
                new ArrayList<>(reachable).subList(0, Math.min(reachable.size(), NodeFacts.MAX_ENDPOINTS)),
                f.storageClass(),
                f.bandwidthClass(),
                f.onionKey(),
                f.anchor(),
                f.evidenceRoot());
    }

    /** Wants an invitation signed. The full record is signed anew after the one in it, so that it is the newer of the two. */
    void invite(
            Ask<Decoded<String>> ask,
            NodeFacts reachable,
            long nowMillis,
            long expiresAtMillis,
            Effects<DiscoveryEffect> out) {
        Stamp stamp = new Stamp(nextSequence(nowMillis, out), Math.max(0, nowMillis), RECORD_LIFETIME_SECONDS);
        stale = true;
        out.add(new DiscoveryEffect.SignInvitation(ask, reachable, stamp, proofKey, expiresAtMillis));
    }
}
