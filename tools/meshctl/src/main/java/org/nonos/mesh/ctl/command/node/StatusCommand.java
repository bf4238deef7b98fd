package org.nonos.mesh.ctl.command.node;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.node.FindingJson;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.JobText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the node, its layers and what needs attention. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = "Shows the node, its layers and what needs attention.",
        footerHeading = "%nExamples:%n",
        footer = {"  mesh status", "  mesh status --json"})
public final class StatusCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() {
        return node.ask(NodeApi.status(), answer -> {
            print(answer);
            JobText.print(jobs(node), System.out);
        });
    }

    /** None for the read-only token, a stopped node or an older one. */
    static List<JobJson> jobs(NodeOptions node) {
        try (NodeClient client = node.connect()) {
            return client.list(JobApi.list()).toList();
        } catch (CtlFailure e) {
            return List.of();
        }
    }

    private static void print(StatusJson answer) {
        System.out.println("node      " + answer.onionAddress());
        System.out.println("realm     " + answer.realm() + ", proof cycle " + answer.cycle());
        System.out.println("up        " + Sizes.seconds(answer.uptimeSeconds() * 1000));
        System.out.println("links     " + answer.links() + " of " + answer.peers() + " known nodes");
        System.out.println("state     "
                + (answer.state() == null ? "unknown" : answer.state().root()));
        System.out.println("privacy   " + answer.anonymity());
        Table layers = new Table("LAYER", "STATE", "FACTS");
        for (LayerJson layer : answer.layers()) {
            String facts = layer.facts().entrySet().stream()
                    .map(fact -> fact.getKey() + " " + fact.getValue())
                    .collect(Collectors.joining(", "));
            layers.row(layer.name(), layer.state(), facts);
        }
        layers.print(System.out, "");
        for (LayerJson layer : answer.layers()) {
            for (FindingJson finding : layer.findings()) {
                System.out.println(
                        finding.severity() + " " + finding.code() + ": " + finding.sentence() + " " + finding.remedy());
            }
        }
    }
}
