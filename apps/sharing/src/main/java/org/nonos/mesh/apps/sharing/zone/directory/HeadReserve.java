package org.nonos.mesh.apps.sharing.zone.directory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneRing;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Room in a full directory for heads that a mirror stores under a ticket. Each network of mirrors has an equal share. Not thread-safe. */
final class HeadReserve {

    private static final RowFormat<String> FORMAT =
            new RowFormat<>((network, out) -> out.text(network), in -> in.text(RowFormat.MAX_LENGTH));

    private final int capacity;
    private final RowTable<String> networkByZone;
    private final Map<String, Integer> used = new HashMap<>();

    HeadReserve(RowTable.Source tables, int capacity) {
        this.capacity = capacity;
        this.networkByZone = tables.open("directory-reserve", FORMAT);
        networkByZone.values().forEach(it -> used.merge(it, 1, Integer::sum));
    }

    /** Takes a place from the first of these mirrors whose network has one left. */
    boolean take(Bytes32 zone, List<NodeId> vouching, ZoneRing ring) {
        if (vouching.isEmpty() || zones().size() >= capacity) {
            return false;
        }
        int share = Math.ceilDiv(
                capacity, Math.max(1, Set.copyOf(ring.networks().values()).size()));
        Optional<String> network = vouching.stream()
                .flatMap(it -> Stream.ofNullable(ring.networks().get(it)))
                .filter(it -> used.getOrDefault(it, 0) < share)
                .findFirst();
        network.ifPresent(it -> {
            networkByZone.put(zone, it);
            used.merge(it, 1, Integer::sum);
        });
        return network.isPresent();
    }

    void release(Bytes32 zone) {
        Optional<String> network = networkByZone.get(zone);
        if (zones().contains(zone)) {
            networkByZone.remove(zone);
        }
        network.ifPresent(it -> used.computeIfPresent(it, (_, count) -> count == 1 ? null : count - 1));
    }

    Set<Bytes32> zones() {
        return networkByZone.keys();
    }
}
