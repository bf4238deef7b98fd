package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.nonos.mesh.simulation.VirtualTime;

/** The nodes of a run: how they come by invitation, stop, start again and leave. */
final class Population {

    private static final long JOIN_GAP_MILLIS = 5_000;
    private static final long LONGEST_JOIN_MILLIS = 1_000_000;
    private static final long INVITE_AGAIN_MICROS = 30_000_000;
    private static final long CLOCK_SPREAD_MILLIS = 2_000;

    private final RunPlan plan;
    private final VirtualTime time;
    private final SimulatedNetwork network;
    private final SplittableRandom random;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final Set<SimulatedNode> gone = new HashSet<>();

    Population(RunPlan plan, VirtualTime time, SimulatedNetwork network, SplittableRandom random) {
        this.plan = plan;
        this.time = time;
        this.network = network;
        this.random = random;
    }

    MeshSettings settings() {
        return plan.settings();
    }

    /** All that ever came, by number. */
    List<SimulatedNode> all() {
        return Collections.unmodifiableList(nodes);
    }

    /** The honest nodes that have been running for so long. */
    List<SimulatedNode> honest(long upForMillis) {
        return nodes.stream()
                .filter(node ->
                        node.isHonest() && node.isAlive() && node.upSinceMillis() + upForMillis <= time.nowMillis())
                .toList();
    }

    /** A share of the honest ones that run, without the first: somebody has to know those who come back. */
    List<SimulatedNode> some(double share) {
        List<SimulatedNode> chosen = new ArrayList<>(honest(0));
        chosen.removeIf(node -> node.number() == 0);
        Collections.shuffle(chosen, random);
        return chosen.subList(0, (int) Math.round(share * chosen.size()));
    }

    /** So many come, one after the other; answers how long that takes. */
    long join(int count, Conduct conduct) {
        long gapMillis = Math.min(JOIN_GAP_MILLIS, LONGEST_JOIN_MILLIS / Math.max(1, count));
        for (int i = 0; i < count; i++) {
            time.afterMillis(i * gapMillis, () -> join(conduct));
        }
        return count * gapMillis;
    }

    /** Hostile nodes can always be dialled: they run on rented machines. */
    SimulatedNode join(Conduct conduct) {
        return join(conduct, nodes.isEmpty() || conduct != Conduct.HONEST || random.nextDouble() >= plan.natShare());
    }

    SimulatedNode join(Conduct conduct, boolean dialled) {
        SimulatedNode node = add(conduct, dialled);
        invite(node);
        return node;
    }

    /** A running node that knows nobody. */
    SimulatedNode add(Conduct conduct, boolean dialled) {
        SimulatedNode.Traits traits = new SimulatedNode.Traits(
                nodes.size(), dialled, random.nextLong(-CLOCK_SPREAD_MILLIS, CLOCK_SPREAD_MILLIS), conduct);
        SimulatedNode node = new SimulatedNode(traits, random.split(), time, network);
        nodes.add(node);
        network.add(node);
        start(node);
        return node;
    }

    private void invite(SimulatedNode guest) {
        boolean honest = network.attackEdges().findsHonestHost(guest);
        List<SimulatedNode> hosts = nodes.stream()
                .filter(host -> host != guest && host.isHonest() == honest && host.isAlive() && host.acceptsLinks())
                .toList();
        if (hosts.isEmpty()) {
            return;
        }
        SimulatedNode host = hosts.get(random.nextInt(hosts.size()));
        network.attackEdges().invited(guest, host);
        host.program().invite(invitation -> guest.after(0, () -> guest.program().accept(invitation)));
        guest.after(INVITE_AGAIN_MICROS, () -> {
            // An honest node with a link, but none with its host, may only have met its own guests.
            if (guest.links().isEmpty() || guest.isHonest() && !guest.isLinked(host.id())) {
                invite(guest);
            }
        });
    }

    void start(SimulatedNode node) {
        if (!hasLeft(node)) {
            node.start(plan.settings());
        }
    }

    void stopFor(SimulatedNode node, long millis) {
        node.kill();
        time.afterMillis(millis, () -> start(node));
    }

    void leave(SimulatedNode node) {
        gone.add(node);
        node.kill();
    }

    boolean hasLeft(SimulatedNode node) {
        return gone.contains(node);
    }
}
