package org.nonos.mesh.ctl.command.capsule;

import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.admin.run.RunningJson;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
                Answer<RunningJson> started = client.exchange(
                        capsule.required.on(RunApi.serve(capsule.fetch(client), capsule.allowed, atNode)));
                node.show(System.out, started, it -> System.out.println("http://" + it.address() + "/"));
                String replaced = started.value().replacedCapsuleId();
                if (replaced != null) {
                    System.err.println(
                            "this replaces capsule " + replaced
                                    + ", which has the same name and publisher; to serve both, start that one again and publish this one with another --name");
                }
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
            return node.change("stopped", RunApi.stopCapsule(CapsuleCommand.id(capsule)));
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
                        RunApi.running(),
                        new Table("CAPSULE", "KIND", "SINCE", "ADDRESS"),
                        Ps::row,
                        "nothing runs");
            }
            return ExitCode.OK;
        }

        private static String[] row(RunningJson it) {
            return new String[] {
                it.capsuleId(),
                // Release 0.1.0 has neither field, and only reported capsules.
                it.reported() || it.kind().isEmpty() ? "reported" : it.kind(),
                Instant.ofEpochSecond(it.sinceMillis() / 1_000).toString(),
                it.address()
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
                CapsuleOutput.print(client, RunApi.log(CapsuleCommand.id(capsule)), System.out);
            }
            return ExitCode.OK;
        }
    }
}
