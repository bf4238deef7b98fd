package org.nonos.mesh.tests.rollout;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.node.VirtualMesh;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.api.StateInput;

/** Keeps the virtual times of the zones and of the state cores in step, and connects the machines. */
final class Network {
    private static final long TICK_MILLIS = 200;
    private static final long BUSY_MILLIS = 4 * Intervals.SECOND;
    private static final long SETTLING_MILLIS = 40 * Intervals.SECOND;
    private static final long IDLE_TICK_MILLIS = 6 * Intervals.HOUR;

    final VirtualMesh zones;
    final SimulatedMesh states;

    private final long startMillis;
    private final List<Machine> machines = new ArrayList<>();
    private final List<Machine> hubs = new ArrayList<>();
    private final List<Machine> directories = new ArrayList<>();
    private long servedBytes;

    Network(Path folder, long seed, int size) {
        zones = new VirtualMesh(folder, seed);
        zones.encodes = false;
        states = new SimulatedMesh(seed, size);
        startMillis = zones.nowMillis();
        states.nodes.forEach(node -> node.uplink = (_, bytes, sent) -> {
            servedBytes += bytes;
            sent.run();
        });
        // This directory never fails.
        zones.add();
    }

    /** Adds a machine that has links only to the hubs. Each directory verifies every head, so only a few machines are directories. */
    Machine add(boolean directory) {
        Machine machine =
                new Machine(this, directory ? zones.add() : zones.distinctVisitor(), states.nodes.get(machines.size()));
        if (directory) {
            directories.add(machine);
        }
        machines.add(machine);
        return machine;
    }

    Machine addHub() {
        hubs.add(add(true));
        return hubs.getLast();
    }

    /** Brings the links into line with which machines are running and cut off. */
    void rewire() {
        for (Machine machine : machines) {
            if (directories.contains(machine)) {
                // A directory that is cut off still answers its own lookups.
                machine.zone.partition = machine.cutOff ? 1 + machines.indexOf(machine) : 0;
            } else {
                machine.zone.online = machine.isReachable();
            }
            for (Machine hub : hubs.stream().filter(it -> !it.equals(machine)).toList()) {
                if (machine.isReachable() && hub.isReachable()) {
                    states.link(machine.state, hub.state);
                } else {
                    states.cut(machine.state, hub.state);
                }
            }
        }
        zones.discover();
    }

    /** Gives gossip and reconciliation the time that they need after a change. */
    void settle() {
        runUntil(() -> false, SETTLING_MILLIS);
    }

    /** Lets time pass until the condition holds, and returns whether it does. The ticks become rarer while the wait lasts. */
    boolean runUntil(BooleanSupplier condition, long maxMillis) {
        long passedMillis = 0;
        try {
            while (passedMillis < maxMillis && !condition.getAsBoolean()) {
                long stepMillis = passedMillis < BUSY_MILLIS ? TICK_MILLIS : passedMillis / 4;
                tick(stepMillis);
                passedMillis += stepMillis;
            }
        } finally {
            zones.advance(passedMillis);
        }
        return condition.getAsBoolean();
    }

    /** Skips time in which only renewals and expiries happen. */
    void skip(long millis) {
        for (long left = millis; left > 0; left -= IDLE_TICK_MILLIS) {
            tick(Math.min(left, IDLE_TICK_MILLIS));
            zones.advance(Math.min(left, IDLE_TICK_MILLIS));
        }
    }

    private void tick(long millis) {
        states.time.passMillis(millis);
        states.nodes.forEach(node -> node.step(new StateInput.Tick()));
    }

    /** The simulated nodes record their effects, which would fill the heap in a year. */
    void forgetEffects() {
        states.nodes.forEach(node -> {
            node.seen.clear();
            node.answers.clear();
        });
    }

    /** Returns the size of all replies that the state cores have sent. */
    long servedBytes() {
        return servedBytes;
    }

    long nowMillis() {
        return zones.nowMillis();
    }

    long elapsedMillis() {
        return nowMillis() - startMillis;
    }
}
