package org.nonos.mesh.ctl.demo;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.capsule.LegJson;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.node.GossipPeerJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.RootsJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.admin.trust.ExplanationJson;
import org.nonos.mesh.admin.trust.TrustApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.ctl.view.TransferProgress;
import org.nonos.mesh.protocol.text.Plurals;

/** The steps of the demo. Each checks what it says; the first that does not hold ends the demo. */
public final class Demo {

    /**
     * A demo cannot wait five minutes for a link to earn the trust that credit goes by, nor one for the last cheque. Ordinary circuits do not
     * pay, because the accounts would never add up if a killed node lost a debt that it had not signed yet.
     */
    public static final List<String> SETTINGS =
            List.of("--mesh.trust.uptime-probe=3s", "--mesh.cycle-seconds=10", "--mesh.trust.fees.spend=false");

    private static final int COMPARED_BYTES = 65_536;

    private final DemoMesh mesh;
    private final PrintStream out;
    private final boolean terminal;
    private final Waiting waiting;
    private final Map<String, String> names = new HashMap<>();

    public Demo(DemoMesh mesh, PrintStream out, boolean terminal) {
        this.mesh = mesh;
        this.out = out;
        this.terminal = terminal;
        this.waiting = new Waiting(out, terminal);
    }

    /**
     * @param isProgram whether the file is that of {@link DemoProgram}
     * @return whether every step held
     */
    public boolean run(Path file, boolean isProgram) throws IOException, InterruptedException {
        try {
            startAndShip();
            PublishedJson published = publish(mesh.node(1), file);
            String capsuleId = published.capsule().capsuleId();
            gossip(capsuleId, published.receipt().receiptId());
            fetch(capsuleId, file);
            agree();
            title("[gateway] Node 5 runs " + (isProgram ? "what it fetched" : "a program of node 1")
                    + " in a sandbox and attests the run. Node 2 checks that by running it again.");
            RunSteps steps = new RunSteps(out, waiting);
            attest(steps.runAndCheck(
                    isProgram ? capsuleId : steps.publishProgram(mesh.node(1), mesh.node(5)),
                    mesh.node(5),
                    mesh.node(2)));
            title(
                    "[gossip] Node 1 publishes a report with a user's proof that one of a group's three members approves it.");
            new AttachedProofSteps(mesh, out, waiting).run();
            showTrust();
            killAndReturn();
            CrowdStep crowd = new CrowdStep(mesh, mesh.node(3));
            FeeSteps fees = new FeeSteps(mesh, out, waiting);
            NarrowLink race = fees.prepare();
            agreeAgain();
            crowd.run(out, waiting);
            title("[trust] Node 3 keeps only one link. Five fetches share it, and then one of them pays for priority.");
            fees.run(race);
            return true;
        } catch (CtlFailure e) {
            out.println("  FAILED: " + e.getMessage());
            return false;
        }
    }

    private void startAndShip() throws IOException, InterruptedException {
        out.println("This demo ships a folder to two servers, and then shows how the mesh carries and verifies data.");
        out.println("Each step begins with the layer that does its work.");
        Path folder = mesh.home().resolve("releases");
        require(Files.notExists(folder), folder + " exists already; give --keep a new folder");
        for (DemoNode node : mesh.nodes()) {
            node.start();
        }
        try (DemoShell shell = new DemoShell(Files.createDirectories(folder), out)) {
            ReleaseSteps releases = new ReleaseSteps(mesh, shell, out, waiting);
            releases.makePolicy();
            awaitNodes();
            discover();
            releases.run();
        }
    }

    private void awaitNodes() throws InterruptedException {
        title("[gateway] Five nodes start on this machine, each with its own identity, data folder and ports.");
        await("ready", mesh.nodes().size(), "nodes", ready ->
                (int) mesh.nodes().stream().filter(DemoNode::isReady).count());
        for (DemoNode node : mesh.nodes()) {
            String address = node.client().send(NodeApi.status()).onionAddress();
            names.put(address, "node " + node.number());
            out.println("  node " + node.number() + "  " + address + "  pid " + node.pid());
        }
        out.println("  page    " + mesh.node(1).client().pageHint(Terminal.isInteractive()));
    }

    private void discover() throws InterruptedException {
        title(
                "[discovery] No node knows the address of another. They discover each other by signed multicast beacons.");
        awaitLinks();
        PeerJson peer =
                mesh.node(1).client().send(PeerApi.list().page(1, "")).items().getFirst();
        out.println("  Each link uses mutually authenticated TLS 1.3"
                + (Boolean.TRUE.equals(peer.postQuantum()) ? " with X25519MLKEM768" : "")
                + ", bound to both identity keys.");
    }

    private void awaitLinks() throws InterruptedException {
        int size = mesh.nodes().size();
        await(
                "links",
                size * (size - 1),
                "directed links",
                ignored -> mesh.nodes().stream()
                        .mapToInt(node -> linkedPeers(node).size())
                        .sum());
    }

    private PublishedJson publish(DemoNode node, Path file) throws IOException {
        title("[state] Node " + node.number() + " publishes " + file.getFileName()
                + " as a capsule, with a proof receipt.");
        long begun = System.nanoTime();
        PublishedJson answer = node.publish(file);
        long millis = (System.nanoTime() - begun) / 1_000_000;
        CapsuleJson capsule = answer.capsule();
        ReceiptJson receipt = answer.receipt();
        long length = capsule.length();
        out.println("  capsule " + capsule.capsuleId());
        out.println("  " + Sizes.bytes(length) + " in " + Plurals.count(capsule.chunks(), "chunk")
                + ", on the disk after " + Sizes.seconds(millis) + " (" + Sizes.rate(length, millis) + ")");
        out.println("  receipt " + Sizes.brief(receipt.receiptId()) + ", kind "
                + receipt.kind() + ", cycle "
                + receipt.cycle() + ", proof system "
                + receipt.system());
        require(length == Files.size(file), "the capsule has " + length + " bytes, the file " + Files.size(file));
        return answer;
    }

    private void gossip(String capsuleId, String receiptId) throws InterruptedException {
        title("[gossip] The manifest and the receipt spread. Each node verifies them before it passes them on.");
        int size = mesh.nodes().size();
        await(
                "manifest",
                size,
                "nodes",
                ignored -> count(node -> capsuleIds(node).contains(capsuleId)));
        await("receipt ", size, "nodes", ignored -> count(node -> hasReceipt(node, receiptId)));
        await("verified", size, "nodes", ignored -> count(node -> ReceiptSteps.isVerified(node, receiptId)));
        new ReceiptSteps(mesh, out).tellHowItWasVerified(receiptId);
    }

    private void attest(String capsuleId) throws InterruptedException {
        int size = mesh.nodes().size();
        title("[gossip] Node 2 attests the same run in zero knowledge, as one of the mesh's operators.");
        await("ring    ", 1, "node in a ring", ignored -> ReceiptSteps.chosenRing(mesh.node(2)) == null ? 0 : 1);
        ReceiptSteps steps = new ReceiptSteps(mesh, out);
        ReceiptJson receipt = steps.prove(mesh.node(2), capsuleId);
        String id = receipt.receiptId();
        await("verified", size, "nodes", ignored -> count(node -> ReceiptSteps.isVerified(node, id)));
        steps.tellHowItWasVerified(id);
        steps.forge(mesh.node(3), receipt);
    }

    private void fetch(String capsuleId, Path file) throws IOException, InterruptedException {
        DemoNode fetcher = mesh.node(mesh.nodes().size());
        title("[routing] Node " + fetcher.number()
                + " fetches the capsule over several onion circuits, while a relay is killed.");
        CapsuleJson before = fetcher.client().send(CapsuleApi.show(capsuleId));
        require(!before.held(), "node " + fetcher.number() + " holds the capsule already");
        RelayKiller killer = new RelayKiller();
        long firstCycle = cycle(fetcher);
        TransferJson done = TransferProgress.follow(
                        fetcher.client(),
                        fetcher.client().send(CapsuleApi.fetch(capsuleId, FetchOptions.DEFAULT)),
                        new ProgressBar(out, terminal, "fetching"),
                        killer)
                .value();
        int legs = 0;
        for (LegJson leg : done.legs()) {
            tell(leg, fetcher);
            legs += leg.shards() > 0 ? 1 : 0;
        }
        long cycles = cycle(fetcher) - firstCycle + 1;
        out.println("  The capsule came over " + Plurals.count(legs, "leg") + ", in "
                + Plurals.count(cycles, "proof cycle") + " (number " + firstCycle
                + (cycles == 1 ? ")." : " and on)."));
        out.println("  The node verified " + Plurals.count(done.verifiedChunks(), "chunk")
                + " against the signed manifest (rebuilt from parities: " + done.rebuiltChunks() + ", refused shards: "
                + done.refusedShards() + ").");
        out.println("  circuits " + done.anonymity());
        killer.report();
        try (InputStream ours = new BufferedInputStream(Files.newInputStream(file));
                InputStream theirs = new BufferedInputStream(fetcher.client().content(capsuleId))) {
            require(sameBytes(ours, theirs), "the fetched bytes differ from the file");
        }
        out.println("  The fetched bytes equal the file's.");
        killer.revive();
    }

    private static long cycle(DemoNode node) {
        return node.client().send(NodeApi.status()).cycle();
    }

    private void tell(LegJson leg, DemoNode fetcher) {
        List<String> path = new ArrayList<>();
        leg.path().forEach(hop -> path.add(names.getOrDefault(hop, "?")));
        if (leg.shards() == 0) {
            return;
        }
        out.println("  leg " + leg.number() + "    node " + fetcher.number() + " > "
                + String.join(" > ", path) + ": " + Plurals.count(leg.shards(), "shard")
                + (leg.knownState() == LegJson.State.LOST ? ", lost" : ""));
        require(path.size() == 3, "the circuit had " + Plurals.count(path.size(), "hop") + " instead of 3");
        require(new HashSet<>(path).size() == 3, "a relay appears twice on the circuit");
    }

    /** Kills a relay of a leg in the middle of a fetch, once, and starts it again afterwards. */
    private final class RelayKiller implements Consumer<TransferJson> {

        private @Nullable DemoNode victim;
        private int leg;

        @Override
        public void accept(TransferJson transfer) {
            long done = transfer.doneBytes();
            if (victim != null || done < transfer.totalBytes() / 5) {
                return;
            }
            for (LegJson candidate : transfer.legs()) {
                List<String> path = candidate.path();
                boolean serves = candidate.knownState() == LegJson.State.OPEN && path.size() > 1;
                if (serves && victim == null) {
                    leg = candidate.number();
                    victim = nodeOf(path.getFirst());
                    kill(victim);
                }
            }
        }

        private DemoNode nodeOf(String address) {
            String name = names.getOrDefault(address, "");
            return mesh.nodes().stream()
                    .filter(node -> name.equals("node " + node.number()))
                    .findFirst()
                    .orElseThrow(() -> new CtlFailure(1, "a relay is not one of the five nodes"));
        }

        private void kill(DemoNode relay) {
            try {
                relay.kill();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CtlFailure(1, "interrupted");
            }
        }

        void report() {
            out.println(
                    victim == null
                            ? "  The fetch was over before a relay could be killed."
                            : "  Node " + victim.number() + ", the first relay of leg " + leg
                                    + ", was killed on the way, and the transfer went on.");
        }

        void revive() throws IOException, InterruptedException {
            DemoNode dead = victim;
            if (dead != null) {
                dead.start();
                await("relay   ", 1, "node back", ignored -> dead.isReady() ? 1 : 0);
            }
        }
    }

    private void agree() throws InterruptedException {
        title("[state] All nodes reach the same Merkle root over their running capsules, manifests and receipts.");
        await("agreement", mesh.nodes().size(), "nodes", ignored -> agreeing());
        for (DemoNode node : mesh.nodes()) {
            RootsJson state = node.client().send(NodeApi.roots());
            out.println("  node " + node.number() + "  " + state.root() + "  "
                    + Plurals.count(state.manifests(), "manifest") + ", "
                    + Plurals.count(state.receipts(), "receipt"));
        }
    }

    private void showTrust() {
        title(
                "[trust] Node 1 has scored each peer by what it has seen of it. The demo probes uptime every 3 s instead of every 5 min.");
        NodeClient client = mesh.node(1).client();
        Table table = new Table("PEER", "VERDICT", "SCORE", "GOSSIP DELAY", "REASON");
        for (GossipPeerJson peer : client.send(NodeApi.gossip()).peers()) {
            ExplanationJson trust = client.send(TrustApi.explain(peer.onionAddress()));
            table.row(
                    names.getOrDefault(peer.onionAddress(), "?"),
                    trust.verdict(),
                    String.format(Locale.ROOT, "%.3f", trust.score()),
                    peer.fastLane() ? "fast lane" : Sizes.seconds(peer.delayMillis()),
                    peer.reason());
        }
        require(!table.isEmpty(), "node 1 has no peer to score");
        table.print(out, "  ");
    }

    private void killAndReturn() throws IOException, InterruptedException {
        DemoNode victim = mesh.node(3);
        title("[state] Node 3 (pid " + victim.pid()
                + ") is killed. The others go on, and it catches up when it comes back.");
        Set<String> before = capsuleIds(victim);
        victim.kill();
        byte[] note = "node 3 was away when this was published\n".getBytes(StandardCharsets.UTF_8);
        PublishedJson published = mesh.node(2)
                .client()
                .send(CapsuleApi.publish(note, "while-node-3-was-away", "1").repeatable());
        out.println("  Node 2 published " + Sizes.brief(published.capsule().capsuleId()) + " meanwhile.");

        victim.start(NarrowLink.CAP);
        await("ready", 1, "node", ignored -> victim.isReady() ? 1 : 0);
        Set<String> after = new HashSet<>();
        await("answers", 1, "node", ignored -> {
            after.addAll(capsuleIds(victim));
            return 1;
        });
        require(after.containsAll(before), "node 3 lost a manifest");
    }

    private void agreeAgain() throws InterruptedException {
        await("agreement", mesh.nodes().size(), "nodes", ignored -> agreeing());
        out.println("  root     " + mesh.node(3).client().send(NodeApi.roots()).root());
    }

    /** How many nodes share the most common root, counting only roots over the same cycle's view. */
    private int agreeing() {
        Map<String, Integer> roots = new HashMap<>();
        for (DemoNode node : mesh.nodes()) {
            RootsJson state = node.client().send(NodeApi.roots());
            int manifests = state.manifests();
            if (manifests > 0) {
                roots.merge(state.root(), 1, Integer::sum);
            }
        }
        return roots.values().stream().max(Integer::compare).orElse(0);
    }

    private static List<String> linkedPeers(DemoNode node) {
        return node.client()
                .list(PeerApi.list())
                .filter(PeerJson::linked)
                .map(PeerJson::onionAddress)
                .toList();
    }

    private int count(Predicate<DemoNode> test) {
        return (int) mesh.nodes().stream().filter(test).count();
    }

    private static boolean hasReceipt(DemoNode node, String id) {
        return node.client()
                .list(ReceiptApi.list())
                .anyMatch(it -> it.receiptId().equals(id));
    }

    private static Set<String> capsuleIds(DemoNode node) {
        return node.client().list(CapsuleApi.list()).map(CapsuleJson::capsuleId).collect(Collectors.toSet());
    }

    private void title(String text) {
        out.println();
        out.println(text);
    }

    private void await(String label, int wanted, String unit, ToIntFunction<Integer> progress)
            throws InterruptedException {
        waiting.until(label, wanted, unit, () -> progress.applyAsInt(wanted));
    }

    private static boolean sameBytes(InputStream a, InputStream b) throws IOException {
        byte[] block;
        do {
            block = a.readNBytes(COMPARED_BYTES);
            if (!Arrays.equals(block, b.readNBytes(COMPARED_BYTES))) {
                return false;
            }
        } while (block.length > 0);
        return true;
    }

    static void require(boolean held, String otherwise) {
        if (!held) {
            throw new CtlFailure(1, otherwise);
        }
    }
}
