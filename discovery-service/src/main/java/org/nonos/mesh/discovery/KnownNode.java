package org.nonos.mesh.discovery;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.discovery.Beacon;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.CycleAnchor;
import org.nonos.mesh.protocol.discovery.DialScope;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** One row of the table: a node's newest beacon, its newest record, and where they came from. All of it verified. */
final class KnownNode {

    static final int MAX_DIAL_ENDPOINTS = 6;
    private static final int MAX_HINTS = 4;
    private static final long PRESENT = -1;

    /** Counts against a cap: the introducing peer, or the address that beacons come from. */
    final String bucket;

    final NodeId id;
    private final Channel channel;
    private final @Nullable NodeId introducer;
    private final SequencedSet<Endpoint> hints = new LinkedHashSet<>();
    private @Nullable Beacon beacon;
    private @Nullable NodeRecord record;
    private @Nullable CycleAnchor anchor;
    private long anchorSequence;
    private VouchedScore score = VouchedScore.ZERO;
    private @Nullable Endpoint proven;
    private List<Endpoint> hearsay = List.of();
    private final NearbyHosts nearby = new NearbyHosts();
    private boolean dialsAnyAddress;
    private String sourceHost = "";
    private long heardAtMillis;
    private long expiresAtMillis;
    private boolean linked;
    private long absentAfterSequence = PRESENT;
    private boolean onlyInOverlay;

    KnownNode(NodeId id, Channel channel, @Nullable NodeId introducer, String bucket) {
        this.id = id;
        this.channel = channel;
        this.introducer = introducer;
        this.bucket = bucket;
    }

    static String bucketOf(NodeId introducer) {
        return "by " + introducer.key().hex();
    }

    long beaconSequence() {
        Beacon b = beacon;
        return b == null ? -1 : b.stamp().sequence();
    }

    long recordSequence() {
        NodeRecord r = record;
        return r == null ? -1 : r.stamp().sequence();
    }

    @Nullable
    NodeRecord record() {
        return record;
    }

    Optional<BeaconSnapshot.Heard> newestBeacon() {
        return Optional.ofNullable(beacon).map(it -> new BeaconSnapshot.Heard(it, score));
    }

    boolean heardByBeacon() {
        return beacon != null;
    }

    void accept(Beacon newer, VouchedScore claimed, String source, long nowMillis) {
        score = newer.stamp().sequence() > recordSequence() ? claimed : score;
        beacon = newer;
        sourceHost = source;
        note(newer.facts(), newer.stamp(), nowMillis);
        nearby.add(newer.facts().endpoints(), NearbyHosts.scopeOf(source));
    }

    void accept(NodeRecord newer, long nowMillis) {
        score = newer.stamp().sequence() > beaconSequence() ? newer.score() : score;
        record = newer;
        note(newer.facts(), newer.stamp(), nowMillis);
    }

    private void note(NodeFacts facts, Stamp stamp, long nowMillis) {
        heardAtMillis = nowMillis;
        if (stamp.sequence() > absentAfterSequence) {
            absentAfterSequence = PRESENT;
        }
        onlyInOverlay =
                !facts().endpoints().isEmpty() && facts().directEndpoints().isEmpty();
        expiresAtMillis = Math.max(expiresAtMillis, stamp.expiresAtMillis(nowMillis));
        CycleAnchor next = facts.anchor();
        CycleAnchor old = anchor;
        // The newest word counts and not the highest cycle: the node's clock may have been set back.
        boolean moved = old == null || next != null && next.cycle() != old.cycle() && stamp.sequence() > anchorSequence;
        if (next != null && moved) {
            Bytes32 known = old == null || old.cycle() > next.cycle() ? null : old.anchor();
            anchor = new CycleAnchor(next.cycle(), next.anchor(), next.previous() != null ? next.previous() : known);
            anchorSequence = stamp.sequence();
        } else if (next != null && old != null && next.cycle() == old.cycle() && next.previous() != null) {
            anchor = next;
        }
    }

    /** Where a link of this node begins, as seen here: fills in endpoints that leave the address open. */
    void seenAt(String host) {
        sourceHost = host;
        nearby.add(claimed(), NearbyHosts.scopeOf(host));
    }

    /** Lets these endpoints be dialled even if they are private, as far as their source may name such addresses. */
    void vouch(List<Endpoint> endpoints, DialScope source) {
        nearby.add(endpoints, source);
    }

    /** The user wants private addresses dialled, whoever has named them. */
    void dialAnyAddress() {
        dialsAnyAddress = true;
    }

    /** A peer at that host knows the node at these endpoints. If it knows it to be near, the node's own private addresses count too. */
    void vouchedBy(String peerHost, List<String> texts) {
        DialScope source = NearbyHosts.scopeOf(peerHost);
        if (source == DialScope.PUBLIC) {
            return;
        }
        for (Endpoint endpoint : parse(texts)) {
            if (NearbyHosts.isNearby(endpoint, source)) {
                nearby.add(claimed(), DialScope.of(endpoint));
                nearby.add(List.of(endpoint), source);
            }
        }
    }

    static List<Endpoint> parse(List<String> texts) {
        return texts.stream()
                .flatMap(text -> Endpoint.parse(text).asOptional().stream())
                .toList();
    }

    /** Unsigned words of where it was seen, the newest first. Dialling proves who answers, so a lie costs one dial. */
    void hint(Endpoint endpoint) {
        if (!endpoint.fromSource()) {
            hints.addFirst(endpoint);
        }
        if (hints.size() > MAX_HINTS) {
            hints.removeLast();
        }
    }

    /** Where it was seen, as told with its newest record. */
    void reportedAt(List<String> texts) {
        hearsay = parse(texts);
        hearsay.reversed().forEach(this::hint);
    }

    /** Whether that record changes how the node is reached or used, and does not only renew the one that is held. */
    boolean isNews(NodeRecord newer) {
        NodeRecord held = record;
        return held == null
                || !held.facts().reachesAs(newer.facts())
                || !Objects.equals(held.onionKemKey(), newer.onionKemKey())
                || !Objects.equals(held.proofKey(), newer.proofKey());
    }

    /** Whether it may accept links at all. */
    boolean listens() {
        return proven != null || !hints.isEmpty() || !facts().endpoints().isEmpty();
    }

    /** Whether no link with it can be a direct one, unless it dials. */
    boolean isOnlyInOverlay() {
        return onlyInOverlay;
    }

    void linked(boolean stands) {
        linked = stands;
        if (stands) {
            absentAfterSequence = PRESENT;
        }
    }

    /** It may have left; a newer statement or a link ends that. */
    void markAbsent() {
        markAbsentAfter(sequence());
    }

    /** Statements up to this sequence were signed before the node left, so they do not end its absence. */
    void markAbsentAfter(long sequence) {
        absentAfterSequence = sequence;
    }

    long absentAfterSequence() {
        return absentAfterSequence;
    }

    boolean isAbsent() {
        return absentAfterSequence != PRESENT;
    }

    boolean isGuest() {
        return sequence() >= 0 && Capability.GUEST.in(facts().capabilities());
    }

    /** Others would dial it and draw it for their circuits in vain, and learn its address for nothing. */
    boolean isWithheld() {
        return isGuest() || isAbsent();
    }

    boolean isLinked() {
        return linked;
    }

    void proven(Endpoint endpoint) {
        proven = endpoint;
    }

    boolean wasEverLinked() {
        return proven != null;
    }

    /** Without further word it is forgotten by then. */
    void expireBy(long atMillis) {
        expiresAtMillis = Math.min(expiresAtMillis, atMillis);
    }

    void keepUntil(long atMillis) {
        expiresAtMillis = Math.max(expiresAtMillis, atMillis);
    }

    boolean expired(long nowMillis) {
        return !linked && nowMillis >= expiresAtMillis;
    }

    long heardAtMillis() {
        return heardAtMillis;
    }

    long sequence() {
        return Math.max(beaconSequence(), recordSequence());
    }

    /** Of the newest statement. */
    NodeFacts facts() {
        Beacon b = beacon;
        NodeRecord r = record;
        if (b != null && (r == null || b.stamp().sequence() > r.stamp().sequence())) {
            return b.facts();
        }
        if (r == null) {
            throw new IllegalStateException("a known node without a statement");
        }
        return r.facts();
    }

    /** Likeliest first: where a link stood, what it says itself, what others saw, its port where it was heard from, an overlay. */
    List<String> dialEndpoints() {
        List<String> texts = endpoints()
                .filter(it -> dialsAnyAddress || isCredible(it))
                .map(Endpoint::text)
                .distinct()
                .toList();
        List<String> overlay =
                texts.stream().filter(OverlayEndpoint::isReserved).limit(2).toList();
        return Stream.concat(
                        texts.stream()
                                .filter(text -> !OverlayEndpoint.isReserved(text))
                                .limit(MAX_DIAL_ENDPOINTS - overlay.size()),
                        overlay.stream())
                .toList();
    }

    private Stream<Endpoint> endpoints() {
        List<Endpoint> said = claimed();
        List<Endpoint> all = new ArrayList<>();
        Endpoint first = proven;
        if (first != null) {
            all.add(first);
        }
        for (Endpoint endpoint : said) {
            if (!endpoint.fromSource() || !sourceHost.isEmpty()) {
                all.add(endpoint.resolve(sourceHost));
            }
        }
        all.addAll(hints);
        if (!said.isEmpty() && !sourceHost.isEmpty()) {
            all.add(new Endpoint(sourceHost, said.getFirst().port()));
        }
        return all.stream();
    }

    private List<Endpoint> claimed() {
        List<Endpoint> said = new ArrayList<>(facts().endpoints());
        NodeRecord r = record;
        if (r != null) {
            said.addAll(r.facts().endpoints());
        }
        return said;
    }

    private boolean isCredible(Endpoint endpoint) {
        return endpoint.host().equals(sourceHost) || nearby.allows(endpoint);
    }

    /**
     * What to tell others of where it is: what this node has seen, or else what came with the record. A private address in it tells
     * a nearby peer that the node is near too, so none that came from afar is passed on.
     */
    List<String> observed() {
        Stream<Endpoint> atSource = facts().endpoints().stream()
                .filter(it -> it.fromSource() && !sourceHost.isEmpty())
                .map(it -> it.resolve(sourceHost));
        List<String> seen = toTell(Stream.concat(Stream.ofNullable(proven), atSource));
        return seen.isEmpty()
                ? toTell(Stream.concat(
                        hearsay.stream(), claimed().stream().filter(it -> NearbyHosts.isNearby(it, DialScope.ANY))))
                : seen;
    }

    private List<String> toTell(Stream<Endpoint> endpoints) {
        return endpoints
                .filter(this::isCredible)
                .map(Endpoint::text)
                .filter(text -> text.length() <= ExchangeMessage.MAX_ENDPOINT_CHARS)
                .distinct()
                .limit(ExchangeMessage.MAX_OBSERVED)
                .toList();
    }

    NodeView view() {
        NodeFacts f = facts();
        CycleAnchor a = anchor;
        NodeRecord r = record;
        OnionKemKey kemKey = r == null ? null : r.onionKemKey();
        NodeFacts whole = new NodeFacts(
                f.nodeId(),
                f.realmTag(),
                f.capabilities(),
                f.endpoints(),
                f.storageClass(),
                f.bandwidthClass(),
                // Both halves of an onion key must be of one statement.
                r == null || kemKey == null ? f.onionKey() : r.facts().onionKey(),
                a,
                f.evidenceRoot());
        return new NodeView(
                whole,
                kemKey,
                r == null ? new byte[0] : r.encode(),
                dialEndpoints(),
                r == null ? null : r.proofKey(),
                a == null ? null : a.previous(),
                sequence(),
                heardAtMillis,
                channel,
                introducer,
                score);
    }
}
