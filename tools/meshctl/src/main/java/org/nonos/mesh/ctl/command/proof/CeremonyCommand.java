package org.nonos.mesh.ctl.command.proof;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.ceremony.CeremoniesJson;
import org.nonos.mesh.admin.ceremony.CeremonyApi;
import org.nonos.mesh.admin.ceremony.CeremonyJson;
import org.nonos.mesh.admin.ceremony.ContributionJson;
import org.nonos.mesh.admin.ceremony.JoinJson;
import org.nonos.mesh.admin.ceremony.NewCeremonyJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.Target;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.CeremonyProgress;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.wire.Bytes32;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Making Groth16 keys together. */
@Command(
        name = "ceremony",
        mixinStandardHelpOptions = true,
        description = {
            "Makes Groth16 keys together with other nodes. A key is sound if, in each phase, one contributor was honest.",
            "Start the ceremony on one node, join it on each participating node, and watch it with"
                    + " status --follow."
        },
        subcommands = {
            CeremonyCommand.Start.class,
            CeremonyCommand.Join.class,
            CeremonyCommand.Status.class,
            CeremonyCommand.Verify.class,
            CeremonyCommand.Export.class
        })
public final class CeremonyCommand {

    private CeremonyCommand() {}

    private static String checked(String typed) {
        return TypedId.parse(typed)
                .asOptional()
                .map(Bytes32::hex)
                .orElseThrow(
                        () -> new CtlFailure(
                                ExitCode.USAGE,
                                "\"" + typed
                                        + "\" is not a ceremony id; an id has 64 hexadecimal digits, and mesh ceremony status lists them"));
    }

    /** Its onion address; what is none goes to the node as it is, which refuses it. */
    private static String participant(String typed) {
        return NodeId.parse(typed)
                .asOptional()
                .map(node -> node.onionAddress().text())
                .orElse(typed);
    }

    @Command(name = "start", mixinStandardHelpOptions = true, description = "Starts a ceremony.")
    static final class Start implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(
                paramLabel = "CIRCUIT",
                description =
                        "The proof circuit that the key is for. Run mesh ceremony status to list the known circuits.")
        String circuit = "";

        @Option(
                names = "--participant",
                required = true,
                paramLabel = "NODE",
                description = "A node that contributes. Repeat the option for each participant, in the order of their"
                        + " turns. Include this node if it should contribute.")
        java.util.List<String> participants = java.util.List.of();

        @Option(
                names = "--cycles-per-turn",
                paramLabel = "N",
                defaultValue = "30",
                description = "Skip a participant that has not contributed after this many proof cycles (default: 30).")
        int cyclesPerTurn = 30;

        @Override
        public Integer call() {
            NewCeremonyJson plan = new NewCeremonyJson(
                    circuit,
                    new ArrayList<@Nullable String>(participants.stream()
                            .map(CeremonyCommand::participant)
                            .toList()),
                    cyclesPerTurn);
            return node.ask(CeremonyApi.start(plan), answer -> {
                String id = answer.ceremonyId();
                System.out.println("ceremony  " + id);
                System.out.println("next      each participant runs: mesh ceremony join " + id);
                System.out.println("          and you watch it with: mesh ceremony status --follow " + id);
            });
        }
    }

    @Command(
            name = "join",
            mixinStandardHelpOptions = true,
            description = "Lets this node contribute when it is its turn, and shows the ceremony until it is over.")
    static final class Join implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(paramLabel = "CEREMONY", description = "The ceremony's id.")
        String ceremonyId = "";

        @Option(
                names = "--entropy",
                interactive = true,
                arity = "0..1",
                paramLabel = "TEXT",
                description = "Prompt for random text to mix with the system's randomness. The text is not stored.")
        char[] entropy = new char[0];

        @Option(names = "--detach", description = "Return immediately. The node contributes in the background.")
        boolean detach;

        @Override
        public Integer call() {
            JoinJson body = new JoinJson(true, new String(entropy));
            java.util.Arrays.fill(entropy, ' ');
            return joined(node, ceremonyId, body, !detach);
        }
    }

    @Command(
            name = "verify",
            mixinStandardHelpOptions = true,
            description = {
                "Lets this node fetch and verify every contribution, without contributing.",
                "The exit status is 0 when the ceremony is complete and every accepted contribution has"
                        + " been verified."
            })
    static final class Verify implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(paramLabel = "CEREMONY", description = "The ceremony's id.")
        String ceremonyId = "";

        @Override
        public Integer call() {
            return joined(node, ceremonyId, new JoinJson(false, null), true);
        }
    }

    private static int joined(NodeOptions node, String typedId, JoinJson body, boolean wait) {
        String ceremonyId = checked(typedId);
        try (NodeClient client = node.connect()) {
            Answer<CeremonyJson> answer = client.exchange(CeremonyApi.join(ceremonyId, body));
            if (!wait) {
                node.show(System.out, answer, CeremonyCommand::print);
                return ExitCode.OK;
            }
            return followed(node, client, ceremonyId);
        }
    }

    private static int followed(NodeOptions node, NodeClient client, String ceremonyId) {
        boolean quiet = node.json;
        Answer<CeremonyJson> end =
                CeremonyProgress.follow(client, ceremonyId, System.err, Terminal.isInteractive() && !quiet, quiet);
        node.show(System.out, end, CeremonyCommand::print);
        return end.value().knownState() == CeremonyJson.State.FAILED ? ExitCode.FAILED : ExitCode.OK;
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            description = "Lists all ceremonies. For a single ceremony, it shows who has contributed, whose turn"
                    + " it is and what happens next.")
    static final class Status implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(arity = "0..1", paramLabel = "CEREMONY", defaultValue = "", description = "The ceremony's id.")
        String ceremonyId = "";

        @Option(names = "--follow", description = "Keep showing the ceremony's progress until it ends.")
        boolean follow;

        @Override
        public Integer call() {
            try (NodeClient client = node.connect()) {
                if (ceremonyId.isEmpty()) {
                    node.show(System.out, client.exchange(CeremonyApi.list()), CeremonyCommand::list);
                } else if (follow) {
                    return followed(node, client, checked(ceremonyId));
                } else {
                    node.show(
                            System.out, client.exchange(CeremonyApi.show(checked(ceremonyId))), CeremonyCommand::print);
                }
            }
            return ExitCode.OK;
        }
    }

    @Command(name = "export", mixinStandardHelpOptions = true, description = "Writes the accepted key to a file.")
    static final class Export implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(paramLabel = "CEREMONY", description = "The ceremony's id.")
        String ceremonyId = "";

        @Option(
                names = {"-o", "--output"},
                required = true,
                paramLabel = "FILE",
                description = "The output file.")
        Path output = Path.of("");

        @Override
        public Integer call() {
            Target target = Target.of(output);
            try (NodeClient client = node.connect();
                    Download key = client.download(CeremonyApi.key(checked(ceremonyId)))) {
                target.save(key, written -> {});
            }
            return ExitCode.OK;
        }
    }

    private static void list(CeremoniesJson answer) {
        Table ceremonies = new Table("CEREMONY", "CIRCUIT", "STATE", "CONTRIBUTIONS", "NEXT");
        for (CeremonyJson ceremony : answer.items()) {
            ceremonies.row(
                    ceremony.ceremonyId(),
                    ceremony.circuit(),
                    ceremony.state(),
                    String.valueOf(ceremony.contributions().size()),
                    ceremony.next());
        }
        ceremonies.print(System.out, "");
        String circuits = String.join(", ", answer.circuits());
        System.out.println("circuits known here: " + (circuits.isEmpty() ? "none" : circuits));
    }

    private static void print(CeremonyJson ceremony) {
        System.out.println("ceremony  " + ceremony.ceremonyId());
        System.out.println("circuit   " + ceremony.circuit() + ", 2^" + ceremony.logSize() + " rows");
        System.out.println("state     " + ceremony.state());
        if (ceremony.keyId() != null) {
            System.out.println("key       " + ceremony.keyId());
        }
        Table contributions = new Table("TURN", "PHASE", "CONTRIBUTOR", "CYCLE");
        for (ContributionJson made : ceremony.contributions()) {
            contributions.row(
                    String.valueOf(made.turn()),
                    String.valueOf(made.phase()),
                    made.contributor(),
                    String.valueOf(made.cycle()));
        }
        contributions.print(System.out, "");
        System.out.println("next      " + ceremony.next());
    }
}
