package org.nonos.mesh.ctl;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import org.nonos.mesh.ctl.client.NodeClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Says how the node stands in its network, and what to do about it. */
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description = "Checks reachability, router and clock, or says why there is no link with a node.")
final class DoctorCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(arity = "0..1", paramLabel = "NODE", description = "the onion address of another node")
    String peer = "";

    @Override
    public Integer call() {
        try (NodeClient client = node.connect()) {
            if (peer.isBlank()) {
                node.show(System.out, client.get("doctor"), answer -> print(answer, client.get("status")));
            } else {
                node.show(
                        System.out,
                        client.get("peers/" + URLEncoder.encode(peer.strip(), StandardCharsets.UTF_8) + "/link"),
                        link -> print("link", link));
            }
        }
        return ExitCode.OK;
    }

    /** With the layers' findings, such as a port that is taken. */
    private static void print(JsonNode diagnosis, JsonNode status) {
        diagnosis.path("checks").forEach(check -> print(check.path("topic").asString(""), check));
        List<String> said = diagnosis.findValuesAsString("sentence");
        for (JsonNode layer : status.path("layers")) {
            layer.path("findings")
                    .valueStream()
                    .filter(finding -> !said.contains(finding.path("sentence").asString("")))
                    .forEach(finding -> print(layer.path("name").asString(""), finding));
        }
    }

    private static void print(String topic, JsonNode check) {
        System.out.printf("%-10s %s%n", topic, check.path("sentence").asString(""));
        String remedy = check.path("remedy").asString("");
        if (!remedy.isEmpty()) {
            System.out.printf("%-10s -> %s%n", "", remedy);
        }
    }
}
