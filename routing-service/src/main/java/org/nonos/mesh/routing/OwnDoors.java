package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.DoorList;
import org.nonos.mesh.routing.path.DoorChoice;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;

/** The doors of a node that cannot be dialled: kept linked, replaced when they stay away, and named in a signed list. */
final class OwnDoors {

    private static final long AWAY_MILLIS = 10_000;
    /** Between two lists, and between two dials of one door. */
    private static final long APART_MILLIS = 30_000;

    /** A list goes to everybody, so it waits so long for the doors that are still being dialled. */
    private static final long GATHER_MILLIS = 3_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final NodeId self;
    private final Nodes nodes;
    private final DoorChoice choice;
    private final RelayDialler dialler;
    private final Map<NodeId, Door> doors = new LinkedHashMap<>();
    private long signAtMillis = Long.MIN_VALUE;
    private long dueAtMillis = NEVER;

    private static final class Door {
        private long replaceAtMillis = NEVER;
        private long dialAtMillis = Long.MIN_VALUE;
    }

    OwnDoors(NodeId self, Nodes nodes, DoorChoice choice, RelayDialler dialler) {
        this.self = self;
        this.nodes = nodes;
        this.choice = choice;
        this.dialler = dialler;
    }

    /** @param needed whether circuits need doors to come here */
    void tick(boolean needed, Clocks clocks, Effects<RoutingEffect> out) {
        dueAtMillis = NEVER;
        // Without any link it is this node that is away, and its doors are not to blame.
        if (!needed || nodes.linked().isEmpty()) {
            doors.clear();
            return;
        }
        Optional<DoorList> last = nodes.doors().find(self);
        if (doors.isEmpty()) {
            last.ifPresent(list -> list.doors().forEach(door -> doors.put(door, new Door())));
        }
        doors.entrySet().removeIf(door -> !stays(door.getKey(), door.getValue(), clocks.steadyMillis()));
        for (int missing = DoorList.MOST_DOORS - doors.size(); missing > 0; missing--) {
            choice.beside(doors.keySet(), clocks.wallMillis()).ifPresent(door -> doors.put(door, new Door()));
        }
        List<NodeId> linked = new ArrayList<>();
        doors.forEach((id, door) -> {
            if (isLinked(id)) {
                door.replaceAtMillis = NEVER;
                linked.add(id);
            } else {
                await(id, door, clocks.steadyMillis(), out);
            }
        });
        if (!linked.isEmpty()
                && last.filter(list -> holds(list, linked, clocks.wallMillis())).isEmpty()) {
            sign(linked, last, clocks, out);
        }
    }

    private boolean stays(NodeId id, Door door, long steadyMillis) {
        return nodes.find(id).filter(DoorChoice::serves).isPresent()
                && (isLinked(id) || steadyMillis < door.replaceAtMillis);
    }

    private boolean isLinked(NodeId id) {
        return nodes.find(id).filter(Relay::linked).isPresent();
    }

    private void await(NodeId id, Door door, long steadyMillis, Effects<RoutingEffect> out) {
        door.replaceAtMillis = Math.min(door.replaceAtMillis, steadyMillis + AWAY_MILLIS);
        dueAtMillis = Math.min(dueAtMillis, door.replaceAtMillis);
        if (steadyMillis >= door.dialAtMillis) {
            door.dialAtMillis = steadyMillis + APART_MILLIS;
            signAtMillis = Math.max(signAtMillis, steadyMillis + GATHER_MILLIS);
            dialler.wanted(id, steadyMillis, out);
        }
    }

    /** A door that is away is not worth a list; its successor is. */
    private static boolean holds(DoorList list, List<NodeId> linked, long nowMillis) {
        return list.doors().containsAll(linked) && nowMillis - list.issuedMillis() < DoorList.LIFE_MILLIS * 3 / 4;
    }

    private void sign(List<NodeId> linked, Optional<DoorList> last, Clocks clocks, Effects<RoutingEffect> out) {
        if (clocks.steadyMillis() >= signAtMillis) {
            signAtMillis = clocks.steadyMillis() + APART_MILLIS;
            long leastMillis = last.map(list -> list.issuedMillis() + 1).orElse(0L);
            out.add(new RoutingEffect.SignDoors(Math.max(clocks.wallMillis(), leastMillis), linked));
        }
        dueAtMillis = Math.min(dueAtMillis, signAtMillis);
    }

    long dueAtMillis() {
        return dueAtMillis;
    }
}
