package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.nonos.mesh.simulation.VirtualTime;

/** One mesh from its first node on, with what its scenario does to it. Everything follows from the seed. */
final class MeshRun {

    private static final long ANSWER_MILLIS = 10;
    private static final long HOUR_MILLIS = 3_600_000;

    /** What a mesh is given to find itself after it was split or healed. */
    private static final long SETTLING_MILLIS = 600_000;

    private final RunPlan plan;
    private final VirtualTime time = new VirtualTime();
    private final RunResult result;
    private final SimulatedNetwork network;
    private final Population population;
    private final Churn churn;
    private final Operators operators;
    private final Inspection inspection;
    private final Visitors visitors;
    private final ZoneUsers zoneUsers;
    private final Households households;
    private final LaptopUsers laptopUsers;
    private final Guests guests;
    private final SplittableRandom attackerRandom;
    private final List<SimulatedNode> newcomers = new ArrayList<>();
    private int partitions;

    MeshRun(RunPlan plan) {
        SplittableRandom random = new SplittableRandom(plan.seed());
        this.plan = plan;
        this.network = new SimulatedNetwork(time, random.split(), plan.loss());
        this.result = new RunResult(network.gossip());
        this.population = new Population(plan, time, network, random.split());
        this.churn = new Churn(population, time, random.split());
        this.operators = new Operators(population, time, random.split(), result);
        this.inspection = new Inspection(population, time, result);
        this.visitors = new Visitors(population, time, random.split(), result.visits());
        this.zoneUsers = new ZoneUsers(population, time, random.split(), result.reads());
        this.attackerRandom = random.split();
        this.households = new Households(population, network, time, random.split());
        this.laptopUsers = new LaptopUsers(population, households, time, random.split(), result);
        this.guests = new Guests(plan.settings(), network, laptopUsers, time, random.split(), result);
        network.observeCircuits((origin, handle) ->
                inspection.checkAnchors(origin, handle, plan.settings().cycles().lengthMillis()));
        // These are expected once the run gives occasion for them.
        EnumSet.complementOf(EnumSet.of(
                        Invariant.KEPT,
                        Invariant.FOUND,
                        Invariant.HEALED,
                        Invariant.VISITED,
                        Invariant.READ,
                        Invariant.SHARED,
                        Invariant.WITHDRAWN,
                        Invariant.TRACELESS,
                        Invariant.HONEST_HOP,
                        Invariant.LISTED,
                        Invariant.RINGED))
                .forEach(result::expect);
    }

    /** @param goesOn asked after each simulated hour, with its number; a run that ends there is the run of that length */
    RunResult run(LongPredicate goesOn) {
        return plan.settings().cryptography().within(() -> live(goesOn));
    }

    private RunResult live(LongPredicate goesOn) {
        long joinedMillis = population.join(plan.nodes(), Conduct.HONEST);
        time.afterMillis(joinedMillis + 60_000, () -> operators.workEvery(plan.publishMillis()));
        plan.scenario().happenings().forEach(it -> time.afterMillis(it.atMillis(), () -> happen(it.what())));
        do {
            time.passMillis(Math.min(HOUR_MILLIS, plan.millis() - time.nowMillis()));
        } while (time.nowMillis() < plan.millis() && goesOn.test(time.nowMillis() / HOUR_MILLIS));
        inspection.sumTrust(List.copyOf(network.nodes()));
        time.passMillis(ANSWER_MILLIS);
        result.attempts().forEach(Attempts::abandonOpen);
        guests.searchForTraces(population.all());
        newcomers.stream().filter(SimulatedNode::isAlive).forEach(inspection::checkAdmission);
        population.all().stream()
                .filter(SimulatedNode::isAlive)
                .forEach(node -> node.program().stopThreads());
        inspection.count();
        if (result.radii().at(1) > 0) {
            result.expect(Invariant.FOUND);
        }
        inspection.compareViews();
        return result;
    }

    SimulatedNetwork network() {
        return network;
    }

    /** For how long it has run. */
    long millis() {
        return time.nowMillis();
    }

    /** How many have come so far. */
    int nodes() {
        return population.all().size();
    }

    /** Ends a run: each node starts once more, so that it knows only what it has kept. */
    RunResult restartAll() {
        operators.stop();
        return plan.settings().cryptography().within(() -> {
            inspection.findAgain(operators.acknowledged());
            return result;
        });
    }

    private void happen(Scenario.Action action) {
        switch (action) {
            case Scenario.Partition(double share, long forMillis) -> partition(share, forMillis);
            case Scenario.Kill(double share, long forMillis) ->
                population.some(share).forEach(node -> population.stopFor(node, forMillis));
            case Scenario.Leave(double share) -> population.some(share).forEach(population::leave);
            case Scenario.Vanish(double share) ->
                population.some(share).forEach(node -> {
                    network.unplug(node);
                    population.leave(node);
                });
            case Scenario.CutLinks(double share) -> network.cutLinks(share);
            case Scenario.LimitUplinks(double share, int kilobytesPerSecond) ->
                population.some(share).forEach(node -> node.limitUplink(1_000L * kilobytesPerSecond));
            case Scenario.Host(int count) -> visitors.host(count);
            case Scenario.Visit(int count, long withinMillis) -> {
                result.expect(Invariant.VISITED);
                spread(count, withinMillis, () -> visitors.visit(households::areTogether));
            }
            case Scenario.Join(int count, Conduct conduct) -> population.join(count, conduct);
            case Scenario.SetClocks(double share, long byMillis) ->
                population.some(share).forEach(node -> node.moveClock(byMillis));
            case Scenario.BeginChurn(double share) -> population.some(share).forEach(churn::begin);
            case Scenario.LimitAttackEdges(int count) -> network.attackEdges().limit(count);
            case Scenario.Publish(int count) -> IntStream.range(0, count).forEach(_ -> operators.publish());
            case Scenario.Fetch(int count, long withinMillis) -> spread(count, withinMillis, operators::fetch);
            case Scenario.Share(int count, int kilobytes) -> zoneUsers.share(count, 1_000 * kilobytes);
            case Scenario.Read(int count, long withinMillis) -> {
                result.expect(Invariant.READ);
                spread(count, withinMillis, zoneUsers::read);
            }
            case Scenario.Laptops laptops -> households.addLaptops(laptops, visitors::host);
            case Scenario.Use(int count, long withinMillis) -> use(count, withinMillis);
            case Scenario.AdmitGuests(int count, long withinMillis) -> {
                result.expect(Invariant.TRACELESS);
                spread(count, withinMillis, guests::arrive);
            }
            case Scenario.Retire(int servers) -> households.retire(servers);
            case Scenario.SecondMesh(int servers) -> households.foundSecondMesh(servers);
            case Scenario.Meet() -> {
                households.meet();
                healed();
            }
            case Scenario.Part() -> {
                households.part();
                operators.expectNothingFor(SETTLING_MILLIS);
            }
            case Scenario.Count() -> inspection.takeCensus();
            case Scenario.Measure() -> population.all().forEach(SimulatedNode::measureAnew);
            case Scenario.Newcomer() -> {
                List.of(Invariant.LISTED, Invariant.RINGED).forEach(result::expect);
                newcomers.add(population.join(Conduct.HONEST, true));
            }
            case Scenario.Flood flood -> {
                result.expect(Invariant.HONEST_HOP);
                new FalseIdentities(flood, plan.settings(), network, time, attackerRandom.split())
                        .begin(population.honest(0));
                time.afterMillis(flood.withinMillis(), inspection::flooded);
            }
        }
    }

    private void use(int count, long withinMillis) {
        List.of(Invariant.SHARED, Invariant.READ, Invariant.VISITED).forEach(result::expect);
        spread(count, withinMillis, () -> {
            laptopUsers.share();
            laptopUsers.read();
            visitors.visit(households::areTogether);
        });
        spread(count / 4, withinMillis, laptopUsers::readWithdrawn);
    }

    private void spread(int count, long withinMillis, Runnable act) {
        IntStream.range(0, count).forEach(i -> time.afterMillis(i * withinMillis / count, act));
    }

    /** A later partition takes the place of one that still lasts. */
    private void partition(double share, long forMillis) {
        int border = (int) (share * population.all().size());
        int number = ++partitions;
        network.partition((a, b) -> a.number() < border == b.number() < border);
        operators.expectNothingFor(SETTLING_MILLIS);
        time.afterMillis(forMillis, () -> {
            if (number == partitions) {
                network.heal();
                healed();
            }
        });
    }

    private void healed() {
        operators.expectNothingFor(SETTLING_MILLIS);
        List<Operators.Holding> before = operators.acknowledged();
        time.afterMillis(SETTLING_MILLIS, () -> inspection.compareCatalogues(before, SETTLING_MILLIS));
    }
}
