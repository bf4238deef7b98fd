package org.nonos.mesh.ctl.command.network;

import java.util.Locale;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.trust.ClassJson;
import org.nonos.mesh.admin.trust.ExplanationJson;
import org.nonos.mesh.admin.trust.RingJson;
import org.nonos.mesh.admin.trust.ScoreJson;
import org.nonos.mesh.admin.trust.TrustApi;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.NodeNames;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Scores of all known nodes, or one node's with its reasons. */
@Command(
        name = "trust",
        mixinStandardHelpOptions = true,
        subcommands = TrustCommand.Rings.class,
        description = "Shows how much this node trusts other nodes, or explains the score of one node.")
public final class TrustCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "NODE",
            defaultValue = "",
            description = "The node whose score you want explained, as its onion address or as the list shows it.")
    String subject = "";

    @Override
    public Integer call() {
        try (NodeClient client = node.connect()) {
            NodeNames names = new NodeNames(client);
            if (subject.isEmpty()) {
                Table scores = new Table("NODE", "VERDICT", "SCORE", "TIER");
                node.showAll(System.out, client, TrustApi.scores(), scores, it -> row(it, names));
                if (!node.json && !scores.isEmpty()) {
                    System.err.println(
                            "Run mesh trust NODE to see what has been observed of a node, and what it still lacks.");
                }
            } else {
                node.show(
                        System.out, client.exchange(TrustApi.explain(names.address(subject))), TrustCommand::printOne);
            }
        }
        return ExitCode.OK;
    }

    /** The rings of proof keys that this node holds to be valid. */
    @Command(
            name = "rings",
            mixinStandardHelpOptions = true,
            description = "Shows the rings, which are the groups of nodes that hide who made an anonymous receipt.")
    static final class Rings implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Override
        public Integer call() {
            return node.ask(TrustApi.rings(), Rings::print);
        }

        private static void print(Page<RingJson> answer) {
            Table rings = new Table("RING", "EPOCH", "MEMBERS", "THRESHOLD", "");
            for (RingJson ring : answer.items()) {
                boolean cold = ring.cold();
                rings.row(
                        Sizes.brief(ring.root()),
                        String.valueOf(ring.epoch()),
                        String.valueOf(ring.members()),
                        cold ? "cold" : number(ring.threshold()),
                        ring.chosen() ? "proves with it" : "");
            }
            rings.print(System.out, "");
        }
    }

    private static String[] row(ScoreJson score, NodeNames names) {
        return new String[] {
            names.of(score.onionAddress()),
            score.banned() ? "banned" : score.verdict(),
            number(score.score()),
            String.valueOf(score.tier())
        };
    }

    private static void printOne(ExplanationJson answer) {
        System.out.println(answer.verdict() + ", score " + number(answer.score()));
        Table classes = new Table("CLASS", "ALPHA", "BETA", "MEAN", "LOWER 5 %");
        for (ClassJson row : answer.classes()) {
            classes.row(
                    row.evidenceClass(),
                    number(row.alpha()),
                    number(row.beta()),
                    number(row.mean()),
                    number(row.lowerBound()));
        }
        classes.print(System.out, "");
        for (String reason : answer.reasons()) {
            System.out.println("- " + reason);
        }
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.3f", value);
    }
}
