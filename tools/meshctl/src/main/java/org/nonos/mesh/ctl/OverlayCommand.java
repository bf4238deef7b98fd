package org.nonos.mesh.ctl;

import java.time.Instant;
import java.util.concurrent.Callable;
import org.nonos.mesh.ctl.client.NodeClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** Shows how the node stands with Tor or Anyone. */
@Command(
        name = "overlay",
        mixinStandardHelpOptions = true,
        description = "Shows the Tor or Anyone daemon, this node's address there, and the links and services over it.")
final class OverlayCommand implements Callable<Integer> {

    static final String NONE =
            "the node runs without an overlay; mesh up --overlay tor or --overlay anyone gives it one";

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() {
        try (NodeClient client = node.connect()) {
            node.show(System.out, client.get("overlay"), OverlayCommand::print);
        }
        return ExitCode.OK;
    }

    private static void print(JsonNode overlay) {
        String network = overlay.path("network").asString("");
        if (network.isEmpty()) {
            System.out.println(NONE);
        } else {
            String trouble = overlay.path("trouble").asString("");
            long since = overlay.path("reachableSinceMillis").asLong(0);
            System.out.println("network    " + network
                    + (overlay.path("only").asBoolean(false)
                            ? ", and no other way in or out"
                            : ", besides direct links"));
            System.out.println("daemon     " + overlay.path("control").asString("") + ", "
                    + (trouble.isEmpty() ? "version " + overlay.path("version").asString("") : trouble));
            System.out.println("address    " + overlay.path("address").asString(""));
            System.out.println(
                    "reachable  " + (since == 0 ? "not yet" : "since " + Instant.ofEpochSecond(since / 1_000)));
        }
        System.out.println("links      " + overlay.path("links").asInt(0) + " over an overlay or a bridge");
        overlay.path("services")
                .forEach(service -> System.out.println("service    " + service(service)
                        + (service.path("reachable").asBoolean(false) ? "" : " (not published yet)")));
    }

    static String service(JsonNode service) {
        String address = service.path("address").asString("");
        return (address.isEmpty()
                        ? "an address that the daemon will give"
                        : address + ":" + service.path("port").asInt(0))
                + " reaches 127.0.0.1:" + service.path("targetPort").asInt(0);
    }
}
