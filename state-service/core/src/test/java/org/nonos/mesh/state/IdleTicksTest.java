package org.nonos.mesh.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.message.RootsFrame;

/** Two cores get the same inputs: one with every tick, the other only with those that it asks for. */
@Tag("slow")
class IdleTicksTest {

    private static final long TICK_MILLIS = 200;
    private static final int TICKS = 15 * 3_600 * 5;

    private final List<Node> nodes = new SimulatedMesh(63, 13).nodes;
    private int ticks;

    @ParameterizedTest(name = "{0} peers")
    @ValueSource(ints = {3, 9, 12})
    void skippingIdleTicksChangesNothing(int peers) {
        List<String> skipping = run(peers, true);
        assertThat(ticks).isLessThan(TICKS / 10);
        assertThat(skipping)
                .anyMatch(line -> line.contains("OpenSession"))
                .anyMatch(line -> line.contains("SignHolder"))
                .anyMatch(line -> line.contains("OpenLegs"))
                .isEqualTo(run(peers, false));
    }

    private List<String> run(int peers, boolean skip) {
        long start = SimulatedMesh.CYCLES.startMillis(1_000);
        Random script = new Random(peers);
        SimulatedDisk disk = new SimulatedDisk(0);
        StateCore core = new StateCore(
                nodes.getFirst().id(),
                Limits.defaults(),
                Timing.defaults(),
                SimulatedMesh.CYCLES,
                new FakeReceipts(),
                disk,
                new Random(1),
                start);
        List<String> log = new ArrayList<>();
        List<StateInput> inputs = new ArrayList<>();
        nodes.subList(1, peers + 1).forEach(peer -> inputs.add(new StateInput.LinkUp(peer.id())));
        long neededMillis = start;
        for (long now = start; now < start + TICKS * TICK_MILLIS; now += TICK_MILLIS) {
            if (!skip || now >= neededMillis) {
                ticks++;
                inputs.addFirst(new StateInput.Tick());
            }
            if (script.nextInt(2_000) == 0) {
                inputs.addAll(happening(script, nodes.get(1 + script.nextInt(peers)), now));
            }
            while (!inputs.isEmpty()) {
                StateInput input = inputs.removeFirst();
                for (StateEffect effect : core.step(input, now)) {
                    log.add(now + " " + describe(effect));
                    inputs.addAll(reactions(effect));
                }
                neededMillis = now + core.idleMillis(Clocks.at(now));
            }
        }
        return log;
    }

    private List<StateInput> happening(Random script, Node peer, long now) {
        List<List<Bytes32>> hashes = List.of(List.of(Bytes32.ZERO));
        Manifest theirs = peer.manifest("at " + now, 1, hashes);
        Node self = nodes.getFirst();
        return switch (script.nextInt(8)) {
            case 0 -> List.of(new StateInput.LinkDown(peer.id()));
            case 1, 2, 3 -> List.of(new StateInput.LinkUp(peer.id()));
            case 4 -> List.of(self.publication(self.manifest("at " + now, 1, hashes), hashes));
            case 5 ->
                List.of(
                        new StateInput.Gossiped(GossipKind.MANIFEST, theirs.encode(), Optional.empty(), true),
                        SimulatedMesh.fetch(theirs.capsuleId()));
            default ->
                List.of(new StateInput.FrameIn(
                        peer.id(),
                        RootsFrame.MESSAGE,
                        new RootsFrame(
                                        SimulatedMesh.CYCLES.cycleAt(now),
                                        Bytes32.ZERO,
                                        theirs.capsuleId(),
                                        Bytes32.ZERO)
                                .encode()));
        };
    }

    private List<StateInput> reactions(StateEffect effect) {
        return switch (effect) {
            case StateEffect.FindGenerations find ->
                List.of(new StateInput.GenerationsFound(find.transferId(), new BitSet()));
            case StateEffect.SignHolder wanted -> List.of(wanted.signedBy(nodes.getFirst().key));
            case StateEffect.OpenSession(long session, var _)
            when session % 4 != 0 -> List.of(new StateInput.SessionEnded(session, "no circuit"));
            case StateEffect.OpenLegs(var legs, var _, var _, var _) ->
                legs.stream()
                        .<StateInput>map(leg -> new StateInput.SessionEnded(leg.session(), "no circuit"))
                        .toList();
            default -> List.of();
        };
    }

    private static String describe(StateEffect effect) {
        return switch (effect) {
            case StateEffect.SendFrame frame -> frame.peer() + " " + Arrays.hashCode(frame.payload());
            case StateEffect.Advertise _, StateEffect.OpenSession _ -> effect.toString();
            default -> effect.getClass().getSimpleName();
        };
    }
}
