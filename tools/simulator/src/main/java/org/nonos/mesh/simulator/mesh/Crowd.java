package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.nonos.mesh.discovery.DiscoveryLimits;
import org.nonos.mesh.gateway.link.RateProbe;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;

/** Runs a {@link CrowdPlan} on whole nodes. Only the fetches of honest nodes count as attempts. */
final class Crowd {

    private static final long JOIN_GAP_MILLIS = 200;
    private static final long STEP_MILLIS = 100;
    private static final long PROGRESS_MILLIS = 2_000;
    private static final int PROGRESS_NODES = 100;
    private static final long ANNOUNCEMENT_TIMEOUT_MILLIS = 60_000;
    private static final long FETCH_TIMEOUT_MILLIS = 600_000;

    /** A real node probes this many links after its start. */
    private static final int PROBED_LINKS = 8;

    private final CrowdPlan plan;
    private final List<Integer> uplinksMbit;
    private final Consumer<String> progress;
    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random;
    private final SimulatedNetwork network;
    private final Population population;
    private final Map<SimulatedNode, TransferInfo> transfers = new LinkedHashMap<>();
    private final Map<SimulatedNode, String> failures = new LinkedHashMap<>();
    private final Set<SimulatedNode> fetching = new HashSet<>();
    private final Distribution successMillis = new Distribution();

    /**
     * @param successMillis the time of each fetch that ended with the published bytes
     * @param failures the reason for each other fetch
     * @param transfers the last state of each fetch that began
     * @param publisherCopies all bytes that the publisher sent during the fetches, divided by the capsule's size
     * @param copiesPerFetcher the same for all nodes together, divided by the number of fetchers
     * @param circuits the circuits that all nodes built during the fetches
     */
    record Outcome(
            Distribution successMillis,
            Map<SimulatedNode, String> failures,
            Map<SimulatedNode, TransferInfo> transfers,
            double publisherCopies,
            double copiesPerFetcher,
            boolean publisherLeft,
            Factors factors,
            int circuits) {}

    /**
     * The time of a crowd divided by its bound is the product of these factors, unless the publisher's uplink sets the bound.
     *
     * @param bytes compares all traffic with that of the bound
     * @param skew compares the working time of the busiest uplink with that of all uplinks together
     * @param idle divides the crowd's time by that uplink's working time
     */
    record Factors(double bytes, double skew, double idle) {}

    private Crowd(CrowdPlan plan, CrowdLines lines, Consumer<String> progress) {
        this.uplinksMbit = lines.uplinksMbit();
        this.progress = progress;
        this.plan = plan;
        this.random = new SplittableRandom(plan.seed());
        MeshSettings settings = new MeshSettings(
                new ProofCycles(ProofCycles.DEFAULT_LENGTH_MILLIS),
                0,
                PlantedFault.NONE,
                Cryptography.STAND_IN,
                RadiusRule.ALWAYS_ZERO,
                DiscoveryLimits.DEFAULTS.maxRecords());
        this.network = new SimulatedNetwork(time, random.split(), 0);
        network.fixDelay(1_000L * lines.delayMillis());
        this.population = new Population(
                new RunPlan(plan.nodes(), 0, plan.seed(), plan.natShare(), 0, 0, settings, Scenario.NONE),
                time,
                network,
                random.split());
    }

    static Outcome run(CrowdPlan plan) {
        return run(plan, CrowdLines.USUAL, _ -> {});
    }

    static Outcome run(CrowdPlan plan, CrowdLines lines, Consumer<String> progress) {
        return Cryptography.STAND_IN.within(() -> {
            Crowd crowd = new Crowd(plan, lines, progress);
            crowd.formMesh();
            return crowd.fetchAll(crowd.prepareCapsule());
        });
    }

    private SimulatedNode publisher() {
        return population.all().getFirst();
    }

    private List<SimulatedNode> fetchers() {
        return population.all().subList(1, plan.nodes());
    }

    private long uplinkBytesPerSecond(SimulatedNode node) {
        if (!uplinksMbit.isEmpty()) {
            return (long) CrowdPlan.BYTES_PER_MBIT * uplinksMbit.get(node.number());
        }
        return Math.round(CrowdPlan.BYTES_PER_MBIT * (node.number() == 0 ? plan.publisherMbit() : plan.fetcherMbit()));
    }

    private void formMesh() {
        record Arrival(Conduct conduct, boolean acceptsLinks) {}
        List<Arrival> arrivals = new ArrayList<>();
        plan.liars().forEach(conduct -> arrivals.add(new Arrival(conduct, true)));
        long behindNat = Math.round(plan.natShare() * plan.honestFetchers());
        for (int i = 0; i < plan.honestFetchers(); i++) {
            arrivals.add(new Arrival(Conduct.HONEST, i >= behindNat));
        }
        Collections.shuffle(arrivals, random);
        arrivals.addFirst(new Arrival(Conduct.HONEST, true));
        for (Arrival arrival : arrivals) {
            SimulatedNode node = population.join(arrival.conduct(), arrival.acceptsLinks());
            node.limitUplink(uplinkBytesPerSecond(node));
            time.passMillis(JOIN_GAP_MILLIS);
            if (population.all().size() % PROGRESS_NODES == 0) {
                progress.accept(population.all().size() + " nodes have joined.");
            }
        }
        long halfMillis = 1_000L * plan.settleSeconds() / 2;
        time.passMillis(halfMillis);
        population.all().forEach(this::reportProbes);
        time.passMillis(halfMillis);
    }

    /** Simulated links carry no rate probes, so routing is told what they would have found. */
    private void reportProbes(SimulatedNode node) {
        for (SimulatedLink link :
                node.links().values().stream().limit(PROBED_LINKS).toList()) {
            SimulatedNode peer = link.to();
            node.program().routing(new RoutingInput.LinkProbed(peer.id(), probedRate(peer), probedRate(node)));
        }
    }

    private long probedRate(SimulatedNode node) {
        return Math.min(RateProbe.MAX_BYTES_PER_SECOND, uplinkBytesPerSecond(node));
    }

    private Bytes32 prepareCapsule() {
        byte[] content = new byte[plan.capsuleBytes()];
        random.nextBytes(content);
        if (plan.insertedBytes() > 0) {
            byte[] previous = Arrays.copyOfRange(content, plan.insertedBytes(), content.length);
            System.arraycopy(content, 0, previous, 0, previous.length / 2);
            fetchUnmeasured(publish(previous), fetchers());
        }
        Bytes32 capsule = publish(content);
        // Only complete holders are asked for checksums, so these liars must have the capsule before the crowd comes.
        List<SimulatedNode> early = fetchers().stream()
                .filter(node -> node.conduct() == Conduct.FALSE_CHECKSUMS)
                .toList();
        if (!early.isEmpty()) {
            fetchUnmeasured(capsule, early);
        }
        awaitAnnouncement(capsule);
        return capsule;
    }

    private void fetchUnmeasured(Bytes32 capsule, List<SimulatedNode> nodes) {
        awaitAnnouncement(capsule);
        nodes.forEach(node -> node.program().state().fetch(capsule, _ -> {}));
        long deadlineMillis = time.nowMillis() + FETCH_TIMEOUT_MILLIS;
        while (!nodes.stream().allMatch(node -> node.content().isWhole(capsule))) {
            if (time.nowMillis() > deadlineMillis) {
                throw new IllegalStateException("A fetch that prepares the measurement did not succeed.");
            }
            time.passMillis(STEP_MILLIS);
        }
        time.passMillis(ANNOUNCEMENT_TIMEOUT_MILLIS);
    }

    private Bytes32 publish(byte[] content) {
        List<Reply<CapsuleInfo>> answers = new ArrayList<>();
        publisher().program().state().publish("crowd", content, answers::add);
        time.passMillis(STEP_MILLIS);
        return switch (answers.getFirst()) {
            case Reply.Given<CapsuleInfo>(CapsuleInfo info) -> info.manifest().capsuleId();
            case Reply.Refused<CapsuleInfo> refusal -> throw new IllegalStateException(refusal.sentence());
        };
    }

    /** A node that has heard of no holder by the timeout still makes its attempt. */
    private void awaitAnnouncement(Bytes32 capsule) {
        List<SimulatedNode> unaware = new ArrayList<>(fetchers());
        long deadlineMillis = time.nowMillis() + ANNOUNCEMENT_TIMEOUT_MILLIS;
        while (!unaware.isEmpty() && time.nowMillis() < deadlineMillis) {
            for (SimulatedNode node : List.copyOf(unaware)) {
                node.program().state().ask(capsule, answer -> {
                    if (answer instanceof Reply.Given<CapsuleInfo>(CapsuleInfo info)
                            && !info.holders().isEmpty()) {
                        unaware.remove(node);
                    }
                });
            }
            time.passMillis(1_000);
        }
    }

    private Outcome fetchAll(Bytes32 capsule) {
        long beganMillis = time.nowMillis();
        long[] before = sentBytes();
        AtomicInteger circuits = new AtomicInteger();
        network.observeCircuits((_, _) -> circuits.incrementAndGet());
        List<SimulatedNode> honest =
                fetchers().stream().filter(SimulatedNode::isHonest).toList();
        fetching.addAll(honest);
        UplinkAccount account = publisher().traffic().openAccount();
        fetchers().forEach(node -> begin(node, capsule));
        while (!fetching.isEmpty() && time.nowMillis() - beganMillis < FETCH_TIMEOUT_MILLIS) {
            honest.stream().filter(fetching::contains).forEach(node -> poll(node, capsule, beganMillis));
            time.passMillis(STEP_MILLIS);
            if (fetching.isEmpty() || (time.nowMillis() - beganMillis) % PROGRESS_MILLIS == 0) {
                report(time.nowMillis() - beganMillis, account);
            }
            if (plan.publisherLeaves() && publisher().isAlive() && holdTogether(honest, capsule)) {
                population.leave(publisher());
            }
        }
        honest.forEach(node -> fail(node, "The fetch did not end within ten minutes."));
        double size = plan.capsuleBytes();
        long[] sent = sentBytes();
        Arrays.setAll(sent, node -> sent[node] - before[node]);
        return new Outcome(
                successMillis,
                failures,
                transfers,
                sent[0] / size,
                Arrays.stream(sent).sum() / size / fetchers().size(),
                !publisher().isAlive(),
                factors(sent, (time.nowMillis() - beganMillis) / 1e3),
                circuits.get());
    }

    private Factors factors(long[] sent, double seconds) {
        double all = (double) Arrays.stream(sent).sum();
        double allRates = 0;
        double busiestSeconds = 0;
        for (SimulatedNode node : population.all()) {
            allRates += (double) uplinkBytesPerSecond(node);
            busiestSeconds = Math.max(busiestSeconds, (double) sent[node.number()] / uplinkBytesPerSecond(node));
        }
        return new Factors(all / plan.leastBytes(), busiestSeconds * allRates / all, seconds / busiestSeconds);
    }

    private void report(long elapsedMillis, UplinkAccount account) {
        progress.accept(String.format(
                Locale.ROOT,
                "After %.1f s, %d fetches have content and %d are complete. The publisher has sent, in MB: %s.",
                elapsedMillis / 1e3,
                transfers.values().stream()
                        .filter(it -> !it.holders().isEmpty())
                        .count(),
                successMillis.count(),
                account.describe()));
    }

    private void begin(SimulatedNode node, Bytes32 capsule) {
        node.program().state().fetch(capsule, answer -> {
            if (answer instanceof Reply.Refused<TransferInfo> refusal) {
                fail(node, refusal.sentence());
            }
        });
    }

    private void poll(SimulatedNode node, Bytes32 capsule, long beganMillis) {
        node.program().state().ask(StateInput.AskTransfers::new, all -> {
            for (TransferInfo transfer :
                    all.stream().filter(it -> it.capsuleId().equals(capsule)).toList()) {
                transfers.put(node, transfer);
                if (transfer.state() != TransferState.RUNNING) {
                    ended(node, transfer, time.nowMillis() - beganMillis);
                }
            }
        });
    }

    private void ended(SimulatedNode node, TransferInfo transfer, long tookMillis) {
        if (transfer.state() == TransferState.FAILED) {
            fail(node, transfer.failure());
        } else if (!node.content().isAsPublished(transfer.capsuleId())) {
            fail(node, "The stored bytes differ from the published ones.");
        } else if (fetching.remove(node)) {
            successMillis.add(tookMillis);
        }
    }

    private void fail(SimulatedNode node, String reason) {
        if (fetching.remove(node)) {
            failures.put(node, reason);
        }
    }

    private boolean holdTogether(List<SimulatedNode> nodes, Bytes32 capsule) {
        BitSet missing = publisher().content().present(capsule);
        nodes.forEach(node -> missing.andNot(node.content().present(capsule)));
        return missing.isEmpty();
    }

    /** Returns what each node has sent, by its number. */
    private long[] sentBytes() {
        return population.all().stream()
                .mapToLong(node -> Arrays.stream(Layer.values())
                        .mapToLong(node.traffic()::bytesOf)
                        .sum())
                .toArray();
    }
}
