package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.ExposedService;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.routing.path.Shortening;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.simulator.mesh.PartitionPlan.Access;
import org.nonos.mesh.simulator.mesh.PartitionPlan.Site;
import org.nonos.mesh.simulator.mesh.PartitionPlan.Step;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;

/** Takes a mesh through a {@link PartitionPlan}. After each step, users work in every part, and the {@link PathOracle} judges them. */
final class PartitionRun implements Tap {

    /** Work must succeed again within this time after a repair. */
    private static final long RECOVERY_MILLIS = 30_000;

    /** A silent link is closed after this time, so a cut is given that much longer. */
    private static final long IDLE_TIMEOUT_MILLIS = 20_000;

    private static final long WORK_MILLIS = 30_000;
    private static final long SETTLING_MILLIS = 300_000;
    private static final long AGREEMENT_MILLIS = 600_000;
    private static final int MAX_PAIRS_PER_PART = 5;

    enum Property {
        /** A small mesh gets its links back, also those through two routers. */
        LINKS,
        CALL,
        LISTED_FETCH,
        ANONYMOUS_FETCH,
        VISIT,
        FULL_PATH,
        AGREEMENT
    }

    /** Each of these must break a property. */
    enum Fault {
        NONE,
        /** Anonymous work takes any path. */
        SHORT_PATHS,
        /** No work takes a short path. */
        NO_SHORT_PATHS,
        /** A node rests for ten minutes after three dials that a cut has failed. */
        RESTING_DIALS,
        /** Nobody tells its roots, so nothing is reconciled. */
        UNTOLD_ROOTS
    }

    record Violation(Property property, String sentence) {
        @Override
        public String toString() {
            return property + " " + sentence;
        }
    }

    private record Pair(SimulatedNode from, SimulatedNode to, List<SimulatedNode> part) {
        @Override
        public String toString() {
            return "from " + from + " to " + to + " in a part of " + part.size();
        }
    }

    private record Duty(Property property, Pair pair, PartitionWork work) {}

    private record Read(SimulatedNode reader, Bytes32 capsule) {}

    private final PartitionPlan plan;
    private final Fault fault;
    private final SplittableRandom random;
    private final VirtualTime time = new VirtualTime();
    private final SimulatedNetwork network;
    private final MeshSettings settings;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<Integer> siteOfNode = new ArrayList<>();
    private final PathOracle oracle;
    private final Map<SimulatedNode, ServiceAddress> services = new HashMap<>();
    private final Set<Read> anonymousReads = new HashSet<>();
    private final Map<List<NodeId>, List<Long>> failedDials = new HashMap<>();
    private final Map<Property, Integer> checks = new EnumMap<>(Property.class);
    private final List<Violation> violations = new ArrayList<>();
    private final List<PartitionWork> fetches = new ArrayList<>();
    private String stage = "before the first step";
    private int names;

    private PartitionRun(PartitionPlan plan, Fault fault) {
        this.plan = plan;
        this.fault = fault;
        this.random = new SplittableRandom(plan.seed()).split();
        this.network = new SimulatedNetwork(time, random.split(), 0);
        this.oracle = new PathOracle(nodes, plan.closed());
        MeshSettings usual = new MeshSettings(
                ProofCycles.ofSeconds(60), 0, PlantedFault.NONE, Cryptography.STAND_IN, RadiusRule.ALWAYS_ZERO, 4_096);
        this.settings = switch (fault) {
            case SHORT_PATHS -> usual.with(Shortening.ALWAYS);
            case NO_SHORT_PATHS -> usual.with(Shortening.NEVER);
            case NONE, RESTING_DIALS, UNTOLD_ROOTS -> usual;
        };
    }

    static PartitionRun of(PartitionPlan plan, Fault fault) {
        return Cryptography.STAND_IN.within(() -> {
            PartitionRun run = new PartitionRun(plan, fault);
            run.live();
            return run;
        });
    }

    List<Violation> violations() {
        return violations;
    }

    /** Returns how often each property was checked. */
    Map<Property, Integer> checks() {
        return checks;
    }

    private void live() {
        network.install(this);
        if (plan.closed()) {
            network.close();
        }
        build();
        time.passMillis(SETTLING_MILLIS);
        oracle.survey();
        work(0);
        for (int i = 0; i < plan.steps().size(); i++) {
            Step next = plan.steps().get(i);
            stage = "in step " + i + " (" + next + ")";
            work(change(next) ? IDLE_TIMEOUT_MILLIS + RECOVERY_MILLIS : RECOVERY_MILLIS);
            time.passMillis(next.lasts().toMillis());
        }
        checkAgreement();
    }

    private void build() {
        for (int site = 0; site < plan.sites().size(); site++) {
            Site wanted = plan.sites().get(site);
            for (int i = 0; i < wanted.nodes(); i++) {
                join(add(site, wanted.access()));
            }
        }
        random.ints(plan.hostsService() ? 1 : 0, 0, nodes.size())
                .mapToObj(nodes::get)
                .forEach(host -> {
                    ExposedService service =
                            new ExposedService("site", false, ServiceSide.PORT, ServiceSide.PORT, List.of());
                    host.exposed().add(service);
                    services.put(host, host.program().services().expose(service));
                });
    }

    private SimulatedNode add(int site, Access access) {
        int number = nodes.size();
        String host = (11 + site) + ".0.0.1";
        String endpoint = (access == Access.PUBLIC ? host : "192.168.1." + (2 + number)) + ":40512";
        SimulatedNode node = new SimulatedNode(
                new SimulatedNode.Traits(number, endpoint, true, random.nextLong(-2_000, 2_000), Conduct.HONEST),
                random.split(),
                time,
                network);
        if (access != Access.PUBLIC) {
            node.placeBehind(new Router(host, access == Access.NAT));
        }
        nodes.add(node);
        siteOfNode.add(site);
        network.add(node);
        node.start(settings);
        return node;
    }

    private void join(SimulatedNode guest) {
        List<SimulatedNode> hosts = nodes.stream()
                .filter(it -> it != guest && it.router().isEmpty())
                .toList();
        if (!hosts.isEmpty()) {
            hosts.get(random.nextInt(hosts.size()))
                    .program()
                    .invite(invitation -> guest.after(0, () -> guest.program().accept(invitation)));
        }
        time.passMillis(5_000);
    }

    /** Returns whether some link has died silently. */
    private boolean change(Step next) {
        BiPredicate<SimulatedNode, SimulatedNode> together =
                (one, other) -> !next.unplugged().contains(one.number())
                        && !next.unplugged().contains(other.number())
                        && next.sideOf(siteOfNode.get(one.number())) == next.sideOf(siteOfNode.get(other.number()));
        boolean cuts = nodes.stream()
                .flatMap(node -> node.links().values().stream())
                .anyMatch(link -> !together.test(link.from(), link.to()));
        network.partitionSilently(together);
        for (SimulatedNode node : nodes) {
            if (next.isOff(node.number())) {
                node.kill();
            } else {
                node.start(settings);
            }
        }
        return cuts;
    }

    /** Calls are repeated from the change on, and must succeed within the given time. Fetches and visits begin then, and get one attempt. */
    private void work(long recoveryMillis) {
        List<Pair> pairs = oracle.parts().stream()
                .flatMap(part -> drawPairs(part).stream())
                .toList();
        List<Duty> calls = new ArrayList<>();
        List<Supplier<Optional<Bytes32>>> capsules = new ArrayList<>();
        for (Pair pair : pairs) {
            PartitionWork repeated = new PartitionWork();
            callUntilDone(pair, repeated, time.nowMillis() + Math.max(recoveryMillis, WORK_MILLIS));
            calls.add(new Duty(Property.CALL, pair, repeated));
        }
        callAcrossCuts();
        time.passMillis(Math.max(recoveryMillis, WORK_MILLIS) - 5_000);
        pairs.forEach(pair -> capsules.addAll(List.of(publish(pair.to()), publish(pair.to()))));
        time.passMillis(5_000);
        judge(calls);
        oracle.parts().forEach(this::checkLinks);

        List<Duty> duties = new ArrayList<>();
        for (int i = 0; i < pairs.size(); i++) {
            duties.addAll(fetch(
                    pairs.get(i),
                    capsules.get(2 * i).get().orElseThrow(),
                    capsules.get(2 * i + 1).get().orElseThrow()));
        }
        oracle.parts().forEach(part -> duties.addAll(visit(part)));
        time.passMillis(WORK_MILLIS);
        judge(duties);
        fetches.forEach(PartitionWork::abandon);
        fetches.clear();
    }

    /** A node that is alone publishes too, so that there is something to agree on. */
    private List<Pair> drawPairs(List<SimulatedNode> part) {
        if (part.size() == 1) {
            publish(part.getFirst());
            return List.of();
        }
        List<SimulatedNode> order = new ArrayList<>(part);
        Collections.shuffle(order, random);
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < Math.min(MAX_PAIRS_PER_PART, order.size()); i++) {
            pairs.add(new Pair(order.get(i), order.get((i + 1) % order.size()), part));
        }
        return List.copyOf(pairs);
    }

    /** The user tries again a second after each failure, and gives a call that hangs ten seconds. */
    private void callUntilDone(Pair pair, PartitionWork outcome, long endMillis) {
        PartitionWork attempt = PartitionWork.call(pair.from(), pair.to());
        watchCall(pair, attempt, outcome, time.nowMillis() + 10_000, endMillis);
    }

    private void watchCall(
            Pair pair, PartitionWork attempt, PartitionWork outcome, long patientMillis, long endMillis) {
        pair.from().after(250_000, () -> {
            if (attempt.isDone()) {
                outcome.succeed();
            } else if (attempt.hasFailed() || time.nowMillis() >= patientMillis) {
                outcome.fail(attempt.problem());
                if (time.nowMillis() < endMillis) {
                    pair.from().after(1_000_000, () -> callUntilDone(pair, outcome, endMillis));
                }
            } else {
                watchCall(pair, attempt, outcome, patientMillis, endMillis);
            }
        });
    }

    /** These calls fail, which must not count against those after the repair. */
    private void callAcrossCuts() {
        for (SimulatedNode from : nodes) {
            SimulatedNode to = nodes.get(random.nextInt(nodes.size()));
            if (from.isAlive() && (!to.isAlive() || !from.reaches(to))) {
                PartitionWork.call(from, to);
            }
        }
    }

    private Supplier<Optional<Bytes32>> publish(SimulatedNode node) {
        byte[] content = new byte[1 + random.nextInt(2_000)];
        random.nextBytes(content);
        List<Bytes32> ids = new ArrayList<>();
        node.program().state().publish("capsule-" + names++, content, answer -> {
            if (answer instanceof Reply.Given<CapsuleInfo>(CapsuleInfo info)) {
                ids.add(info.manifest().capsuleId());
            }
        });
        return () -> ids.stream().findFirst();
    }

    private List<Duty> fetch(Pair pair, Bytes32 listed, Bytes32 unlisted) {
        anonymousReads.add(new Read(pair.from(), unlisted));
        Duty named = new Duty(Property.LISTED_FETCH, pair, PartitionWork.fetch(pair.from(), listed, false));
        Duty anonymous = new Duty(Property.ANONYMOUS_FETCH, pair, PartitionWork.fetch(pair.from(), unlisted, true));
        fetches.addAll(List.of(named.work(), anonymous.work()));
        return oracle.mustFetchAnonymously(pair.from(), pair.to()) ? List.of(named, anonymous) : List.of(named);
    }

    private List<Duty> visit(List<SimulatedNode> part) {
        List<Duty> duties = new ArrayList<>();
        for (SimulatedNode host : part) {
            SimulatedNode visitor = part.get(random.nextInt(part.size()));
            ServiceAddress address = services.get(host);
            if (address != null && visitor != host) {
                PartitionWork work = new PartitionWork();
                visitor.program().services().visit(address, "visit-" + names++, work::succeed, work::fail);
                if (oracle.mustVisit(part, visitor, host)) {
                    duties.add(new Duty(Property.VISIT, new Pair(visitor, host, part), work));
                }
            }
        }
        return duties;
    }

    /** Without this check, a mesh that lost links for good would only make the oracle demand less. */
    private void checkLinks(List<SimulatedNode> part) {
        for (SimulatedNode one : part) {
            part.stream()
                    .filter(other -> one.number() < other.number() && oracle.mustBeLinked(part, one, other))
                    .forEach(other -> check(
                            Property.LINKS, one.isLinked(other.id()), () -> new Pair(one, other, part).toString()));
        }
    }

    private void judge(List<Duty> duties) {
        duties.forEach(it -> check(
                it.property(),
                it.work().isDone(),
                () -> it.pair() + ": " + it.work().problem()));
    }

    private void check(Property property, boolean holds, Supplier<String> what) {
        checks.merge(property, 1, Integer::sum);
        if (!holds) {
            violations.add(new Violation(property, stage + " at " + time.nowMillis() / 1_000 + " s, " + what.get()));
        }
    }

    private void checkAgreement() {
        Map<List<Bytes32>, List<SimulatedNode>> byRoots = new HashMap<>();
        long endMillis = time.nowMillis() + AGREEMENT_MILLIS;
        while (byRoots.size() != 1 && time.nowMillis() < endMillis) {
            byRoots.clear();
            nodes.forEach(node -> node.program()
                    .state()
                    .ask(
                            StateInput.AskRoots::new,
                            it -> byRoots.computeIfAbsent(
                                            List.of(
                                                    it.roots().manifests(),
                                                    it.roots().receipts()),
                                            _ -> new ArrayList<>())
                                    .add(node)));
            time.passMillis(5_000);
        }
        check(Property.AGREEMENT, byRoots.size() == 1, () -> "the roots differ between " + byRoots.values());
    }

    private void judgePath(SimulatedNode origin, List<NodeId> hops, boolean hidden, String work) {
        SimulatedNode destination = network.find(hops.getLast()).orElseThrow();
        boolean full = hops.size() >= PathOracle.FULL_HOPS;
        if (oracle.forbidsShortPath(origin, destination, hidden)) {
            check(
                    Property.FULL_PATH,
                    full,
                    () -> origin + " took " + hops.size() + " hops to " + destination + " for " + work);
        } else if (full && !hidden) {
            oracle.usedFullPath(origin, destination);
        }
    }

    @Override
    public void asked(SimulatedNode origin, List<NodeId> hops, byte[] request) {
        if (StreamCodec.decode(request) instanceof Decoded.Ok<StreamMessage>(StreamMessage.GetShard shard)
                && anonymousReads.contains(new Read(origin, shard.capsuleId()))) {
            judgePath(origin, hops, false, "an unlisted fetch");
        }
    }

    /** In these runs only hidden services ask for circuits with a purpose. */
    @Override
    public RoutingInput.AcquireSet requested(SimulatedNode origin, RoutingInput.AcquireSet request) {
        if (request.purpose() == CircuitPurpose.GENERAL) {
            return request;
        }
        return new RoutingInput.AcquireSet(
                answer -> {
                    answer.asOptional()
                            .ifPresent(set -> set.legs()
                                    .forEach(it -> judgePath(
                                            origin,
                                            it.path().hops(),
                                            true,
                                            request.purpose().code())));
                    return request.ask().answer(answer);
                },
                request.destinations(),
                request.legs(),
                request.avoid(),
                request.fare(),
                request.purpose(),
                request.hostedService(),
                request.early(),
                request.place(),
                request.secrecy());
    }

    @Override
    public void linked(SimulatedNode from, SimulatedNode to) {
        oracle.linked(from, to);
    }

    @Override
    public boolean letsDial(SimulatedNode origin, NodeId peer) {
        if (fault != Fault.RESTING_DIALS) {
            return true;
        }
        List<Long> failures = failedDials.computeIfAbsent(List.of(origin.id(), peer), _ -> new ArrayList<>());
        boolean rests = failures.size() >= 3 && time.nowMillis() - failures.getLast() < 600_000;
        if (!rests && !origin.reaches(network.find(peer).orElseThrow())) {
            failures.add(time.nowMillis());
        }
        return !rests;
    }

    @Override
    public boolean letsSend(Layer layer) {
        return fault != Fault.UNTOLD_ROOTS || layer != Layer.STATE;
    }
}
