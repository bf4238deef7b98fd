package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.simulator.mesh.Scenario.Happening;
import org.nonos.mesh.state.CapsuleInfo;
import org.nonos.mesh.state.Reply;
import org.nonos.mesh.state.StateInput;
import org.nonos.mesh.state.TransferInfo;
import org.nonos.mesh.state.TransferState;

/**
 * One mesh from its first node on: nodes come by invitation, publish, fetch what others published, die and come back.
 * Everything follows from the seed.
 */
final class MeshRun {

    /** How long word of a capsule may take: less than nodes need to find a difference and ask for it. */
    static final long WORD_MILLIS = 5_000;

    /** Between a publication and the fetch of some capsule. */
    private static final long FETCH_DELAY_MILLIS = 30_000;

    /** After which a fetch counts as one that does not end. */
    private static final long FETCH_MILLIS = 600_000;

    private static final long JOIN_GAP_MILLIS = 5_000;
    private static final int MOST_BYTES = 200_000;

    private final Wishes wishes;
    private final Random random;
    private final VirtualTime time = new VirtualTime();
    private final SimulatedNetwork network;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<Published> published = new ArrayList<>();
    private final Findings findings = new Findings();
    private boolean divided;

    /**
     * What a run is to be.
     *
     * @param natShare of nodes that nobody can dial
     * @param loss share of frames that are lost and sent again
     * @param publishMillis between two publications in the whole mesh; as often somebody fetches
     */
    record Wishes(
            int nodes,
            long millis,
            long seed,
            double natShare,
            double loss,
            long publishMillis,
            MeshSettings settings,
            Scenario scenario) {}

    /** A capsule whose publication was acknowledged. */
    private record Published(Bytes32 id, SimulatedNode by, long atMillis) {}

    MeshRun(Wishes wishes) {
        this.wishes = wishes;
        this.random = new Random(wishes.seed());
        this.network = new SimulatedNetwork(time, new Random(random.nextLong()), wishes.loss());
    }

    /** @param progress told of each simulated hour */
    Findings run(Consumer<MeshRun> progress) {
        for (int i = 0; i < wishes.nodes(); i++) {
            time.afterMillis(i * JOIN_GAP_MILLIS, this::join);
        }
        long settled = wishes.nodes() * JOIN_GAP_MILLIS + 60_000;
        time.afterMillis(settled, this::publishAgain);
        wishes.scenario().happenings().forEach(it -> time.afterMillis(it.atMillis(), () -> happen(it)));
        for (long hour = 3_600_000; hour < wishes.millis(); hour += 3_600_000) {
            time.runUntil(1_000 * hour);
            progress.accept(this);
        }
        time.runUntil(1_000 * wishes.millis());
        lookAround();
        return findings;
    }

    long hours() {
        return time.nowMillis() / 3_600_000;
    }

    Findings findings() {
        return findings;
    }

    private List<SimulatedNode> alive() {
        return nodes.stream().filter(SimulatedNode::isAlive).toList();
    }

    private Optional<SimulatedNode> anyAlive() {
        List<SimulatedNode> alive = alive();
        return alive.isEmpty() ? Optional.empty() : Optional.of(alive.get(random.nextInt(alive.size())));
    }

    /** A new node, invited by one that can be dialled. */
    private void join() {
        boolean first = nodes.isEmpty();
        SimulatedNode.Place place = new SimulatedNode.Place(
                nodes.size(), first || random.nextDouble() >= wishes.natShare(), random.nextLong(-2_000, 2_000));
        SimulatedNode node = new SimulatedNode(place, new Random(random.nextLong()), time, network);
        nodes.add(node);
        network.add(node);
        node.start(wishes.settings());
        if (!first) {
            invite(node);
        }
    }

    private void invite(SimulatedNode guest) {
        List<SimulatedNode> hosts = alive().stream()
                .filter(host -> host != guest && host.acceptsLinks())
                .toList();
        if (hosts.isEmpty() || !guest.isAlive()) {
            return;
        }
        SimulatedNode host = hosts.get(random.nextInt(hosts.size()));
        host.program().invite(invitation -> guest.after(0, () -> guest.program().accept(invitation)));
        guest.after(30_000_000, () -> {
            if (guest.links().isEmpty()) {
                invite(guest);
            }
        });
    }

    private void publishAgain() {
        anyAlive().ifPresent(this::publish);
        time.afterMillis(wishes.publishMillis(), this::publishAgain);
    }

    private void publish(SimulatedNode by) {
        byte[] content = new byte[1 + random.nextInt(MOST_BYTES)];
        random.nextBytes(content);
        long at = time.nowMillis();
        by.program().state().publish("capsule-" + published.size(), content, answer -> {
            switch (answer) {
                case Reply.Refused<CapsuleInfo> refusal -> findings.refused(refusal.sentence());
                case Reply.Given<CapsuleInfo>(CapsuleInfo info) ->
                    published(new Published(info.manifest().capsuleId(), by, at));
            }
        });
    }

    private void published(Published capsule) {
        published.add(capsule);
        findings.published();
        time.afterMillis(WORD_MILLIS, () -> word(capsule));
        time.afterMillis(FETCH_DELAY_MILLIS, this::fetchSomething);
    }

    /** Whether everybody who could hear of a capsule has. */
    private void word(Published capsule) {
        if (divided) {
            return;
        }
        for (SimulatedNode node : alive()) {
            boolean longThere = node.upSinceMillis() + FETCH_DELAY_MILLIS < capsule.atMillis();
            if (longThere && !node.links().isEmpty()) {
                node.program()
                        .state()
                        .ask(
                                capsule.id(),
                                answer -> findings.heard(
                                        answer instanceof Reply.Given<CapsuleInfo>, node.number(), capsule.id()));
            }
        }
    }

    private void fetchSomething() {
        Optional<SimulatedNode> reader = anyAlive();
        if (reader.isEmpty() || published.isEmpty() || divided) {
            return;
        }
        Published capsule = published.get(random.nextInt(published.size()));
        boolean held = alive().stream()
                .anyMatch(node -> node != reader.get() && node.content().isWhole(capsule.id()));
        if (held && !reader.get().content().isWhole(capsule.id())) {
            fetch(reader.get(), capsule);
        }
    }

    private void fetch(SimulatedNode reader, Published capsule) {
        long began = time.nowMillis();
        StateSide state = reader.program().state();
        state.fetch(capsule.id(), answer -> {
            switch (answer) {
                case Reply.Given<TransferInfo>(TransferInfo transfer) -> watch(reader, transfer.transferId(), began);
                case Reply.Refused<TransferInfo> refusal -> findings.fetched(false, refusal.sentence(), 0);
            }
        });
    }

    /** Nobody waits for a reader that dies. */
    private void watch(SimulatedNode reader, String transfer, long began) {
        reader.after(
                500_000,
                () -> reader.program().state().ask(StateInput.AskTransfers::new, transfers -> {
                    long took = time.nowMillis() - began;
                    TransferInfo now = transfers.stream()
                            .filter(it -> it.transferId().equals(transfer))
                            .findFirst()
                            .orElseThrow();
                    if (now.state() == TransferState.RUNNING && took < FETCH_MILLIS) {
                        watch(reader, transfer, began);
                    } else {
                        boolean done = now.state() == TransferState.DONE;
                        findings.fetched(done, done ? "" : now.failure().isEmpty() ? "no end" : now.failure(), took);
                    }
                }));
    }

    private void happen(Happening it) {
        switch (it.kind()) {
            case PARTITION -> {
                int border = (int) (it.share() * nodes.size());
                divided = true;
                network.partition((a, b) -> a.number() < border == b.number() < border);
                time.afterMillis(it.forMillis(), () -> {
                    network.heal();
                    time.afterMillis(600_000, () -> divided = false);
                });
            }
            case KILL ->
                some(it.share()).forEach(node -> {
                    node.kill();
                    time.afterMillis(it.forMillis(), () -> node.start(wishes.settings()));
                });
            case LEAVE -> some(it.share()).forEach(SimulatedNode::kill);
            case JOIN -> {
                for (int i = 0; i < it.share(); i++) {
                    time.afterMillis(i * JOIN_GAP_MILLIS, this::join);
                }
            }
        }
    }

    /** Of those that live, without the first: somebody has to know others who come back. */
    private List<SimulatedNode> some(double share) {
        List<SimulatedNode> chosen = new ArrayList<>(alive());
        chosen.removeIf(node -> node.number() == 0);
        java.util.Collections.shuffle(chosen, random);
        return chosen.subList(0, (int) Math.round(share * chosen.size()));
    }

    private void compareRings(SimulatedNode prover, List<SimulatedNode> verifiers) {
        for (Bytes32 ring : prover.program().prover().rings()) {
            for (SimulatedNode verifier : verifiers) {
                boolean known = verifier.program().prover().rings().contains(ring);
                findings.ring(known, prover.number(), verifier.number());
            }
        }
    }

    /** What must hold at the end. Each node starts once more, so that it knows only what it has kept. */
    private void lookAround() {
        List<SimulatedNode> alive = alive();
        alive.forEach(node -> {
            compareRings(node, alive);
            findings.links(node.links().size());
            findings.traffic(node.traffic(), time.nowMillis());
        });
        alive.forEach(SimulatedNode::kill);
        alive.forEach(node -> node.start(wishes.settings()));
        for (Published capsule : published) {
            if (capsule.by().isAlive()) {
                capsule.by()
                        .program()
                        .state()
                        .ask(
                                capsule.id(),
                                answer -> findings.kept(
                                        answer instanceof Reply.Given<CapsuleInfo>(CapsuleInfo info) && info.held(),
                                        capsule.by().number(),
                                        capsule.id()));
            }
        }
        time.runUntil(time.nowMicros() + 1_000_000);
    }
}
