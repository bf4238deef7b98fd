package org.nonos.mesh.ctl;

import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Sites and web capsules. */
final class ServiceCommands {
    private ServiceCommands() {}

    @Command(
            name = "start",
            mixinStandardHelpOptions = true,
            description = "Serves a site or web capsule at an onion address, until it is stopped.")
    static final class Start implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Mixin
        CapsuleToRun capsule = new CapsuleToRun();

        @Option(
                names = "--public",
                description = "under this node's own address: faster, but whoever knows the address knows the node")
        boolean atNode;

        @Override
        public Integer call() {
            try (NodeClient client = node.connect()) {
                JsonNode started = client.postBytes(capsule.path(client, "service") + "&atNode=" + atNode, new byte[0]);
                node.show(
                        System.out,
                        started,
                        _ -> System.out.println(
                                "http://" + started.path("address").asString("") + "/"));
            }
            return ExitCode.OK;
        }
    }

    @Command(name = "stop", mixinStandardHelpOptions = true, description = "Stops a capsule.")
    static final class Stop implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(index = "0", paramLabel = "CAPSULE", description = "the capsule's id")
        String capsule = "";

        @Override
        public Integer call() {
            return node.change("stopped", client -> client.delete("runtime/capsules/" + CapsuleCommand.id(capsule)));
        }
    }

    @Command(name = "ps", mixinStandardHelpOptions = true, description = "Lists what this node runs.")
    static final class Ps implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Override
        public Integer call() {
            try (NodeClient client = node.connect()) {
                node.showAll(
                        System.out,
                        client,
                        "runtime/capsules",
                        new Table("CAPSULE", "KIND", "SINCE", "ADDRESS"),
                        Ps::row,
                        "nothing runs");
            }
            return ExitCode.OK;
        }

        private static String[] row(JsonNode it) {
            return new String[] {
                it.path("capsuleId").asString(""),
                it.path("reported").asBoolean(true)
                        ? "reported"
                        : it.path("kind").asString(""),
                Instant.ofEpochSecond(it.path("sinceMillis").asLong(0) / 1_000).toString(),
                it.path("address").asString("")
            };
        }
    }

    @Command(
            name = "logs",
            mixinStandardHelpOptions = true,
            description = "Prints what a web capsule wrote to standard error.")
    static final class Logs implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(index = "0", paramLabel = "CAPSULE", description = "the capsule's id")
        String capsule = "";

        @Override
        public Integer call() throws IOException {
            try (NodeClient client = node.connect()) {
                CapsuleOutput.print(client, "runtime/capsules/" + CapsuleCommand.id(capsule) + "/logs", System.out);
            }
            return ExitCode.OK;
        }
    }
}
