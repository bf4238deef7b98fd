package org.nonos.mesh.routing;

import static org.nonos.mesh.routing.MiniMesh.id;
import static org.nonos.mesh.routing.MiniMesh.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.routing.path.Guards;
import org.nonos.mesh.routing.path.Vanguards;
import org.nonos.mesh.routing.topology.Roll;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedHost;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** Node 0 among nodes of which it is only told: 1 to 20 are on the roll, and 1 to 12 are linked with it. */
final class RollNode {

    static final int LISTED = 20;
    static final int LINKED = 12;
    private static final byte[] ONION_KEY = OnionKeys.of(id(1), new byte[32]).publicKey();

    final VirtualTime time = new VirtualTime();
    final List<RoutingEffect> seen = new ArrayList<>();
    final List<String> timeline = new ArrayList<>();
    private final SimulatedHost host = new SimulatedHost(time, 1_800_000_000_000L);
    private final SimulatedDisk disk = new SimulatedDisk(0);
    private final int known;
    private final boolean skipsTicks;
    private SimulatedLoop<RoutingInput, RoutingEffect> loop;
    private int starts;

    /** Gets the effects that this class does not carry out. */
    Consumer<RoutingEffect> others = _ -> {};

    /** @param known nodes, this one included */
    RollNode(int known) {
        this(known, true);
    }

    RollNode(int known, boolean skipsTicks) {
        this(known, skipsTicks, 0);
    }

    RollNode(int known, boolean skipsTicks, int seed) {
        this.starts = seed;
        this.known = known;
        this.skipsTicks = skipsTicks;
        start();
    }

    /** With what it has stored before. */
    void start() {
        RoutingCore core = MiniMesh.core(0, new Random(1), ++starts, disk.rows(RoutingCore.TABLES));
        LayerCore<RoutingInput, RoutingEffect> neverIdle = core::step;
        loop = new SimulatedLoop<>(skipsTicks ? core : neverIdle, disk, host.start(), this::carryOut);
        tell(new RoutingInput.CircuitLineUp());
        tell(new RoutingInput.OnionKeysReady(OnionKeys.of(id(0), new byte[32])));
        IntStream.range(1, known).forEach(node -> record(node));
        IntStream.rangeClosed(1, LINKED).forEach(node -> tell(new RoutingInput.LinkUp(id(node), address(node))));
        IntStream.rangeClosed(1, LISTED).forEach(node -> line(node, address(node)));
        loop.repeat(new RoutingInput.Tick(), 250);
        time.passMillis(60_000);
    }

    static String address(int node) {
        return "11." + node + ".0.1:40512";
    }

    long nowMillis() {
        return host.clocks().wallMillis();
    }

    void tell(RoutingInput input) {
        loop.tell(input);
    }

    void record(int node) {
        tell(new RoutingInput.RecordSeen(id(node), ONION_KEY, node > LISTED ? List.of() : List.of(address(node))));
    }

    void line(int node, String address) {
        tell(new RoutingInput.RollLineIn(lineOf(node, address)));
    }

    byte[] lineOf(int node, String address) {
        Endpoint endpoint = Endpoint.parse(address).asOptional().orElseThrow();
        return RollLine.signed(
                        key(node),
                        SampleRecords.rollClaim(endpoint)
                                .issuedMinute(nowMillis() / 60_000)
                                .holdsMinutes(2_880)
                                .onionKeys(RollLine.hashOf(ONION_KEY))
                                .build())
                .encode();
    }

    /** The path on which it begins to build a circuit; empty where it has none. */
    List<NodeId> pathTo(int node, NodeId... avoid) {
        return pathFor(new RoutingInput.Acquire(MiniMesh.asker(1), id(node), Set.of(avoid)));
    }

    /** @param request asked by number 1 */
    List<NodeId> pathFor(RoutingInput request) {
        tell(request);
        tell(new RoutingInput.Describe(MiniMesh.asker(2)));
        tell(new RoutingInput.AcquireCancelled(MiniMesh.asker(1)));
        tell(new RoutingInput.CircuitLineUp());
        return effects(RoutingEffect.Described.class).getLast().answer().circuits().stream()
                .flatMap(circuit -> circuit.path().hops().stream())
                .toList();
    }

    int storedVanguardSets() {
        return disk.rows(List.of(Vanguards.TABLE)).size();
    }

    List<NodeId> guards() {
        return disk.rows(List.of(Guards.TABLE)).stream()
                .map(row -> NodeId.of(row.key()))
                .toList();
    }

    <T> List<T> effects(Class<T> type) {
        return seen.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private void carryOut(RoutingEffect effect) {
        seen.add(effect);
        timeline.add(time.nowMillis() + " " + effect.getClass().getSimpleName());
        switch (effect) {
            case RoutingEffect.SignLinkState sign -> tell(sign.signedBy(key(0)));
            case RoutingEffect.SignRollLine sign -> tell(sign.signedBy(key(0)));
            case RoutingEffect.SignDoors sign -> tell(sign.signedBy(key(0)));
            case RoutingEffect.Send(NodeId peer, RollMessage.Ask ask) -> {
                RollMessage nothingNew = new RollMessage.Slices(ask.first(), Roll.SLICES, List.of());
                tell(new RoutingInput.FrameIn(peer, nothingNew.number(), nothingNew.encode()));
            }
            default -> others.accept(effect);
        }
    }
}
