package org.nonos.mesh.ctl.command.proof;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.proof.Attestation;
import org.nonos.mesh.proof.bls.Bls12381;
import org.nonos.mesh.proof.export.ReceiptExport;
import org.nonos.mesh.proof.receipt.HostRun;
import org.nonos.mesh.proof.receipt.InvalidReason;
import org.nonos.mesh.proof.receipt.Verdict;
import org.nonos.mesh.protocol.wire.Bytes32;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Verifies an exported receipt in this process, and prints what it shows. */
final class OfflineVerification {
    private OfflineVerification() {}

    /** @return the exit status */
    static int run(ReceiptExport export, Optional<Bytes32> trustedKey, NodeOptions output) {
        Bls12381.problem().ifPresent(why -> {
            throw new CtlFailure(ExitCode.FAILED, "proofs cannot be verified on this machine: " + why);
        });
        ObjectNode json = JsonMapper.shared().createObjectNode();
        if (export.verify(trustedKey) instanceof Verdict.Invalid(InvalidReason reason)) {
            output.show(
                    System.out,
                    json.put("valid", false).put("reason", reason.code()),
                    () -> System.out.println("not valid: " + reason.code()));
            if (reason == InvalidReason.KEY_UNKNOWN) {
                System.err.println(
                        "whoever makes a Groth16 key alone can forge proofs; give --key with the fingerprint that mesh receipt export prints at a node that you trust");
            }
            return ExitCode.FAILED;
        }
        Attestation said = export.receipt().attestation();
        String kind = said.kind().id();
        List<String> provers = export.possibleProvers().stream()
                .map(it -> it.onionAddress().text())
                .toList();
        json.put("valid", true).put("reason", "").put("realmTag", said.realm().toString());
        json.putObject("receipt")
                .put("receiptId", export.receipt().id().hex())
                .put("system", export.receipt().system().text())
                .put("capsuleId", said.capsule().hex())
                .put("kind", kind)
                .put("evidenceId", HostRun.evidenceOf(said).map(Bytes32::hex).orElse(""))
                .put("cycle", said.cycle())
                .put("expiresCycle", said.expiryCycle());
        provers.forEach(json.putArray("possibleProvers")::add);
        output.show(System.out, json, () -> {
            System.out.println("valid, verified offline");
            System.out.println("receipt   " + export.receipt().id().hex());
            System.out.println(
                    "kind      " + kind + ", capsule " + said.capsule().hex());
            HostRun.evidenceOf(said)
                    .ifPresent(id -> System.out.println("evidence  capsule " + id.hex() + ", not checked offline"));
            System.out.println("cycles    " + said.cycle() + " to " + said.expiryCycle()
                    + ", as its maker states; realm tag " + said.realm());
            System.out.println("made by   " + String.join("\n     or   ", provers));
            System.out.println(
                    "not       That these nodes are honest, or part of any mesh: anybody can make up a ring.");
        });
        return ExitCode.OK;
    }
}
