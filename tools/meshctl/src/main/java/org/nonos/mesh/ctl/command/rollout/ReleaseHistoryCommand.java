package org.nonos.mesh.ctl.command.rollout;

import java.util.Optional;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.ctl.approval.ApprovalText;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.ReleaseText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "history",
        mixinStandardHelpOptions = true,
        description = "Lists the releases that a label has named, with the newest last.")
final class ReleaseHistoryCommand implements Callable<Integer> {
    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(paramLabel = "LABEL.ZONE", description = RolloutCommand.LABEL)
    String label = "";

    @Override
    public Integer call() {
        String name = RolloutCommand.name(label).text();
        return node.withClient(client -> node.show(System.out, client.exchange(RolloutApi.history(name)), it -> {
            ReleaseText.print(it, System.out);
            Optional.ofNullable(it.approval()).map(ApprovalText::summary).ifPresent(System.out::println);
        }));
    }
}
