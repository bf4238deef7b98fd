package org.nonos.mesh.ctl.command.network;

import java.util.Objects;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.PeerRootJson;
import org.nonos.mesh.admin.node.RootsJson;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.NodeNames;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the state roots and which peers agree. */
@Command(
        name = "state",
        mixinStandardHelpOptions = true,
        description = "Shows the hashes (Merkle roots) of this node's public state, and which peers have the"
                + " same state.")
public final class StateCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() {
        return node.askWithNames(NodeApi.roots(), StateCommand::print);
    }

    private static void print(RootsJson answer, NodeNames names) {
        Table roots = new Table("TREE", "ITEMS", "ROOT");
        roots.row("running capsules", String.valueOf(answer.running()), answer.runningRoot());
        roots.row("manifests", String.valueOf(answer.manifests()), answer.manifestsRoot());
        roots.row("receipts", String.valueOf(answer.receipts()), answer.receiptsRoot());
        roots.row("all", "", answer.root());
        roots.print(System.out, "");
        System.out.println("cycle " + answer.cycle() + ", anchor " + Sizes.brief(answer.anchor()));
        for (PeerRootJson peer : answer.peers()) {
            String line = (peer.agrees() ? "agrees    " : "differs   ") + names.of(peer.onionAddress());
            System.out.println((line + "  " + Objects.toString(peer.difference(), "")).stripTrailing());
        }
    }
}
