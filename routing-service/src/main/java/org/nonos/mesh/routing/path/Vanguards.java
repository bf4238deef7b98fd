package org.nonos.mesh.routing.path;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.routing.topology.Relay;

/**
 * The second hops of each hosted service, kept for days as in Tor's vanguards-lite (proposal 333). A visitor makes the host
 * build circuits at will; with a new second hop each time, a relay of the visitor's would soon see the guard. Each service has
 * its own, since a visitor can list them and would recognise two services of one host.
 *
 * <p>Durable as {@code hash of the service's id 32 -> version u8 (1) | count u8 | (node 32 | expires u63) each}.
 */
public final class Vanguards {

    public static final String TABLE = "vanguards";

    /** In use at a time. A visitor can rule out two, as the point and the hop before it. */
    private static final int ACTIVE = 4;

    /** With the substitutes for those that are down: all that making circuits fail can lead a service to. */
    private static final int MAX_SAMPLE = 12;

    private static final int MAX_SERVICES = 1_024;
    private static final int MAX_DOWN = 1_024;
    private static final long DOWN_MILLIS = 600_000;
    private static final long MIN_LIFE_MILLIS = 86_400_000;
    private static final long MAX_LIFE_MILLIS = 12 * MIN_LIFE_MILLIS;
    private static final int VERSION = 1;

    private final PathChooser chooser;
    private final RandomGenerator random;

    /** The least recently used first. Each maps its relays, in the order drawn, to their expiry. */
    private final SequencedMap<Bytes32, Map<NodeId, Long>> samples = new LinkedHashMap<>();

    private final Set<Bytes32> changed = new LinkedHashSet<>();
    private final Map<NodeId, Long> downUntilMillis = new BoundedMap<>(MAX_DOWN);

    public Vanguards(PathChooser chooser, RandomGenerator random) {
        this.chooser = chooser;
        this.random = random;
    }

    /** Draws what is missing. Empty for no service, and where second hops do not come from the roll. */
    Set<NodeId> of(String service, List<NodeId> guards, Clocks clocks) {
        if (service.isEmpty() || chooser.rollUse() != RollUse.FIRST) {
            return Set.of();
        }
        Bytes32 key = Hashes.domain("vanguards", service.getBytes(StandardCharsets.UTF_8));
        Map<NodeId, Long> sample = samples.getOrDefault(key, new LinkedHashMap<>());
        samples.putLast(key, sample);
        if (samples.size() > MAX_SERVICES) {
            changed.add(samples.pollFirstEntry().getKey());
        }
        List<Relay> usable = behindFirstGuard(guards)
                .filter(relay -> clocks.steadyMillis() >= downUntilMillis.getOrDefault(relay.id(), Long.MIN_VALUE))
                .toList();
        Set<NodeId> usableIds = usable.stream().map(Relay::id).collect(Collectors.toSet());
        Set<NodeId> active = sample.keySet().stream()
                .filter(usableIds::contains)
                .limit(ACTIVE)
                .collect(Collectors.toCollection(HashSet::new));
        List<Relay> candidates = new ArrayList<>(usable);
        candidates.removeIf(relay -> sample.containsKey(relay.id()));
        while (active.size() < ACTIVE && !candidates.isEmpty() && makeRoom(sample)) {
            Relay drawn = chooser.pickListed(candidates, 0);
            candidates.remove(drawn);
            active.add(drawn.id());
            sample.put(drawn.id(), clocks.believedMillis() + lifeMillis());
            changed.add(key);
        }
        return active.size() == ACTIVE ? active : Set.copyOf(sample.keySet());
    }

    /** The longer of two uniform draws. */
    private long lifeMillis() {
        long first = random.nextLong(MIN_LIFE_MILLIS, MAX_LIFE_MILLIS);
        return Math.max(first, random.nextLong(MIN_LIFE_MILLIS, MAX_LIFE_MILLIS));
    }

    private Stream<Relay> behindFirstGuard(List<NodeId> guards) {
        return guards.stream()
                .flatMap(id -> chooser.find(id).stream())
                .filter(guard -> guard.linked() && guard.isHop())
                .limit(1)
                .flatMap(guard -> chooser
                        .nodes()
                        .preferringVerified(relay -> isListed(relay)
                                && guard.canDial(relay)
                                && !relay.id().equals(guard.id()))
                        .stream());
    }

    private boolean isListed(Relay relay) {
        return relay.isListedRelay() && chooser.canRelay(relay);
    }

    /** Only relays that have left the roll, dial nobody or are distrusted lose their place early. */
    private boolean makeRoom(Map<NodeId, Long> sample) {
        return sample.size() < MAX_SAMPLE
                || sample.keySet()
                        .removeIf(id -> chooser.find(id).filter(this::isListed).isEmpty());
    }

    /** A guard could not extend to it. Failures further on do not count: a visitor's relay can fake those. */
    public void failedAsSecondHop(NodeId relay, long steadyMillis) {
        downUntilMillis.put(relay, steadyMillis + DOWN_MILLIS);
    }

    /** Drops what has expired, and returns what is to be made durable. */
    public List<Write> changes(long nowMillis) {
        samples.forEach((key, sample) -> {
            if (sample.values().removeIf(expires -> nowMillis >= expires)) {
                changed.add(key);
            }
        });
        samples.values().removeIf(Map::isEmpty);
        List<Write> writes = changed.stream().map(this::row).toList();
        changed.clear();
        return writes;
    }

    private Write row(Bytes32 key) {
        Map<NodeId, Long> sample = samples.get(key);
        if (sample == null) {
            return Write.delete(TABLE, key.toArray());
        }
        ByteWriter value = new ByteWriter().u8(VERSION).u8(sample.size());
        sample.forEach((relay, expires) -> value.bytes(relay.toArray()).u63(expires));
        return Write.put(TABLE, key.toArray(), value.toArray());
    }

    /** A row that cannot be read is skipped. */
    public void restore(byte[] key, byte[] value) {
        ByteReader in = new ByteReader(value);
        if (key.length != Bytes32.LENGTH || in.u8() != VERSION || samples.size() >= MAX_SERVICES) {
            return;
        }
        Map<NodeId, Long> sample = new LinkedHashMap<>();
        for (int left = Math.min(in.u8(), MAX_SAMPLE); left > 0; left--) {
            sample.put(new NodeId(in.bytes32()), in.u63());
        }
        if (in.finish(() -> sample).isOk()) {
            samples.put(Bytes32.of(key), sample);
        }
    }
}
