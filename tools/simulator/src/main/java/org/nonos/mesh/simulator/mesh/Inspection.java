package org.nonos.mesh.simulator.mesh;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.EvidenceStatement;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.routing.RoutingLimits;
import org.nonos.mesh.routing.topology.RelayPins;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.trust.TrustScore;

/** Looks into the honest nodes of a mesh for what must hold between them. */
final class Inspection {

    private final Population population;
    private final VirtualTime time;
    private final RunResult result;
    private boolean flooded;

    Inspection(Population population, VirtualTime time, RunResult result) {
        this.population = population;
        this.time = time;
        this.result = result;
    }

    /** Links, traffic and penalties so far. */
    void count() {
        population
                .honest(0)
                .forEach(node -> result.radii().add(node.program().storers().radius()));
        population.honest(0).forEach(node -> result.links().add(node.links().size()));
        population
                .honest(0)
                .forEach(node -> result.pins()
                        .add(node.disk(Layer.ROUTING)
                                .rows(List.of(RelayPins.TABLE))
                                .size()));
        for (SimulatedNode node : population.all()) {
            if (node.isHonest()) {
                result.sent(node.traffic(), node.measuredMillis());
                node.penalties().forEach(result::refused);
            }
        }
    }

    void takeCensus() {
        List<SimulatedNode> running = population.honest(0);
        NodeProgram first = running.getFirst().program();
        result.censuses()
                .add(new RunResult.Census(
                        time.nowMillis() / 60_000,
                        (int) running.stream()
                                .filter(running.getFirst()::reaches)
                                .count(),
                        first.records().size() + 1,
                        first.routingFacts().nodesKnown()));
    }

    /** From now on, middle hops are counted. */
    void flooded() {
        flooded = true;
    }

    /** Guards are left out: most were drawn before the flood. */
    private void countMiddleHops(SimulatedNode origin, List<NodeId> hops) {
        hops.stream()
                .limit(hops.size() - 1L)
                .skip(1)
                .flatMap(id -> origin.network().find(id).stream())
                .forEach(hop -> result.look(Invariant.HONEST_HOP, hop.conduct() != Conduct.SYBIL, origin::toString));
    }

    void checkAdmission(SimulatedNode newcomer) {
        Optional<Bytes32> ring = newcomer.program().prover().chosenRing();
        for (SimulatedNode node : population.honest(0)) {
            result.look(Invariant.LISTED, node.program().storers().verified().contains(newcomer.id()), node::toString);
            result.look(
                    Invariant.RINGED,
                    ring.filter(node.program().prover().rings()::contains).isPresent(),
                    node::toString);
        }
    }

    /** Unless a hop has not run for a cycle yet, or its clock is half a cycle from the origin's. */
    void checkAnchors(SimulatedNode origin, long handle, long cycleMillis) {
        Predicate<NodeId> canProve = id -> origin.network()
                .find(id)
                .filter(hop ->
                        hop.upSinceMillis() + cycleMillis + RoutingLimits.DEFAULT.acquireMillis() < time.nowMillis())
                .filter(hop ->
                        2 * Math.abs(hop.clocks().wallMillis() - origin.clocks().wallMillis()) < cycleMillis)
                .isPresent();
        // A stem is used without anchors only if none of its hops had one.
        long begunMillis = time.nowMillis() - origin.program().circuitAgeMillis(handle);
        Predicate<NodeId> wasNew = id -> origin.network()
                .find(id)
                .filter(hop -> hop.upSinceMillis() + cycleMillis > begunMillis)
                .isPresent();
        origin.program().routing(new RoutingInput.Describe(view -> {
            view.circuits().stream()
                    .filter(it -> flooded && origin.isHonest() && it.handle() == handle)
                    .forEach(it -> countMiddleHops(origin, it.path().hops()));
            view.circuits().stream()
                    .filter(it ->
                            it.handle() == handle && it.path().hops().stream().allMatch(canProve))
                    .filter(it -> it.proven()
                            || it.path().relays().isEmpty()
                            || !it.path().relays().stream().allMatch(wasNew))
                    .forEach(it -> result.look(
                            Invariant.PROVEN, it.proven(), () -> origin + " in second " + time.nowMillis() / 1_000));
            return true;
        }));
    }

    /** Rings and trust, between any two that reach each other. */
    void compareViews() {
        List<SimulatedNode> honest = population.honest(0);
        for (SimulatedNode node : honest) {
            result.look(
                    Invariant.DISCREET,
                    node.stated().values().stream().noneMatch(Inspection::isFromACircuit),
                    node::toString);
            Set<Bytes32> rings = node.program().prover().rings();
            for (SimulatedNode other : honest) {
                if (other != node && node.reaches(other)) {
                    other.program()
                            .prover()
                            .rings()
                            .forEach(ring -> result.look(
                                    Invariant.RING, rings.contains(ring), () -> node + " lacks one of " + other));
                    result.look(
                            Invariant.UNBLAMED,
                            node.program().scoreOf(other.id()).tier() < TrustScore.WORST_TIER,
                            () -> node + " distrusts " + other);
                }
            }
        }
    }

    /** The answers follow a disk's sync, so some time must pass after this call. */
    void sumTrust(List<SimulatedNode> all) {
        Map<NodeId, Conduct> hostile = all.stream()
                .filter(node -> node.conduct() != Conduct.HONEST)
                .collect(Collectors.toMap(SimulatedNode::id, SimulatedNode::conduct));
        hostile.forEach((id, conduct) -> result.trust().add(conduct, TrustScore.unknown(id)));
        if (!hostile.isEmpty()) {
            population
                    .honest(0)
                    .forEach(node -> node.program()
                            .askExactScores(score ->
                                    result.trust().add(hostile.getOrDefault(score.node(), Conduct.HONEST), score)));
        }
    }

    /** No simulated conduct sends a false proof over a link, so a complaint of one stems from a fetch. */
    private static boolean isFromACircuit(EvidenceStatement statement) {
        EvidenceClass about = statement.key().evidenceClass();
        return about == EvidenceClass.RELAY || (about == EvidenceClass.PROOF && statement.negatives() > 0);
    }

    /** Nodes that have been running for so long know of all these capsules that one of them holds. */
    void compareCatalogues(List<Operators.Holding> holdings, long upForMillis) {
        result.expect(Invariant.HEALED);
        List<SimulatedNode> running = population.honest(upForMillis);
        for (Operators.Holding it : holdings) {
            if (running.contains(it.node())) {
                running.stream()
                        .filter(it.node()::reaches)
                        .filter(node -> node.program().keeps(it.capsule()))
                        .forEach(node -> node.program()
                                .state()
                                .ask(
                                        it.capsule(),
                                        answer -> result.look(
                                                Invariant.HEALED,
                                                answer instanceof Reply.Given<CapsuleInfo>,
                                                node::toString)));
            }
        }
    }

    /** Kills all, starts one at a time so that nobody can remind it, and asks it for what it has acknowledged. */
    void findAgain(List<Operators.Holding> acknowledged) {
        result.expect(Invariant.KEPT);
        List<SimulatedNode> nodes = List.copyOf(population.all());
        nodes.forEach(SimulatedNode::kill);
        for (SimulatedNode node : nodes) {
            population.start(node);
            acknowledged.stream()
                    .filter(it -> it.node() == node && node.isAlive())
                    .forEach(this::findAgain);
            time.passMillis(10);
            node.kill();
        }
    }

    private void findAgain(Operators.Holding it) {
        it.node()
                .program()
                .state()
                .<List<ReceiptFacts>>ask(
                        ask -> new StateInput.AskRequiredReceipts(it.capsule(), ask),
                        receipts ->
                                result.look(Invariant.KEPT, !receipts.isEmpty(), () -> it.node() + " lost a receipt"));
        it.node()
                .program()
                .state()
                .ask(
                        it.capsule(),
                        answer -> result.look(
                                Invariant.KEPT,
                                answer instanceof Reply.Given<CapsuleInfo>(CapsuleInfo info) && info.held(),
                                () -> it.node() + " lost " + it.capsule().hex().substring(0, 8)));
    }
}
