package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.trust.fee.FeeInput;
import org.nonos.mesh.trust.fee.FeeStatement;

/** A mesh of whole nodes that download from each other, and pay as nodes do by default. The second half of the time is measured. */
final class FeeRun {

    private static final long HOUR_MILLIS = 3_600_000;

    /** Without downloads: nodes come to trust their peers, and so to give credit. */
    private static final long QUIET_MILLIS = 2 * HOUR_MILLIS;

    /** For the last cheques and rings. */
    private static final long SETTLING_MILLIS = 300_000;

    /** A circuit's life: who pays within it cannot be told apart. */
    static final long CROWD_MILLIS = 600_000;

    /** The first cells of a circuit are free, and some pass while the hops agree. */
    private static final double IN_FULL = 0.95;

    private static final int TAKERS_APPETITE = 10;

    private final RunPlan plan;
    private final Load load;
    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random;
    private final Population population;
    private final Operators operators;
    private final Set<SimulatedNode> takers = new HashSet<>();
    private final Map<Role, Payments> payments = new EnumMap<>(Role.class);
    private final Map<Integer, Set<Payer>> payers = new TreeMap<>();
    private final long measureFromMillis;
    private final long endMillis;

    /**
     * @param downloadsAnHour of each node
     * @param takerShare of all nodes, which are behind NAT, serve nothing and download ten times as much
     * @param orderedShare of downloads for which the operator orders fare 2, and as many for fare 3
     */
    record Load(int cells, double downloadsAnHour, double takerShare, double orderedShare) {}

    enum Role {
        RELAYS_AND_SEEDS,
        SEEDS_BEHIND_NAT,
        TAKES
    }

    /** Of ordinary downloads. */
    static final class Payments {
        long all;
        long inFull;
        long inPart;

        void add(Download.Outcome outcome) {
            all++;
            inFull += outcome.paidShare() >= IN_FULL ? 1 : 0;
            inPart += outcome.paidShare() > 0 && outcome.paidShare() < IN_FULL ? 1 : 0;
        }
    }

    private record Payer(long span, SimulatedNode node) {}

    /**
     * @param crowds by fare, the mean number of nodes that paid it within {@link #CROWD_MILLIS}
     * @param balances of all nodes by their cheques, added up
     * @param underWay what of that is between nodes without a link, whose last cheques may wait for the next
     * @param moved units that circuits were paid
     */
    record Result(
            Map<Role, Payments> payments,
            Map<Integer, Double> crowds,
            long ringsClosed,
            long ringsFailed,
            long paidCircuits,
            long balances,
            long underWay,
            long moved) {}

    private long paidCircuits;
    private Payments lastHour = new Payments();

    FeeRun(RunPlan plan, Load load) {
        this.plan = plan;
        this.load = load;
        this.random = new SplittableRandom(plan.seed());
        SimulatedNetwork network = new SimulatedNetwork(time, random.split(), plan.loss());
        this.population = new Population(plan, time, network, random.split());
        this.operators = new Operators(population, time, random.split(), new RunResult(network.gossip()));
        this.measureFromMillis = QUIET_MILLIS + plan.millis() / 2;
        this.endMillis = QUIET_MILLIS + plan.millis();
    }

    /** @param progress told the number of each hour of downloads that is over, and the share of them that were paid in full */
    Result run(BiConsumer<Long, Double> progress) {
        return plan.settings().cryptography().within(() -> {
            time.afterMillis(
                    population.join(plan.nodes(), Conduct.HONEST) + 60_000,
                    () -> operators.workEvery(plan.publishMillis()));
            time.runUntil(1_000 * QUIET_MILLIS);
            population.all().stream()
                    .filter(node -> !node.acceptsLinks())
                    .limit(Math.round(load.takerShare * plan.nodes()))
                    .forEach(takers::add);
            population.all().forEach(this::downloadLater);
            for (long hour = 1; hour * HOUR_MILLIS <= plan.millis(); hour++) {
                time.runUntil(1_000 * (QUIET_MILLIS + hour * HOUR_MILLIS));
                progress.accept(hour, (double) lastHour.inFull / Math.max(1, lastHour.all));
                lastHour = new Payments();
            }
            time.runUntil(1_000 * endMillis);
            operators.stop();
            time.passMillis(SETTLING_MILLIS);
            return result();
        });
    }

    private void downloadLater(SimulatedNode node) {
        double anHour = load.downloadsAnHour * (takers.contains(node) ? TAKERS_APPETITE : 1);
        time.afterMillis((long) (random.nextExponential() * HOUR_MILLIS / anHour), () -> {
            if (time.nowMillis() < endMillis) {
                download(node);
                downloadLater(node);
            }
        });
    }

    private void download(SimulatedNode node) {
        List<SimulatedNode> holders = population.all().stream()
                .filter(other -> other != node && !takers.contains(other))
                .toList();
        double lot = random.nextDouble();
        FareOrder order = lot < 2 * load.orderedShare
                ? new FareOrder(lot < load.orderedShare ? 2 : 3, FareOrder.NO_LIMIT, 0).sharedBy(random.nextLong())
                : FareOrder.USUAL;
        long atMillis = time.nowMillis();
        Download.begin(node, holders.get(random.nextInt(holders.size())).id(), load.cells, order, outcome -> {
            paidCircuits += outcome.paidShare() > 0 ? 1 : 0;
            lastHour.add(outcome);
            if (atMillis >= measureFromMillis) {
                count(node, order, outcome, atMillis);
            }
        });
    }

    private void count(SimulatedNode node, FareOrder order, Download.Outcome outcome, long atMillis) {
        payers.computeIfAbsent(outcome.paidShare() > 0 ? outcome.fare() : 0, _ -> new HashSet<>())
                .add(new Payer(atMillis / CROWD_MILLIS, node));
        if (order.isOrdinary()) {
            Role role = takers.contains(node)
                    ? Role.TAKES
                    : node.acceptsLinks() ? Role.RELAYS_AND_SEEDS : Role.SEEDS_BEHIND_NAT;
            payments.computeIfAbsent(role, _ -> new Payments()).add(outcome);
        }
    }

    private Result result() {
        List<FeeStatement> statements = new ArrayList<>();
        population.all().forEach(node -> node.program().fees(new FeeInput.AskStatement(statements::add)));
        time.passMillis(1_000);
        Map<Integer, Double> crowds = new TreeMap<>();
        payers.forEach(
                (fare, all) -> crowds.put(fare, (double) all.size() * CROWD_MILLIS / (endMillis - measureFromMillis)));
        return new Result(
                payments,
                crowds,
                sum(statements, it -> it.rings().closed()),
                sum(statements, it -> it.rings().failed()),
                paidCircuits,
                sum(statements, FeeStatement::balance),
                sum(
                        statements,
                        it -> it.accounts().stream()
                                .filter(account -> !account.linked())
                                .mapToLong(FeeStatement.PeerAccount::balance)
                                .sum()),
                sum(statements, it -> it.total().spentOnCircuits()));
    }

    private static long sum(List<FeeStatement> statements, ToLongFunction<FeeStatement> of) {
        return statements.stream().mapToLong(of).sum();
    }
}
