package org.nonos.mesh.apps.sharing.zone.store;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Where the user has chosen transfers without relays: for mirrors, and for the present version of own zones. */
public final class DirectTable {
    private static final int MAX_MIRRORS = 64;

    private static final RowFormat<Boolean> MARK = new RowFormat<>((_, out) -> out.u8(1), in -> in.u8() == 1);
    private static final RowFormat<List<NodeId>> NODES = new RowFormat<>(
            (nodes, out) -> Fields.writeList(out, nodes, it -> out.bytes32(it.key())),
            in -> Fields.readList(in, MAX_MIRRORS, () -> new NodeId(in.bytes32())));

    private final RowTable<Boolean> mirrors;
    private final RowTable<List<NodeId>> zones;

    public DirectTable(RowTable.Source tables) {
        this.mirrors = tables.open("direct-mirrors", MARK);
        this.zones = tables.open("direct-zones", NODES);
    }

    public synchronized void remember(NodeId mirror) {
        if (!mirrors.keys().contains(mirror.key()) && mirrors.keys().size() >= MAX_MIRRORS) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.LIMIT_REACHED,
                    "This node uses " + MAX_MIRRORS + " mirrors directly; drop one with mesh mirror direct --off.");
        }
        mirrors.put(mirror.key(), true);
    }

    /** Also ends what was chosen for single zones. */
    public synchronized void forget(NodeId mirror) {
        mirrors.remove(mirror.key());
        for (Bytes32 zone : zones.keys()) {
            choose(zone, of(zone).stream().filter(it -> !it.equals(mirror)).collect(Collectors.toSet()));
        }
    }

    public Set<NodeId> remembered() {
        return mirrors.keys().stream().map(NodeId::new).collect(Collectors.toSet());
    }

    /** Sets the mirrors to which an own zone goes directly, so that an upload resumes as it began. */
    public synchronized void choose(Bytes32 zone, Set<NodeId> direct) {
        if (direct.equals(of(zone))) {
            return;
        }
        if (direct.isEmpty()) {
            zones.remove(zone);
        } else {
            zones.put(zone, List.copyOf(direct));
        }
    }

    public Set<NodeId> of(Bytes32 zone) {
        return zones.get(zone).map(Set::copyOf).orElse(Set.of());
    }
}
