package org.nonos.mesh.gateway.zone.node;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.remote.ZoneRing;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The zone roles of several nodes in virtual time. A request is a method call, so there are no circuits and no delays. */
final class VirtualMesh implements AutoCloseable {
    static final Realm REALM = new Realm("zones");

    static final ZoneLimits LIMITS = new ZoneLimits(0, 4_096, 32, 64, true);

    final Random random;
    final AtomicLong clock = new AtomicLong(1_780_000_000_000L);
    final Map<NodeId, VirtualNode> nodes = new LinkedHashMap<>();

    /** By link, which is slow to parse. */
    final Map<String, Bytes32> hashes = new HashMap<>();

    /** Empty for a mesh without disks, which also skips the codecs. */
    final Optional<Path> folder;

    private volatile Map<Integer, ZoneRing> rings = Map.of();

    VirtualMesh(Optional<Path> folder, long seed) {
        this.folder = folder;
        this.random = new Random(seed);
    }

    VirtualNode add() {
        return add(LIMITS);
    }

    VirtualNode add(ZoneLimits limits) {
        VirtualNode node = new VirtualNode(this, new IdentityKey(bytes(IdentityKey.SEED_BYTES)), limits);
        nodes.put(node.id, node);
        node.restart();
        discover();
        return node;
    }

    List<VirtualNode> addOpenMirrors(int count, long quotaBytes) {
        return Stream.generate(() -> add(new ZoneLimits(quotaBytes, 4_096, 32, 64, true)))
                .limit(count)
                .toList();
    }

    byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    ZoneRing ring(int partition) {
        return rings.get(partition);
    }

    /** A node stays listed for a day after it was last online, as its record does. */
    void discover() {
        nodes.values().stream().filter(it -> it.online).forEach(it -> it.lastSeenMillis = clock.get());
        rings = nodes.values().stream()
                .filter(it -> clock.get() - it.lastSeenMillis <= Intervals.DAY)
                .collect(Collectors.groupingBy(
                        it -> it.partition,
                        Collectors.mapping(
                                VirtualNode::listing,
                                Collectors.collectingAndThen(Collectors.toList(), all -> new ZoneRing(REALM, all)))));
    }

    /** One step. */
    void advance(long millis) {
        clock.addAndGet(millis);
        discover();
        nodes.values().stream().filter(it -> it.online).forEach(it -> it.roles.tick());
    }

    void advance(int steps, long millisEach) {
        IntStream.range(0, steps).forEach(_ -> advance(millisEach));
    }

    /** Lets idle legs time out. */
    @Override
    public void close() {
        clock.addAndGet(Intervals.HOUR);
    }
}
