package org.nonos.mesh.tests.rollout;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.nonos.mesh.apps.sharing.zone.InlineExecutor;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.state.SimulatedMesh;

/** One node, with its real zone roles and its real state core, and the limits under which it runs. */
final class Machine {
    final Network network;
    final VirtualNode zone;
    final SimulatedMesh.Node state;

    /** The node's settings revoke the proofs of these capsules. */
    final Set<Bytes32> revoked = new HashSet<>();

    /** The operator has pinned or fetched these releases herself. */
    final Set<Published> kept = new HashSet<>();

    /** This machine is restarted and cut off together with this one. */
    Optional<Machine> twin = Optional.empty();

    boolean cutOff;
    long trafficLeftBytes = Long.MAX_VALUE;

    /** This happens once, at the end of the next download. */
    Optional<Runnable> duringFetch = Optional.empty();

    private int stepsUntilKilled = Integer.MAX_VALUE;

    Machine(Network network, VirtualNode zone, SimulatedMesh.Node state) {
        this.network = network;
        this.zone = zone;
        this.state = state;
    }

    boolean isReachable() {
        return !cutOff && state.host.isAlive();
    }

    void stop() {
        zone.online = false;
        state.host.kill();
        network.rewire();
    }

    /** Kills the node, and starts it with only what is on its disk. */
    void restart() {
        stop();
        stepsUntilKilled = Integer.MAX_VALUE;
        zone.restart();
        state.restart();
        network.rewire();
        twin.ifPresent(Machine::restart);
    }

    /** Has the node die at a write of its zones and follows, or at a {@link #step}, whichever comes first. */
    void killSoon(RandomGenerator random) {
        stepsUntilKilled = random.nextInt(12);
        zone.writesUntilKilled = random.nextInt(8);
    }

    /** Marks a moment at which the node can be killed. */
    void step() {
        if (--stepsUntilKilled < 0) {
            throw new VirtualNode.Killed();
        }
    }

    /** The follows get an executor whose time never passes, because the model takes their steps itself. */
    ZoneContext newContext(RandomGenerator random) {
        return new ZoneContext(
                state.key,
                new Realm("zones"),
                network::nowMillis,
                network::nowMillis,
                random,
                new InlineExecutor(new VirtualTime()),
                _ -> {});
    }

    /** Returns whether the node has every byte of the release. */
    boolean hasWhole(Published release) {
        return state.holds(release.id()) && read(release.id()).equals(release.content());
    }

    String read(Bytes32 capsule) {
        return new String(
                state.content(capsule, (int)
                        state.known(capsule).manifest().description().length()),
                US_ASCII);
    }

    long keptBytes() {
        return kept.stream().mapToLong(Published::bytes).sum();
    }
}
