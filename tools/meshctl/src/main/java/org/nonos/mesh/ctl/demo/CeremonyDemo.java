package org.nonos.mesh.ctl.demo;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.ceremony.CeremonyApi;
import org.nonos.mesh.admin.ceremony.CeremonyJson;
import org.nonos.mesh.admin.ceremony.JoinJson;
import org.nonos.mesh.admin.ceremony.NewCeremonyJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.admin.trust.RingJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Terminal;

/**
 * The other way to prove, shown: nodes make a Groth16 key together, each accepts it, and the next receipt is proved with it.
 * Each step checks what it says; the first that does not hold ends the demo.
 */
public final class CeremonyDemo {

    private static final String SYSTEM = "groth16-bls12381-v1";

    /** A contribution is some ten seconds of work of a whole machine at the full depth. */
    private static final long CEREMONY_MILLIS = 1_800_000;

    private final DemoMesh mesh;
    private final PrintStream out;
    private final Waiting waiting;
    private final int depth;

    /** @param depth of the trees, as the nodes are set up */
    public CeremonyDemo(DemoMesh mesh, PrintStream out, boolean terminal, int depth) {
        this.mesh = mesh;
        this.out = out;
        this.waiting = new Waiting(out, terminal);
        this.depth = depth;
    }

    /** What a node of this demo is started with. */
    public static List<String> settings(int depth) {
        return List.of("--mesh.proof.groth16.enabled=true", "--mesh.proof.groth16.depth=" + depth);
    }

    /** @return whether every step held */
    public boolean run(Path file) throws IOException, InterruptedException {
        try {
            start();
            publish(file);
            String keyId = ceremony();
            attest(keyId);
            return true;
        } catch (CtlFailure e) {
            out.println("  FAILED: " + e.getMessage());
            return false;
        }
    }

    private void start() throws IOException, InterruptedException {
        title("Starting " + mesh.nodes().size() + " nodes that opted into Groth16, with trees of depth " + depth);
        for (DemoNode node : mesh.nodes()) {
            node.start();
        }
        waiting.until("ready   ", mesh.nodes().size(), "nodes", () -> count(DemoNode::isReady));
        waiting.until("ring    ", mesh.nodes().size(), "nodes in one ring of all", () -> count(this::isInRingOfAll));
        out.println("  page    " + mesh.node(1).client().pageHint(Terminal.isInteractive()));
    }

    private boolean isInRingOfAll(DemoNode node) {
        RingJson ring = ReceiptSteps.chosenRing(node);
        return ring != null && ring.members() == mesh.nodes().size();
    }

    private void publish(Path file) throws IOException, InterruptedException {
        title("Node 1 publishes " + file.getFileName() + "; no key yet, so its receipt is one of the ring system");
        PublishedJson published = mesh.node(1).publish(file);
        String id = published.capsule().capsuleId();
        out.println("  receipt  " + published.receipt().system());
        waiting.until("manifest", mesh.nodes().size(), "nodes", () -> count(node -> isHere(node, CapsuleApi.show(id))));
    }

    private String ceremony() throws InterruptedException {
        title("The ceremony has two phases; in each, every node mixes in its own secret numbers and"
                + " then forgets them");
        long begun = System.nanoTime();
        String id = started(mesh.node(1));
        out.println("  ceremony " + id);
        waiting.until(
                "plan    ", mesh.nodes().size(), "nodes", () -> count(node -> isHere(node, CeremonyApi.show(id))));
        for (DemoNode node : mesh.nodes().subList(1, mesh.nodes().size())) {
            node.client().send(CeremonyApi.join(id, new JoinJson(true, null)));
        }
        int turns = 2 * mesh.nodes().size();
        waiting.until("turns   ", turns, "contributions", CEREMONY_MILLIS, () -> contributions(id));
        waiting.until(
                "accepted",
                mesh.nodes().size(),
                "nodes",
                CEREMONY_MILLIS,
                () -> count(node -> look(node, id).knownState() == CeremonyJson.State.ACCEPTED));
        String keyId = Objects.requireNonNull(look(mesh.node(1), id).keyId());
        require(
                mesh.nodes().stream()
                        .allMatch(node -> keyId.equals(look(node, id).keyId())),
                "the nodes have different keys");
        out.println("  key      " + keyId + ", the same at every node, after "
                + Sizes.seconds((System.nanoTime() - begun) / 1_000_000));
        return keyId;
    }

    private String started(DemoNode starter) {
        NodeClient client = starter.client();
        List<@Nullable String> participants = new ArrayList<>();
        mesh.nodes()
                .forEach(node ->
                        participants.add(node.client().send(NodeApi.status()).onionAddress()));
        return client.send(CeremonyApi.start(new NewCeremonyJson("receipt-" + depth, participants, null)))
                .ceremonyId();
    }

    private int contributions(String id) {
        return mesh.nodes().stream()
                .mapToInt(node -> look(node, id).contributions().size())
                .min()
                .orElse(0);
    }

    private static CeremonyJson look(DemoNode node, String id) {
        return node.client().send(CeremonyApi.show(id));
    }

    private void attest(String keyId) throws IOException, InterruptedException {
        title("Node 2 repeats a run of node 3 and attests it, as a member of the ring's tree, with that key");
        ReceiptSteps steps = new ReceiptSteps(mesh, out);
        RunSteps runs = new RunSteps(out, waiting);
        ReceiptJson receipt = steps.prove(
                mesh.node(2),
                runs.runAndCheck(runs.publishProgram(mesh.node(1), mesh.node(3)), mesh.node(3), mesh.node(2)));
        require(receipt.system().equals(SYSTEM), "the receipt is of " + receipt.system());
        require(receipt.encoded().contains(keyId), "the receipt does not name the ceremony's key");
        String id = receipt.receiptId();
        waiting.until("verified", mesh.nodes().size(), "nodes", () -> count(node -> ReceiptSteps.isVerified(node, id)));
        steps.tellHowItWasVerified(id);
        for (String sentence : mesh.node(3).client().send(ReceiptApi.show(id)).proves()) {
            out.println("  shows    " + sentence);
        }
        steps.forge(mesh.node(3), receipt);
    }

    private static boolean isHere(DemoNode node, Call<?> lookup) {
        try {
            node.client().send(lookup);
            return true;
        } catch (CtlFailure e) {
            if (e.exitCode() == ExitCode.NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    private int count(Predicate<DemoNode> test) {
        return (int) mesh.nodes().stream().filter(test).count();
    }

    private void title(String text) {
        out.println();
        out.println(text);
    }

    private static void require(boolean held, String otherwise) {
        if (!held) {
            throw new CtlFailure(ExitCode.FAILED, otherwise);
        }
    }
}
