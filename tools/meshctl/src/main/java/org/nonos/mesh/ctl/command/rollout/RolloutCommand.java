package org.nonos.mesh.ctl.command.rollout;

import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.rollout.LabelMoveJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.option.ApprovalOption;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.publish.PatchWait;
import org.nonos.mesh.ctl.view.ReleaseText;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rollout.follow.LabelName;
import picocli.CommandLine.Command;

/** Groups the commands that a publisher runs on the node that owns a label. */
@Command(
        name = "rollout",
        mixinStandardHelpOptions = true,
        description = "Shows, promotes and takes back the releases of a label.",
        subcommands = {
            RolloutStatusCommand.class,
            ReleaseHistoryCommand.class,
            UndoCommand.class,
            PromoteCommand.class,
            TokenCommand.class,
            RolloutAcceptCommand.class,
            RolloutForgetCommand.class
        })
public final class RolloutCommand {
    static final String LABEL = "The label and its zone, as in stable.shop.";

    /** A link that was typed by mistake is refused here, before it can become part of a URL. */
    static LabelName name(String typed) {
        return switch (LabelName.parse(typed)) {
            case Decoded.Ok<LabelName>(LabelName name) -> name;
            case Decoded.Refused<LabelName>(String _, String detail) -> throw new CtlFailure(ExitCode.USAGE, detail);
        };
    }

    /** Moves a label, and succeeds only if followers can see the move. */
    static int move(NodeOptions node, LabelName name, ApprovalOption approval, Call<LabelMoveJson> call) {
        if (node.own().remote()) {
            return move(node, name, approval, call, false);
        }
        return node.withNode(running -> {
            running.awaitPeers();
            return move(node, name, approval, call, running.isOnDemand());
        });
    }

    private static int move(
            NodeOptions node, LabelName name, ApprovalOption approval, Call<LabelMoveJson> call, boolean onDemand) {
        try (NodeClient client = node.connect()) {
            Answer<LabelMoveJson> answer = new PatchWait(client, node.showsBars()).during(call);
            LabelMoveJson move = answer.value();
            node.show(System.out, answer, it -> System.out.println(ReleaseText.moved(it)));
            ReleaseText.failedBefore(move).ifPresent(System.err::println);
            ReleaseText.undoneAlready(move).filter(_ -> !approval.isGiven()).ifPresent(System.err::println);
            ReleaseText.renewed(move).filter(_ -> approval.isGiven()).ifPresent(System.err::println);
            ReleaseText.cost(move).ifPresent(System.err::println);
            ReleaseText.patchProblem(move.patchProblem()).ifPresent(System.err::println);
            ReleaseText.newLabel(move).ifPresent(System.err::println);
            ReleaseText.pruned(move).ifPresent(System.err::println);
            if (move.zoneCreated()) {
                System.err.println(ZoneText.created(name.zone().text()));
            }
            printZoneWarnings(client, name);
            requireDelivered(move, onDemand);
            return ExitCode.OK;
        }
    }

    private static void printZoneWarnings(NodeClient client, LabelName name) {
        try {
            ZoneText.printWarnings(client.send(ZoneApi.show(name.zone().text())), System.err);
        } catch (NodeRefusal e) {
            // A publish token may not read the zone.
            if (e.exitCode() != ExitCode.DENIED) {
                throw e;
            }
        }
    }

    private static void requireDelivered(LabelMoveJson move, boolean onDemand) {
        if (move.undelivered() || move.incomplete()) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "the change is stored here, but "
                            + (move.undelivered() ? "no other node has it yet" : "it is not complete")
                            + "; you need not repeat this command, but "
                            + (onDemand ? "run mesh up" : "keep the node online")
                            + ", because the node keeps trying while it runs");
        }
    }
}
