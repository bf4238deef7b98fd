package org.nonos.mesh.ctl.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import org.nonos.mesh.ctl.ExitCode;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import tools.jackson.databind.JsonNode;

/** What the demo shows of running: one node runs a capsule and attests it, another checks that by running it again. */
record RunSteps(PrintStream out, Waiting waiting) {

    /** For a demo whose file is no program. */
    String publishProgram(DemoNode publisher, DemoNode runner) throws InterruptedException {
        byte[] module = DemoProgram.module();
        String id = publisher
                .client()
                .publish(new ByteArrayInputStream(module), module.length, "hello.wasm", "1", 4)
                .path("capsule")
                .path("capsuleId")
                .asString("");
        awaitKnown(runner, "capsules", id);
        return id;
    }

    /** Answers the id of the run's record. */
    String runAndCheck(String program, DemoNode runner, DemoNode checker) throws IOException, InterruptedException {
        NodeClient client = runner.client();
        String run = "runs/"
                + client.postBytes("capsules/" + program + "/runs", new byte[0])
                        .path("runId")
                        .asString("");
        client.get(run + "?wait=true");
        try (InputStream output = client.bytes(run + "/output")) {
            expect("output ", new String(output.readAllBytes(), UTF_8), DemoProgram.GREETING);
        }
        JsonNode receipt = client.post(run + "/receipt", "{}");
        String record = receipt.path("capsuleId").asString("");
        awaitKnown(checker, "capsules", record);
        awaitKnown(checker, "receipts", receipt.path("receiptId").asString(""));
        JsonNode check = checker.client()
                .postBytes("receipts/" + receipt.path("receiptId").asString("") + "/rerun", new byte[0]);
        out.println("  " + check.path("sentence").asString(""));
        expect("verdict", check.path("verdict").asString(""), "same");
        return record;
    }

    private void awaitKnown(DemoNode node, String list, String id) throws InterruptedException {
        waiting.until(
                list,
                1,
                "known to node " + node.number(),
                () -> node.client().get(list + "?limit=200").toString().contains(id) ? 1 : 0);
    }

    private void expect(String what, String seen, String wanted) {
        out.println("  " + what + "  " + seen.strip());
        if (!seen.equals(wanted)) {
            throw new CtlFailure(ExitCode.FAILED, "expected: " + wanted.strip());
        }
    }
}
