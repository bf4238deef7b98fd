package org.nonos.mesh.apps.sharing.zone.node;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneRing;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;

/** The zone roles of several nodes in virtual time. A request is a method call, so there are no circuits and no delays. */
public final class VirtualMesh {
    private static final long START_MILLIS = 1_780_000_000_000L;

    static final Realm REALM = new Realm("zones");

    static final ZoneLimits LIMITS = new ZoneLimits(0, 4_096, 32, 64, true);

    public final Random random;
    public final VirtualTime time = new VirtualTime();
    public final Map<NodeId, VirtualNode> nodes = new LinkedHashMap<>();

    /** By link, which is slow to parse. */
    final Map<String, Bytes32> hashes = new HashMap<>();

    /** Empty for a mesh without disks, which also skips the codecs. */
    final Optional<Path> folder;

    final Function<VirtualNode, ZoneStorage> storage;

    /** Whether requests to a node's own address pass the codecs, which verify signatures and so take most of the time. */
    public boolean encodes = true;

    private volatile Map<Integer, ZoneRing> rings = Map.of();

    public VirtualMesh(Path folder, long seed) {
        this(Optional.of(folder), VirtualNode::openDisk, seed);
    }

    VirtualMesh(Supplier<ZoneStorage> memory, long seed) {
        this(Optional.empty(), _ -> memory.get(), seed);
    }

    private VirtualMesh(Optional<Path> folder, Function<VirtualNode, ZoneStorage> storage, long seed) {
        this.storage = storage;
        this.folder = folder;
        this.random = new Random(seed);
    }

    public VirtualNode add() {
        return add(LIMITS);
    }

    VirtualNode add(ZoneLimits limits) {
        VirtualNode node = new VirtualNode(this, new IdentityKey(bytes(IdentityKey.SEED_BYTES)), limits);
        nodes.put(node.id, node);
        node.restart();
        discover();
        return node;
    }

    /** A reader that is on no ring. */
    public VirtualNode visitor() {
        return visitor(new byte[IdentityKey.SEED_BYTES]);
    }

    /** Returns a visitor that shares its key and its disk with no other. */
    public VirtualNode distinctVisitor() {
        return visitor(bytes(IdentityKey.SEED_BYTES));
    }

    private VirtualNode visitor(byte[] keySeed) {
        VirtualNode node = new VirtualNode(this, new IdentityKey(keySeed), LIMITS);
        node.restart();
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

    public ZoneRing ring(int partition) {
        return rings.get(partition);
    }

    /** A node stays listed for a day after it was last online, as its record does. */
    public void discover() {
        nodes.values().stream().filter(it -> it.online).forEach(it -> it.lastSeenMillis = nowMillis());
        rings = nodes.values().stream()
                .filter(it -> nowMillis() - it.lastSeenMillis <= Intervals.DAY)
                .collect(Collectors.groupingBy(
                        it -> it.partition,
                        Collectors.mapping(
                                VirtualNode::listing,
                                Collectors.collectingAndThen(Collectors.toList(), all -> new ZoneRing(REALM, all)))));
    }

    /** One step. */
    public void advance(long millis) {
        time.passMillis(millis);
        discover();
        nodes.values().stream().filter(it -> it.online).forEach(VirtualNode::tick);
    }

    public void advance(int steps, long millisEach) {
        IntStream.range(0, steps).forEach(_ -> advance(millisEach));
    }

    public long nowMillis() {
        return START_MILLIS + time.nowMillis();
    }
}
