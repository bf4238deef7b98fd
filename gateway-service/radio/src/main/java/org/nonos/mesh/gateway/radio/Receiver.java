package org.nonos.mesh.gateway.radio;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.air.AirBeacon;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.air.AirSymbol;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.air.ObjectKind;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.DialScope;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Makes stations and objects of the frames of all ports. A symbol counts only under the signature of a station whose beacon was
 * heard; the time in that beacon decides whether the station is dialled, and nothing else, so a node whose clock was never set receives too.
 */
public final class Receiver {

    /** The port of what the operator brings. */
    public static final String FILE = "file";

    static final int MAX_OBJECTS = 16;
    static final long MAX_BYTES = 64L << 20;
    static final long KEEP_MILLIS = 7 * 86_400_000L;

    private static final int MAX_WAITING = 256;
    private static final int MAX_REMEMBERED = 1_024;
    private static final int CHECKS_PER_SECOND = 100;
    private static final int CHECKS_AT_ONCE = 2_048;

    private record Waiting(String port, AirSymbol symbol) {}

    private final Realm realm;
    private final NodeId self;
    private final Optional<Predicate<NodeId>> members;
    private final StationTable stations = new StationTable();
    private final Map<ObjectHead, Reception> open = new LinkedHashMap<>();
    private final Set<ObjectHead> whole = Collections.newSetFromMap(new NewestMap<>(MAX_REMEMBERED));
    private final Set<NodeId> liars = Collections.newSetFromMap(new NewestMap<>(MAX_REMEMBERED));
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final TokenBuckets<String> checks =
            new TokenBuckets<>(CHECKS_PER_SECOND, CHECKS_AT_ONCE, RadioSettings.MAX_PORTS);
    private final TokenBucket dials = new TokenBucket(0.1, 8, Long.MIN_VALUE / 2);

    public Receiver(Realm realm, NodeId self) {
        this(realm, self, Optional.empty());
    }

    /** @param members is present in a closed mesh, whose ports hear only the stations that it accepts */
    public Receiver(Realm realm, NodeId self, Optional<Predicate<NodeId>> members) {
        this.members = members;
        this.realm = realm;
        this.self = self;
    }

    public StationTable stations() {
        return stations;
    }

    public List<Reception> open() {
        return List.copyOf(open.values());
    }

    public void hear(String port, byte[] bytes, Clocks now, Effects<RadioEffect> out) {
        switch (AirFrame.decode(bytes)) {
            case Decoded.Ok<AirFrame>(AirFrame frame) -> take(port, frame, now, out);
            case Decoded.Refused<AirFrame>(String code, String _) -> out.add(new RadioEffect.Refused(code));
        }
    }

    /** The frames of a file, whose objects are taken again if they were whole before. Answers which objects it holds symbols of. */
    public Set<ObjectHead> read(List<AirFrame> frames, Clocks now, Effects<RadioEffect> out) {
        frames.stream().filter(AirBeacon.class::isInstance).forEach(beacon -> take(FILE, beacon, now, out));
        Set<ObjectHead> heads = new LinkedHashSet<>();
        for (AirFrame frame : frames) {
            if (frame instanceof AirSymbol symbol && (heads.size() < MAX_OBJECTS || heads.contains(symbol.head()))) {
                if (heads.add(symbol.head())) {
                    whole.remove(symbol.head());
                }
                take(FILE, symbol, now, out);
            }
        }
        return heads;
    }

    /** From a journal. */
    public void restore(List<SignedSymbol> symbols, long nowMillis, Effects<RadioEffect> out) {
        symbols.stream().filter(it -> !whole.contains(it.symbol().head())).forEach(it -> add(it, nowMillis, out));
    }

    /** Whole as it was, it could not be stored: it is collected again. */
    public void lost(ObjectHead head) {
        whole.remove(head);
    }

    public void expire(long nowMillis, Effects<RadioEffect> out) {
        stations.expire(nowMillis);
        open().stream()
                .filter(it -> nowMillis - it.heardAtMillis() > KEEP_MILLIS)
                .forEach(it -> drop(it, out));
    }

    private void take(String port, AirFrame frame, Clocks now, Effects<RadioEffect> out) {
        String refusal = switch (frame) {
            case AirBeacon beacon -> beacon(port, beacon, now, out);
            case AirSymbol symbol -> symbol(port, symbol, now.steadyMillis(), out);
        };
        if (!refusal.isEmpty()) {
            out.add(new RadioEffect.Refused(refusal));
        }
    }

    /** The operator vouches for a file by bringing it. */
    private boolean hearsOnlyMembers(String port) {
        return members.isPresent() && !port.equals(FILE);
    }

    private boolean hears(String port, NodeId station) {
        return !hearsOnlyMembers(port) || members.orElseThrow().test(station);
    }

    private boolean mayCheck(String port, long nowMillis) {
        return port.equals(FILE) || checks.take(port, nowMillis);
    }

    private String beacon(String port, AirBeacon beacon, Clocks now, Effects<RadioEffect> out) {
        AirBeacon.Claim claim = beacon.claim();
        Optional<StationTable.Station> known = stations.find(claim.station());
        if (!beacon.claims(realm)) {
            return "wrong-realm";
        }
        if (!hears(port, claim.station())) {
            return "no-member";
        }
        if (known.isPresent() && claim.sequence() <= known.get().claim().sequence()) {
            return claim.sequence() == known.get().claim().sequence() ? "" : "replayed";
        }
        if (claim.station().equals(self) && !port.equals(FILE)) {
            return "";
        }
        if (!mayCheck(port, now.steadyMillis())) {
            return "rate-limited";
        }
        if (!beacon.isGenuine(realm)) {
            return "bad-signature";
        }
        boolean timely = stations.heard(port, claim, now).wasTimely();
        if (known.isEmpty() || !claim.mayHear(self)) {
            out.add(new RadioEffect.News(port));
        }
        // A station may be far away, so its private addresses would lead to this node's own neighbours.
        List<String> endpoints = claim.endpoints().stream()
                .filter(it -> DialScope.of(it) == DialScope.PUBLIC)
                .map(Endpoint::text)
                .toList();
        if (timely && !endpoints.isEmpty() && dials.take(now.steadyMillis())) {
            out.add(new RadioEffect.Dial(claim.station(), endpoints));
        }
        int start = AirSymbol.startOf(claim.station());
        List<Waiting> due =
                waiting.stream().filter(it -> it.symbol.stationStart() == start).toList();
        waiting.removeIf(it -> it.symbol.stationStart() == start);
        due.forEach(it -> take(it.port, it.symbol, now, out));
        return "";
    }

    private String symbol(String port, AirSymbol symbol, long nowMillis, Effects<RadioEffect> out) {
        if (symbol.head().kind() == ObjectKind.INVITATION && !port.equals(FILE)) {
            // To take an invitation is the operator's decision.
            return "invitation";
        }
        if (whole.contains(symbol.head())) {
            return "";
        }
        List<NodeId> senders = stations.startingWith(symbol.stationStart()).stream()
                .filter(it -> hears(port, it))
                .toList();
        if (senders.isEmpty() && hearsOnlyMembers(port)) {
            return "no-member";
        }
        if (senders.isEmpty()) {
            waiting.add(new Waiting(port, symbol));
            return waiting.size() > MAX_WAITING && waiting.poll() != null ? "unknown-station" : "";
        }
        if (!mayCheck(port, nowMillis)) {
            return "rate-limited";
        }
        Optional<NodeId> sender = senders.stream().filter(symbol::isSignedBy).findFirst();
        if (sender.isEmpty() || liars.contains(sender.get())) {
            return sender.isEmpty() ? "bad-signature" : "false-symbols";
        }
        add(new SignedSymbol(sender.get(), symbol), nowMillis, out);
        return "";
    }

    private void add(SignedSymbol signed, long nowMillis, Effects<RadioEffect> out) {
        ObjectHead head = signed.symbol().head();
        Reception reception = open.computeIfAbsent(head, _ -> new Reception(realm, head));
        if (reception.add(signed, nowMillis)) {
            out.add(new RadioEffect.Keep(signed));
        }
        liars.addAll(reception.liars());
        Optional<byte[]> object = reception.object();
        if (object.isPresent()) {
            open.remove(head);
            whole.add(head);
            switch (Cargo.decode(head.kind(), object.get())) {
                case Decoded.Ok<Cargo>(Cargo cargo) -> out.add(new RadioEffect.Whole(head, cargo));
                case Decoded.Refused<Cargo>(String code, String _) -> {
                    out.add(new RadioEffect.Refused(code));
                    out.add(new RadioEffect.Forget(head));
                }
            }
        } else if (reception.symbols() == 0) {
            drop(reception, out);
        }
        makeRoom(reception, nowMillis, out);
    }

    /** What has few symbols and has had none for long goes first, so a flood of beginnings does not end a reception of hours. */
    private void makeRoom(Reception newest, long nowMillis, Effects<RadioEffect> out) {
        while (open.size() > MAX_OBJECTS
                || open.values().stream().mapToLong(Reception::bytes).sum() > MAX_BYTES) {
            drop(
                    open.values().stream()
                            .filter(it -> !it.equals(newest))
                            .min(Comparator.comparingDouble(
                                    it -> it.symbols() / (1 + (nowMillis - it.heardAtMillis()) / 60_000.0)))
                            .orElse(newest),
                    out);
            out.add(new RadioEffect.Refused("too-many-objects"));
        }
    }

    private void drop(Reception reception, Effects<RadioEffect> out) {
        open.remove(reception.head());
        out.add(new RadioEffect.Forget(reception.head()));
    }
}
