package org.nonos.mesh.ctl.command.rollout;

import java.util.List;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.follow.ForgetServersJson;
import org.nonos.mesh.admin.follow.ForgottenServersJson;
import org.nonos.mesh.admin.follow.ReportApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.RolloutStatusText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes retired servers from a rollout's status. */
@Command(
        name = "forget",
        mixinStandardHelpOptions = true,
        description = "Removes retired servers from a label's status. A server that reports again comes back.")
public final class RolloutForgetCommand implements Callable<Integer> {
    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(index = "0", paramLabel = "LABEL.ZONE", description = RolloutCommand.LABEL)
    String typed = "";

    @Parameters(
            index = "1..*",
            paramLabel = "SERVER",
            description = "Give a server's name, id or node, as mesh rollout status shows it.")
    List<String> servers = List.of();

    @Option(names = "--silent", description = "Remove all servers that have fallen silent.")
    boolean silent;

    @Override
    public Integer call() {
        String name = RolloutCommand.name(typed).text();
        if (servers.isEmpty() && !silent) {
            throw new CtlFailure(ExitCode.USAGE, "name the servers to remove, or give --silent for all silent ones");
        }
        return node.withNode(running -> {
            running.awaitPeers();
            return node.ask(
                    ReportApi.forget(name, new ForgetServersJson(servers, silent)), RolloutForgetCommand::print);
        });
    }

    private static void print(ForgottenServersJson forgotten) {
        if (forgotten.servers().isEmpty()) {
            System.out.println("no server is silent");
        }
        forgotten.servers().forEach(it -> System.out.println("removed " + RolloutStatusText.name(it)));
    }
}
