package org.nonos.mesh.ctl.command.node;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.node.CheckJson;
import org.nonos.mesh.admin.node.DiagnosisJson;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.NodeNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Says how the node stands in its network, and what to do about it. */
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description =
                "Checks the health, reachability, router and clock of this node, and the speed of its members. With NODE, explains why it is not connected to that node.",
        footerHeading = "%nExamples:%n",
        footer = {"  mesh doctor", "  mesh doctor NODE"})
public final class DoctorCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "NODE",
            description = "Another node's onion address, or what mesh peers shows for it.")
    String peer = "";

    @Override
    public Integer call() {
        try (NodeClient client = node.connect()) {
            if (peer.isBlank()) {
                node.show(
                        System.out,
                        client.exchange(NodeApi.measuredDiagnosis()),
                        answer -> print(answer, client.send(NodeApi.status())));
            } else {
                node.show(
                        System.out,
                        client.exchange(PeerApi.link(new NodeNames(client).address(peer))),
                        link -> print("link", link.sentence(), link.remedy()));
            }
        }
        return ExitCode.OK;
    }

    /** With the layers' findings, such as a port that is taken. */
    private static void print(DiagnosisJson diagnosis, StatusJson status) {
        print("health", HealthText.headline(status), "");
        diagnosis.checks().forEach(check -> print(check.topic(), check.sentence(), check.remedy()));
        Set<String> said =
                diagnosis.checks().stream().map(CheckJson::sentence).collect(Collectors.toCollection(HashSet::new));
        for (LayerJson layer : status.layers()) {
            layer.findings().stream()
                    .filter(finding -> said.add(finding.sentence()))
                    .forEach(finding -> print(layer.name(), finding.sentence(), finding.remedy()));
        }
    }

    private static void print(String topic, String sentence, String remedy) {
        System.out.printf("%-10s %s%n", topic, sentence);
        if (!remedy.isEmpty()) {
            System.out.printf("%-10s -> %s%n", "", remedy);
        }
    }
}
