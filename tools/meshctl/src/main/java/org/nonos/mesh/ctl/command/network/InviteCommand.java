package org.nonos.mesh.ctl.command.network;

import java.util.concurrent.Callable;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.RealmText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Makes an invitation to this node. */
@Command(
        name = "invite",
        mixinStandardHelpOptions = true,
        description = "Prints an invitation that lets another node connect to this one with mesh join.",
        footerHeading = "%nExample:%n",
        footer = {"  mesh invite"})
public final class InviteCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() {
        try (NodeClient client = node.connect()) {
            node.show(System.out, client.exchange(PeerApi.invite()), answer -> {
                System.out.println(answer.uri());
                if (answer.warning() != null) {
                    System.err.println("note: " + answer.warning());
                }
            });
            RealmText.noteKeyNeeded(client, "invitation");
        }
        return ExitCode.OK;
    }
}
