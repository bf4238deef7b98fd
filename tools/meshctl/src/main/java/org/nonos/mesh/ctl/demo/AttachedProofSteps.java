package org.nonos.mesh.ctl.demo;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.ZkvmReleases;
import org.nonos.mesh.proof.formats.ProofSource;
import org.nonos.mesh.proof.formats.UserFile;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Shows a user's own proof travelling with her capsule, and a forged one being refused. The files in the resource folder
 * {@code approval} were made with the commands of examples/proof, so the demo needs no prover.
 */
record AttachedProofSteps(DemoMesh mesh, PrintStream out, Waiting waiting) {

    private static final String FORGED_REPORT = "The bridge is closed.";

    void run() throws IOException, InterruptedException {
        byte[] report = resource("report.txt").bytes();
        AttachedProof proof = new ProofSource(
                        resource("proof.json"),
                        resource("verification_key.json"),
                        resource("public.json"),
                        "1,2",
                        null,
                        null)
                .attachTo(Hashes.sha256(report), ZkvmReleases.builtIn())
                .asOptional()
                .orElseThrow();
        String name = proof.name().toString();
        String capsuleId = publish(mesh.node(1), report, proof.encode());
        out.println("  report   " + new String(report, StandardCharsets.UTF_8).strip());
        out.println("  key      " + name);
        forge(mesh.node(4), proof);
        waiting.until("verified", mesh.nodes().size(), "nodes", () -> (int) mesh.nodes().stream()
                .filter(node -> hasVerified(node, capsuleId, name))
                .count());
    }

    /** A node shows a proof's name only after it has verified the proof. */
    private static boolean hasVerified(DemoNode node, String capsuleId, String name) {
        return node.client()
                .sendIfFound(CapsuleApi.show(capsuleId))
                .map(CapsuleJson::proof)
                .filter(proof -> name.equals(proof.name()))
                .isPresent();
    }

    /** The forgery is well formed and names the other report's hash, so only the pairing can expose it. */
    private void forge(DemoNode honest, AttachedProof proof) {
        byte[] report = FORGED_REPORT.getBytes(StandardCharsets.UTF_8);
        String moved = HexFormat.of()
                .formatHex(proof.encode())
                .replace(proof.contentHash().hex(), Hashes.sha256(report).hex());
        try {
            publish(honest, report, HexFormat.of().parseHex(moved));
        } catch (CtlFailure refusal) {
            if (!NodeRefusal.hasCode(refusal, RefusalCode.BAD_PROOF)) {
                throw refusal;
            }
            out.println("  forged   node " + honest.number() + " refuses the same proof for \"" + FORGED_REPORT + "\"");
            return;
        }
        throw new CtlFailure(ExitCode.FAILED, "node " + honest.number() + " accepted a forged proof");
    }

    private static String publish(DemoNode node, byte[] report, byte[] proof) {
        return node.client()
                .send(CapsuleApi.withProof(CapsuleApi.publish(report, "report.txt", "1"), proof))
                .capsule()
                .capsuleId();
    }

    private static UserFile resource(String name) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(AttachedProofSteps.class.getResourceAsStream("approval/" + name))) {
            return new UserFile(name, in.readAllBytes());
        }
    }
}
