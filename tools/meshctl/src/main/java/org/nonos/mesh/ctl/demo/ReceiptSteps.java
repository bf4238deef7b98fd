package org.nonos.mesh.ctl.demo;

import java.io.PrintStream;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.receipt.MadeReceiptJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.admin.receipt.VerdictJson;
import org.nonos.mesh.admin.receipt.VerificationJson;
import org.nonos.mesh.admin.trust.RingJson;
import org.nonos.mesh.admin.trust.TrustApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.Sizes;

/** What the demo shows of proofs: one is made, each node tells how it verified it, forged ones are refused. */
final class ReceiptSteps {

    private final DemoMesh mesh;
    private final PrintStream out;

    ReceiptSteps(DemoMesh mesh, PrintStream out) {
        this.mesh = mesh;
        this.out = out;
    }

    /** The ring that a node proves with; null while it has none. */
    static @Nullable RingJson chosenRing(DemoNode node) {
        for (RingJson ring : node.client().send(TrustApi.rings()).items()) {
            if (ring.chosen()) {
                return ring;
            }
        }
        return null;
    }

    ReceiptJson prove(DemoNode node, String capsuleId) {
        NodeClient client = node.client();
        MadeReceiptJson made =
                client.send(ReceiptApi.prove(capsuleId, "executed").repeatable());
        ReceiptJson receipt = made.receipt();
        boolean named = !receipt.prover().isEmpty();
        RingJson ring = chosenRing(node);
        out.println("  receipt  " + Sizes.brief(receipt.receiptId()) + ", "
                + receipt.system() + ", proved in "
                + millis(made.provingMillis()) + ", "
                + receipt.encoded().length() / 2 + " bytes");
        out.println(
                named || ring == null
                        ? "  made by  node " + node.number() + ", by name"
                        : "  made by  one of the ring's " + ring.members()
                                + " operators; the receipt does not tell which");
        require(!named, "the receipt names its maker although there is a ring");
        return receipt;
    }

    /** Each node that heard it by gossip verified it before it passed it on. */
    void tellHowItWasVerified(String receiptId) {
        StringBuilder line = new StringBuilder("  verified in flight by");
        String separator = " ";
        for (DemoNode node : mesh.nodes()) {
            VerificationJson how = verification(node, receiptId);
            if (how != null) {
                line.append(separator)
                        .append("node ")
                        .append(node.number())
                        .append(" in ")
                        .append(millis(how.batchMillis()));
                separator = ", ";
            }
        }
        out.println(line);
    }

    /** Whether the node's gossip layer has verified it; what came by reconciliation first comes by gossip too. */
    static boolean isVerified(DemoNode node, String receiptId) {
        return verification(node, receiptId) != null;
    }

    private static @Nullable VerificationJson verification(DemoNode node, String receiptId) {
        try {
            return node.client().send(ReceiptApi.verification(receiptId));
        } catch (CtlFailure e) {
            if (e.exitCode() == ExitCode.NOT_FOUND) {
                return null; // not yet, or the node has started since
            }
            throw e;
        }
    }

    /** Two forgeries, handed to the first honest node: about another capsule, and with a proof that was altered. */
    void forge(DemoNode honest, ReceiptJson receipt) {
        String encoded = receipt.encoded();
        int capsuleAt = encoded.indexOf(receipt.capsuleId());
        require(capsuleAt > 0, "the receipt does not hold its capsule's id");
        refused(honest, "the same proof for another capsule", altered(encoded, capsuleAt));
        refused(honest, "the receipt with one digit of its proof changed", altered(encoded, encoded.length() - 1));
    }

    private static String altered(String digits, int at) {
        char other = digits.charAt(at) == '0' ? '1' : '0';
        return digits.substring(0, at) + other + digits.substring(at + 1);
    }

    private void refused(DemoNode honest, String what, String encoded) {
        NodeClient client = honest.client();
        VerdictJson verdict = client.send(ReceiptApi.verify(encoded));
        require(!verdict.valid(), "a forged receipt was found valid: " + what);
        try {
            client.send(ReceiptApi.importReceipt(encoded));
        } catch (CtlFailure refusal) {
            require(
                    refusal.exitCode() == ExitCode.FAILED,
                    "the forged receipt met another failure: " + refusal.getMessage());
            out.println("  forged   " + what + ": node " + honest.number() + " refuses it in "
                    + millis(verdict.verifyingMillis()) + " ("
                    + verdict.reason() + ")");
            return;
        }
        throw new CtlFailure(ExitCode.FAILED, "node " + honest.number() + " took a forged receipt: " + what);
    }

    private static String millis(double number) {
        return String.format(Locale.ROOT, "%.1f ms", number);
    }

    private static void require(boolean held, String otherwise) {
        if (!held) {
            throw new CtlFailure(ExitCode.FAILED, otherwise);
        }
    }
}
