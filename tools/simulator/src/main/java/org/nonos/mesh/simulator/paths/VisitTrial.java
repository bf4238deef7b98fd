package org.nonos.mesh.simulator.paths;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.NodeId;

/** Users visit, once each, a hostile destination that is not on the roll and whose neighbours are all its own. */
final class VisitTrial {
    private VisitTrial() {}

    /** @param guardSeen of the visits that had a path, the share in which the hop behind the guard was hostile */
    record Outcome(int visits, double guardSeen) {}

    static Outcome run(SimulatedMesh mesh, int users, RandomGenerator random) {
        mesh.lure();
        long nowMillis = SimulatedMesh.START_MILLIS + 1;
        List<NodeId> seconds = new ArrayList<>();
        for (int i = 0; i < users; i++) {
            SimulatedUser user = new SimulatedUser(mesh, random.nextInt(mesh.hostile, mesh.size), true, random);
            user.newDay(0, nowMillis, random);
            user.draw(SimulatedMesh.LURE, nowMillis)
                    .ifPresent(path -> seconds.add(path.hops().get(1)));
        }
        return new Outcome(
                seconds.size(),
                (double) seconds.stream().filter(mesh::isHostile).count() / Math.max(1, seconds.size()));
    }
}
