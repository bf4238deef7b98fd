package org.nonos.mesh.ctl.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Function;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.admin.run.RerunJson;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.admin.run.RunOptions;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;

/** What the demo shows of running: one node runs a capsule and attests it, another checks that by running it again. */
record RunSteps(PrintStream out, Waiting waiting) {

    /** The program is the demo's own or the user's, so it may also run on a system without a sandbox. */
    private static final String UNCONFINED = "unconfined";

    /** For a demo whose file is no program. */
    String publishProgram(DemoNode publisher, DemoNode runner) throws InterruptedException {
        byte[] module = DemoProgram.module();
        String id = publisher
                .client()
                .send(CapsuleApi.publish(module, "hello.wasm", "1"))
                .capsule()
                .capsuleId();
        awaitKnown(runner, CapsuleApi.list(), CapsuleJson::capsuleId, id);
        return id;
    }

    /** Answers the id of the run's record. */
    String runAndCheck(String program, DemoNode runner, DemoNode checker) throws IOException, InterruptedException {
        NodeClient client = runner.client();
        String run = client.send(RunApi.start(program, new byte[0], new RunOptions(List.of(), UNCONFINED, null, null)))
                .runId();
        client.send(RunApi.await(run));
        try (InputStream output = client.send(RunApi.output(run)).stream()) {
            expect("output ", new String(output.readAllBytes(), UTF_8), DemoProgram.GREETING);
        }
        ReceiptJson receipt = client.send(RunApi.attest(run));
        String record = receipt.capsuleId();
        awaitKnown(checker, CapsuleApi.list(), CapsuleJson::capsuleId, record);
        awaitKnown(checker, ReceiptApi.list(), ReceiptJson::receiptId, receipt.receiptId());
        RerunJson check = checker.client().send(RunApi.rerun(receipt.receiptId(), UNCONFINED));
        out.println("  " + check.sentence());
        expect("verdict", check.verdict(), "same");
        return record;
    }

    private <T> void awaitKnown(DemoNode node, PagedList<T> list, Function<T, String> idOf, String id)
            throws InterruptedException {
        waiting.until(
                list.path(),
                1,
                "known to node " + node.number(),
                () -> node.client().list(list).map(idOf).anyMatch(id::equals) ? 1 : 0);
    }

    private void expect(String what, String seen, String wanted) {
        out.println("  " + what + "  " + seen.strip());
        if (!seen.equals(wanted)) {
            throw new CtlFailure(ExitCode.FAILED, "expected: " + wanted.strip());
        }
    }
}
