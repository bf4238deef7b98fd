package org.nonos.mesh.ctl.command.capsule;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.admin.run.RunningJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.CapsuleIds;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.FollowText;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.rollout.follow.LabelName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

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
                description = "Serve it at this node's own address. This is faster, but anybody who knows the address"
                        + " can identify the node.")
        boolean atNode;

        @Mixin
        FollowOptions follow = new FollowOptions();

        @Option(
                names = "--listed",
                description = "With --follow, fetch each version publicly and offer it to other nodes. This is faster,"
                        + " but reveals which node hosts a hidden site.")
        boolean listed;

        @Option(
                names = "--probe",
                paramLabel = "PATH",
                description = "With --follow, the page that a new version must serve successfully before visitors are"
                        + " switched to it (default: /).")
        @Nullable
        String probe;

        @Option(
                names = "--listen",
                paramLabel = "[ADDRESS:]PORT",
                description =
                        "With --follow, also serve the site on this ordinary HTTP port. A port alone is on loopback, and answers only to local names and those in mesh.http-hosts; 0.0.0.0:PORT is open to other machines, and reveals which machine hosts a hidden site.")
        @Nullable
        String listen;

        @Override
        public Integer call() {
            if (follow.isGiven()) {
                try (NodeClient client = node.connect()) {
                    node.show(
                            System.out,
                            follow.start(client, capsule, atNode, listed, probe, listen),
                            it -> Stream.concat(Stream.ofNullable(it.address()), Stream.ofNullable(it.listen()))
                                    .forEach(host -> System.out.println("http://" + host + "/")));
                }
                return ExitCode.OK;
            }
            if (follow.direct().isGiven()) {
                throw new CtlFailure(
                        ExitCode.USAGE,
                        "--direct needs --follow with --listed or --public; for one capsule, run mesh capsule fetch --direct first");
            }
            if (listen != null) {
                throw new CtlFailure(
                        ExitCode.USAGE, "--listen applies only with --follow and a label such as stable.shop");
            }
            if (listed || probe != null || LabelName.parse(capsule.capsule).isOk()) {
                throw new CtlFailure(ExitCode.USAGE, "a label, --listed and --probe apply only with --follow");
            }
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

    @Command(
            name = "stop",
            mixinStandardHelpOptions = true,
            description = "Stops a running capsule, or stops following a label.")
    static final class Stop implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(
                index = "0",
                paramLabel = "CAPSULE",
                description = "The capsule's id, or a follow's name as mesh capsule ps shows it.")
        String capsule = "";

        @Override
        public Integer call() throws IOException {
            if (FolderJobs.stop(node, capsule)) {
                return ExitCode.OK;
            }
            return node.change(
                    "stopped",
                    LabelName.parse(capsule)
                            .asOptional()
                            .map(name -> FollowApi.stop(name.text()))
                            .orElseGet(() -> RunApi.stopCapsule(CapsuleIds.resolve(node, capsule))));
        }
    }

    @Command(
            name = "ps",
            mixinStandardHelpOptions = true,
            description = "Lists the capsules that this node runs and all follows, including those that write folders.")
    static final class Ps implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Override
        public Integer call() {
            try (NodeClient client = node.connect()) {
                List<FollowJson> follows = FollowOptions.list(client);
                if (node.json && !follows.isEmpty()) {
                    List<RunningJson> all = client.list(RunApi.running()).toList();
                    ObjectNode page = JsonMapper.shared().valueToTree(new Page<>(all, null, all.size()));
                    node.show(System.out, page.putPOJO("follows", follows), () -> {});
                    return ExitCode.OK;
                }
                node.showAll(
                        System.out,
                        client,
                        RunApi.running(),
                        new Table("CAPSULE", "KIND", "SINCE", "ADDRESS"),
                        Ps::row,
                        follows.isEmpty() ? "nothing runs" : "the node itself runs no site or program");
                if (!follows.isEmpty()) {
                    System.out.println();
                    FollowText.print(follows, FolderJobs.paths(client), System.out);
                    if (follows.stream().anyMatch(FollowJson::listed)
                            && client.send(CapsuleApi.storage()).seedingOff()) {
                        System.out.println(
                                "This node offers none of these versions to others, because it is metered, near its traffic limit, or told not to seed.");
                    }
                }
            }
            return ExitCode.OK;
        }

        private static String[] row(RunningJson it) {
            return new String[] {
                it.capsuleId(),
                it.reported() ? "reported" : it.kind(),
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

        @Parameters(index = "0", paramLabel = "CAPSULE", description = CapsuleIds.HELP)
        String capsule = "";

        @Override
        public Integer call() throws IOException {
            try (NodeClient client = node.connect()) {
                CapsuleOutput.print(client, RunApi.log(CapsuleIds.resolve(node, capsule)), System.out);
            }
            return ExitCode.OK;
        }
    }
}
