package org.nonos.mesh.ctl.command.rollout;

import java.util.List;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.follow.AcceptNodesJson;
import org.nonos.mesh.admin.follow.ReportApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.NodeNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Keeps the list of the nodes whose reports count. */
@Command(
        name = "accept",
        mixinStandardHelpOptions = true,
        description =
                "Lists or adds the nodes whose reports count for a label. Each of them must then report, and no other can complete or fail a rollout, or hold up --rolling on this node. A public label in an open mesh needs this list.")
final class RolloutAcceptCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(index = "0", paramLabel = "LABEL.ZONE", description = RolloutCommand.LABEL)
    String typed = "";

    @Parameters(
            index = "1..*",
            paramLabel = "NODE",
            description = "Give a node's address, or the name, id or node of a server as mesh rollout status shows it.")
    List<String> nodes = List.of();

    @Option(names = "--remove", description = "Take these nodes off the list instead.")
    boolean removes;

    @Option(names = "--anybody", description = "End the list, so that every holder of the zone's link counts.")
    boolean anybody;

    @Override
    public Integer call() {
        String name = RolloutCommand.name(typed).text();
        if (anybody ? removes || !nodes.isEmpty() : removes && nodes.isEmpty()) {
            throw new CtlFailure(ExitCode.USAGE, "name the nodes to add or to --remove, or give --anybody alone");
        }
        return node.withNode(running -> {
            running.awaitPeers();
            try (NodeClient client = node.connect()) {
                NodeNames names = new NodeNames(client);
                List<String> chosen = nodes.stream().map(names::address).toList();
                AcceptNodesJson change = new AcceptNodesJson(removes ? null : chosen, removes ? chosen : null, anybody);
                node.show(System.out, client.exchange(ReportApi.accept(name, change)), it -> {
                    System.out.println(
                            it.anybody()
                                    ? "every holder of the link counts for " + name
                                    : it.nodes().isEmpty()
                                            ? "no node counts for " + name + " yet, because the label is public"
                                            : "only these nodes count for " + name + ":");
                    it.nodes().forEach(address -> System.out.println("  " + names.orAddress(address)));
                });
                return ExitCode.OK;
            }
        });
    }
}
