package org.nonos.mesh.ctl.command.capsule;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.run.RerunJson;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.option.NodeOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks an <i>executed</i> receipt. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = "Repeats the run that a receipt attests. The exit status is 0 if the result is the same,"
                + " 1 if it differs, and 75 if the node cannot tell.")
final class CheckCommand implements Callable<Integer> {

    /** How long a receipt may still be on its way. */
    private static final Duration RECEIPT_TIMEOUT = Duration.ofSeconds(15);

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(paramLabel = "RECEIPT", description = "The receipt's id.")
    String receipt = "";

    @Option(
            names = "--allow",
            paramLabel = "WHAT",
            description = "With unconfined, run the program although this system has no sandbox.")
    String allowed = "";

    @Override
    public Integer call() {
        try (NodeClient client = node.connect()) {
            System.err.println("fetching and running the program that the receipt names");
            Answer<RerunJson> answer = Polling.every(1_000)
                    .repeat(
                            RECEIPT_TIMEOUT,
                            e -> e.exitCode() == ExitCode.NOT_FOUND,
                            () -> client.exchange(RunApi.rerun(receipt.strip(), allowed)));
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
}
