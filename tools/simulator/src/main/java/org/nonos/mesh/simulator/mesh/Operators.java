package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;

/** What people do with their nodes: they publish, and fetch what others have published. */
final class Operators {

    /** How long word of a capsule may take in a small mesh; in a large one it passes twice as many nodes. */
    private static final long WORD_MILLIS = 5_000;

    /** After a node's start and after a publication, until somebody fetches. */
    private static final long FETCH_DELAY_MILLIS = 30_000;

    /** After which word, or a fetch, counts as one that never comes to an end. */
    private static final long PATIENCE_MILLIS = 600_000;

    private static final long LOOK_MICROS = 500_000;
    private static final int MOST_BYTES = 200_000;

    private final Population population;
    private final VirtualTime time;
    private final RandomGenerator random;
    private final RunResult result;
    private final Set<Bytes32> capsules = new HashSet<>();
    private final List<Holding> acknowledged = new ArrayList<>();
    private long settledAtMillis;
    private boolean stopped;

    /** A capsule whose publication or fetch a node has acknowledged. */
    record Holding(Bytes32 capsule, SimulatedNode node, long sinceMillis) {}

    Operators(Population population, VirtualTime time, RandomGenerator random, RunResult result) {
        this.population = population;
        this.time = time;
        this.random = random;
        this.result = result;
    }

    List<Holding> acknowledged() {
        return List.copyOf(acknowledged);
    }

    /** Now and after each period one publishes, and a little later one fetches. */
    void workEvery(long periodMillis) {
        if (!stopped) {
            publish();
            time.afterMillis(FETCH_DELAY_MILLIS + 1_000, this::fetch);
            time.afterMillis(periodMillis, () -> workEvery(periodMillis));
        }
    }

    void stop() {
        stopped = true;
    }

    /** For so long they go on publishing, but wait for no word and fetch nothing. */
    void expectNothingFor(long millis) {
        settledAtMillis = time.nowMillis() + millis;
    }

    private boolean expecting() {
        return !stopped && time.nowMillis() >= settledAtMillis;
    }

    private <T> Optional<T> any(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    void publish() {
        any(population.honest(FETCH_DELAY_MILLIS)).ifPresent(this::publish);
    }

    private void publish(SimulatedNode by) {
        byte[] content = new byte[1 + random.nextInt(MOST_BYTES)];
        random.nextBytes(content);
        by.program().state().publish("capsule-" + capsules.size(), content, answer -> {
            switch (answer) {
                case Reply.Refused<CapsuleInfo> refusal -> result.refused(refusal.sentence());
                case Reply.Given<CapsuleInfo>(CapsuleInfo info) ->
                    published(new Holding(info.manifest().capsuleId(), by, time.nowMillis()));
            }
        });
    }

    private void published(Holding news) {
        capsules.add(news.capsule());
        acknowledged.add(news);
        result.published();
        long dueMillis = population.all().size() < MeshSettings.LARGE_FROM_NODES ? WORD_MILLIS : 2 * WORD_MILLIS;
        population.honest(FETCH_DELAY_MILLIS).stream()
                .filter(node -> node.reaches(news.node()) && !node.links().isEmpty())
                .filter(node -> node.program().keeps(news.capsule()))
                .forEach(node -> awaitWord(node, news, dueMillis));
    }

    private void awaitWord(SimulatedNode node, Holding news, long dueMillis) {
        node.after(LOOK_MICROS, () -> {
            long tookMillis = time.nowMillis() - news.sinceMillis();
            // A node whose radius has risen meanwhile is no longer meant to have the capsule.
            if (!expecting() || !news.node().isAlive() || !node.program().keeps(news.capsule())) {
                return;
            }
            node.program().state().ask(news.capsule(), answer -> {
                boolean found = answer instanceof Reply.Given<CapsuleInfo>;
                boolean onTime = tookMillis < dueMillis + LOOK_MICROS / 1_000;
                if (onTime && (found || tookMillis >= dueMillis)) {
                    result.look(Invariant.HEARD, found, () -> node + " in hour " + news.sinceMillis() / 3_600_000);
                }
                if (found) {
                    result.wordMillis().add(tookMillis);
                } else if (tookMillis < PATIENCE_MILLIS) {
                    awaitWord(node, news, dueMillis);
                }
            });
        });
    }

    /** Somebody fetches one of the capsules that it lacks and a node within its reach holds. */
    void fetch() {
        if (stopped) {
            return;
        }
        result.fetches().plan();
        List<SimulatedNode> running = expecting() ? population.honest(FETCH_DELAY_MILLIS) : List.of();
        Set<SimulatedNode> holders = new HashSet<>(running);
        any(running)
                .ifPresentOrElse(
                        reader -> any(acknowledged.stream()
                                        .filter(it -> it.sinceMillis() + FETCH_DELAY_MILLIS <= time.nowMillis())
                                        .filter(it -> holders.contains(it.node()) && reader.reaches(it.node()))
                                        .map(Holding::capsule)
                                        .distinct()
                                        .filter(capsule -> !reader.content().isWhole(capsule))
                                        .toList())
                                .ifPresentOrElse(capsule -> fetch(reader, capsule), result.fetches()::skip),
                        result.fetches()::skip);
    }

    private void fetch(SimulatedNode reader, Bytes32 capsule) {
        Holding wanted = new Holding(capsule, reader, time.nowMillis());
        Attempts.Attempt attempt = result.fetches().begin(reader, time);
        attempt.abandonUnless(() -> acknowledged.stream()
                .anyMatch(it -> it.capsule().equals(capsule) && it.node().isAlive() && reader.reaches(it.node())));
        boolean keptElsewhere = !reader.program().keeps(capsule);
        reader.program().state().fetch(capsule, answer -> {
            if (keptElsewhere) {
                long tookMillis = time.nowMillis() - wanted.sinceMillis();
                result.lookupMillis().add(tookMillis);
                result.look(
                        Invariant.FOUND,
                        answer instanceof Reply.Given<TransferInfo> && tookMillis <= 2 * WORD_MILLIS,
                        reader::toString);
            }
            switch (answer) {
                case Reply.Given<TransferInfo>(TransferInfo transfer) -> watch(wanted, transfer.transferId(), attempt);
                case Reply.Refused<TransferInfo> refusal -> attempt.fail(refusal.sentence());
            }
        });
    }

    /** Beyond the attempt's deadline too: what comes late must still be unchanged and kept. */
    private void watch(Holding wanted, String transfer, Attempts.Attempt attempt) {
        SimulatedNode reader = wanted.node();
        reader.after(
                LOOK_MICROS,
                () -> reader.program().state().ask(StateInput.AskTransfers::new, transfers -> {
                    long tookMillis = time.nowMillis() - wanted.sinceMillis();
                    TransferInfo now = transfers.stream()
                            .filter(it -> it.transferId().equals(transfer))
                            .findFirst()
                            .orElseThrow();
                    if (now.state() == TransferState.DONE) {
                        attempt.succeed();
                        fetched(wanted, tookMillis);
                    } else if (now.state() == TransferState.RUNNING && tookMillis < PATIENCE_MILLIS) {
                        watch(wanted, transfer, attempt);
                    } else {
                        attempt.fail(now.failure().isEmpty() ? "no end" : now.failure());
                    }
                }));
    }

    private void fetched(Holding wanted, long tookMillis) {
        Bytes32 capsule = wanted.capsule();
        result.look(Invariant.UNCHANGED, wanted.node().content().isAsPublished(capsule), wanted.node()::toString);
        result.fetchMillis().add(tookMillis);
        acknowledged.add(new Holding(capsule, wanted.node(), time.nowMillis()));
    }
}
