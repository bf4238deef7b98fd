package org.nonos.mesh.ctl.command.node;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.node.DiskJson;
import org.nonos.mesh.admin.node.FindingJson;
import org.nonos.mesh.admin.node.HealthJson;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.command.capsule.FollowOptions;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.JobText;
import org.nonos.mesh.ctl.view.NodeNames;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.protocol.text.Plurals;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the node, its layers and what needs attention. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = "Says whether the node is healthy and what to do, and then shows its layers.",
        footerHeading = "%nExamples:%n",
        footer = {"  mesh status", "  mesh status --check", "  mesh status --json"})
public final class StatusCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Option(
            names = "--check",
            description =
                    "Print only the verdict and the problems, and exit with status 1 if the node is not healthy or a kept job cannot work.")
    boolean check;

    @Override
    public Integer call() throws IOException {
        node.preferSystemJobs();
        try (NodeClient client = node.connect()) {
            Answer<StatusJson> answer = client.exchange(NodeApi.status());
            List<JobJson> jobs = JobList.reported(node);
            List<JobJson> failing = JobList.failing(node, jobs);
            node.show(System.out, answer, status -> print(status, jobs, failing, client));
            boolean healthy =
                    failing.isEmpty() && HealthJson.of(answer.value().layers()).healthy();
            return check && !healthy ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    private void print(StatusJson status, List<JobJson> jobs, List<JobJson> failing, NodeClient client) {
        NodeNames names = new NodeNames(client);
        List<FindingJson> findings = HealthText.findings(status);
        System.out.println(
                failing.isEmpty() || !HealthJson.of(status.layers()).healthy()
                        ? HealthText.headline(status)
                        : "The node works, but " + Plurals.count(failing.size(), "kept job fails", "kept jobs fail")
                                + ".");
        failing.forEach(it ->
                System.out.println(PeerText.plain("JOB " + it.jobId() + " (" + it.subject() + "): " + it.problem())));
        findings.stream()
                .filter(finding -> !HealthText.isNote(finding))
                .map(HealthText::line)
                .map(names::in)
                .forEach(System.out::println);
        if (!check) {
            System.out.println();
            printCounters(status);
            if (status.closed()) {
                RealmText.print(client.send(NodeApi.realm()), names, System.out);
            }
            findings.stream().filter(HealthText::isNote).map(HealthText::line).forEach(System.out::println);
            JobText.print(jobs, FollowOptions.listIfRunning(node), System.out);
        }
    }

    private static void printCounters(StatusJson answer) {
        System.out.println("node      " + answer.onionAddress());
        System.out.println("realm     " + answer.realm() + (answer.closed() ? ", closed" : "") + ", proof cycle "
                + answer.cycle());
        System.out.println("up        " + Sizes.seconds(answer.uptimeSeconds() * 1000));
        System.out.println("links     " + answer.links() + " of " + Plurals.count(answer.peers(), "known node"));
        System.out.println("state     "
                + (answer.state() == null ? "unknown" : answer.state().root()));
        System.out.println("privacy   " + answer.anonymity());
        for (DiskJson disk : answer.disks()) {
            if (disk.sizeBytes() > 0) {
                System.out.println("disk      " + Sizes.bytes(disk.freeBytes()) + " of " + Sizes.bytes(disk.sizeBytes())
                        + " free for " + String.join(", ", disk.layers()));
            }
        }
        Table layers = new Table("LAYER", "STATE", "FACTS");
        for (LayerJson layer : answer.layers()) {
            String facts = layer.facts().entrySet().stream()
                    .map(fact -> fact.getKey() + " " + fact.getValue())
                    .collect(Collectors.joining(", "));
            boolean frozen = layer.findings().stream().anyMatch(it -> it.code().equals("GATEWAY-LAYER-BUSY"));
            layers.row(layer.name(), frozen ? "frozen" : layer.state(), facts);
        }
        layers.print(System.out, "");
    }
}
