package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.ShareRequest;
import org.nonos.mesh.apps.sharing.zone.reader.LookupMode;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.LentSet;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.routing.RoutingLimits;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneLink;

/** Whole nodes on links of 5 to 85 ms, with a record of their circuits. {@code -Dmesh.seed} sets the seed. */
final class TappedMesh implements Tap {
    static final long SEED = Long.getLong("mesh.seed", 34);

    /** @param millis from the request until it stood */
    record Circuit(SimulatedNode origin, CircuitPurpose purpose, long handle, List<NodeId> hops, long millis) {}

    final VirtualTime time = new VirtualTime();
    final Population population;
    final List<Circuit> circuits = new ArrayList<>();

    // For planting leaks.
    boolean usesVanguards = true;
    RoutingLimits routingLimits = RoutingLimits.DEFAULT;
    BiFunction<SimulatedNode, RoutingInput.AcquireSet, CircuitPurpose> purposeOf = (_, request) -> request.purpose();

    private TappedMesh(int size, double natShare, PlantedFault fault) {
        SplittableRandom random = new SplittableRandom(SEED);
        MeshSettings settings = new MeshSettings(
                ProofCycles.ofSeconds(60), 0, fault, Cryptography.STAND_IN, RadiusRule.ALWAYS_ZERO, 4_096);
        SimulatedNetwork network = new SimulatedNetwork(time, random.split(), 0);
        network.install(this);
        population = new Population(
                new RunPlan(size, 0, SEED, natShare, 0, 0, settings, Scenario.NONE), time, network, random);
    }

    /** The test begins when the last node has joined. */
    static void run(int size, double natShare, PlantedFault fault, Consumer<TappedMesh> test) {
        System.out.println("mesh.seed " + SEED);
        Cryptography.STAND_IN.within(() -> {
            TappedMesh mesh = new TappedMesh(size, natShare, fault);
            mesh.time.passMillis(mesh.population.join(size, Conduct.HONEST));
            try {
                test.accept(mesh);
            } finally {
                mesh.population.all().stream()
                        .filter(SimulatedNode::isAlive)
                        .forEach(it -> it.program().stopThreads());
            }
            return true;
        });
    }

    @Override
    public RoutingInput.AcquireSet requested(SimulatedNode origin, RoutingInput.AcquireSet request) {
        if (request.purpose() == CircuitPurpose.GENERAL) {
            return request;
        }
        long fromMillis = time.nowMillis();
        Ask<Decoded<LentSet>> recording = answer -> {
            answer.asOptional()
                    .map(set -> set.legs().getFirst())
                    .ifPresent(it -> circuits.add(new Circuit(
                            origin, request.purpose(), it.handle(), it.path().hops(), time.nowMillis() - fromMillis)));
            return request.ask().answer(answer);
        };
        return new RoutingInput.AcquireSet(
                recording,
                request.destinations(),
                request.legs(),
                request.avoid(),
                request.fare(),
                purposeOf.apply(origin, request),
                usesVanguards ? request.hostedService() : "",
                request.early(),
                request.place(),
                request.secrecy());
    }

    @Override
    public RoutingLimits routingLimits() {
        return routingLimits;
    }

    /** Those of one origin since the last call. */
    List<Circuit> takeCircuits(SimulatedNode origin) {
        List<Circuit> taken =
                circuits.stream().filter(it -> it.origin() == origin).toList();
        circuits.clear();
        return taken;
    }

    /** The relays that have seen a guard. */
    static Set<NodeId> secondHops(List<Circuit> circuits) {
        return circuits.stream().map(it -> it.hops().get(1)).collect(Collectors.toSet());
    }

    /** Runs a user's blocking call, which has to succeed within half a minute. */
    <T> T call(SimulatedNode node, Function<NodeRoles, T> work) {
        List<T> results = new ArrayList<>();
        ZoneSide side = node.program().zones();
        side.run(() -> results.add(work.apply(side.roles())));
        time.passMillis(Attempts.DEADLINE_MILLIS);
        assertThat(results).as("results of %s", node).hasSize(1);
        return results.getFirst();
    }

    Bytes32 publish(SimulatedNode node, int bytes) {
        byte[] content = new byte[bytes];
        node.random().nextBytes(content);
        List<Reply<CapsuleInfo>> answers = new ArrayList<>();
        node.program().state().publish("capsule", content, answers::add);
        time.passMillis(5_000);
        return ((Reply.Given<CapsuleInfo>) answers.getFirst())
                .answer()
                .manifest()
                .capsuleId();
    }

    /** Fetches a capsule publicly, and returns after how long it was whole, or the limit. */
    long fetch(SimulatedNode node, Bytes32 capsule, long maxMillis) {
        long fromMillis = time.nowMillis();
        node.program().state().fetch(capsule, _ -> {});
        while (!node.content().isWhole(capsule) && time.nowMillis() - fromMillis < maxMillis) {
            time.passMillis(50);
        }
        return time.nowMillis() - fromMillis;
    }

    /** Returns the node's latest fetch. */
    TransferInfo transfer(SimulatedNode node) {
        List<TransferInfo> transfers = new ArrayList<>();
        node.program().state().tell(new StateInput.AskTransfers(transfers::addAll));
        time.passMillis(50);
        return transfers.getFirst();
    }

    OwnedZone share(SimulatedNode owner, SimulatedNode mirror, int bytes) {
        Ticket ticket = mirror.program().zones().roles().mirror().grants().invite(1L << 30, "");
        call(owner, roles -> roles.useMirror(ticket));
        return call(owner, roles -> {
            try {
                return roles.owned()
                        .latest(roles.owner()
                                .share(
                                        new ShareRequest(
                                                Optional.empty(), Optional.empty(), Optional.of(1), true, true),
                                        sink -> sink.add(
                                                new ZoneEntry("file", ZoneEntry.Kind.FILE, bytes),
                                                new ByteArrayInputStream(new byte[bytes]))))
                        .orElseThrow();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Returns how many bytes it has read. */
    int read(SimulatedNode reader, OwnedZone zone, LookupMode mode) {
        return call(reader, roles -> {
            ReadTable.Read read = roles.reads()
                    .open(
                            roles.lookup().find(ZoneLink.to(zone.address()), false, DirectChoice.CIRCUITS, mode),
                            "",
                            false);
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            roles.reads()
                    .download(
                            read,
                            files -> read.selection()
                                    .orElseThrow()
                                    .copy(files, 0, 0, (_, _, content) -> content.transferTo(file)));
            return file.size();
        });
    }
}
