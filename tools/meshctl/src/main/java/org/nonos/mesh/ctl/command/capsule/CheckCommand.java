package org.nonos.mesh.ctl.command.capsule;

import java.util.concurrent.Callable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.run.RerunJson;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Checks an <i>executed</i> receipt. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = "Repeats the run that a receipt attests. Status 0: same, 1: differs, 75: cannot tell.")
final class CheckCommand implements Callable<Integer> {

    /** Seconds for which a receipt may still be on its way. */
    private static final int TRIES = 15;

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(paramLabel = "RECEIPT", description = "the receipt's id")
    String receipt = "";

    @Override
    public Integer call() throws InterruptedException {
        try (NodeClient client = node.connect()) {
            System.err.println("fetching and running what it names");
            Answer<RerunJson> answer = rerun(client);
            RerunJson.Verdict verdict = answer.value().knownVerdict();
            node.show(System.out, answer, rerun -> {
                System.out.println(rerun.verdict().replace('-', ' ') + ": " + rerun.sentence());
                if (verdict == RerunJson.Verdict.SAME) {
                    System.out.println(
                            "to attest it too: mesh receipt prove --kind executed --capsule " + rerun.recordId());
                }
            });
            return switch (verdict) {
                case SAME -> ExitCode.OK;
                case DIFFERS -> ExitCode.FAILED;
                case CANNOT_TELL, UNKNOWN -> ExitCode.CANNOT_TELL;
            };
        }
    }

    private Answer<RerunJson> rerun(NodeClient client) throws InterruptedException {
        for (int tries = 1; ; tries++) {
            try {
                return client.exchange(RunApi.rerun(receipt.strip()));
            } catch (CtlFailure e) {
                if (e.exitCode() != ExitCode.NOT_FOUND || tries == TRIES) {
                    throw e;
                }
            }
            Thread.sleep(1_000);
        }
    }
}
