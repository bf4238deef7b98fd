package org.nonos.mesh.ctl.command.network;

import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.run.ClosedRealm;
import org.nonos.mesh.ctl.run.NodeSetup;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.protocol.realm.RealmKeys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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

    @Option(
            names = "--with-key",
            description =
                    "In a closed mesh, also print the mesh's name and key, which mesh join then stores. Pass this output on only in private.")
    boolean withKey;

    @Override
    public Integer call() {
        if (withKey && (node.json || node.isElsewhere())) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--with-key prints text from this machine's key file; leave out --json, --url and --token-file");
        }
        try (NodeClient client = node.connect()) {
            Optional<ClosedRealm> realm = withKey ? Optional.of(closedRealm(client)) : Optional.empty();
            node.show(System.out, client.exchange(PeerApi.invite()), answer -> {
                System.out.println(answer.uri());
                realm.map(ClosedRealm::secretText).ifPresent(System.out::println);
                if (answer.warning() != null) {
                    System.err.println("note: " + answer.warning());
                }
            });
            if (withKey) {
                System.err.println(
                        "warning: whoever has this text can join the mesh and read its capsules, until you replace the key");
            } else {
                RealmText.noteKeyNeeded(client, "invitation");
            }
        }
        return ExitCode.OK;
    }

    /** No REST call returns a key, so only a user who can read the key's file can pass it on. */
    private ClosedRealm closedRealm(NodeClient client) {
        if (!RealmText.isClosed(client)) {
            throw new CtlFailure(ExitCode.FAILED, "this mesh is open, so it has no key; leave --with-key out");
        }
        return NodeSetup.of(node.data)
                .keyFile()
                .map(it -> ClosedRealm.read(client.send(NodeApi.status()).realm(), it))
                .filter(it -> !Collections.disjoint(
                        it.fingerprints(), client.send(NodeApi.realm()).keys()))
                .orElseThrow(() -> new CtlFailure(
                        ExitCode.CONFIG,
                        "the settings name no file with a key that the node uses; check " + RealmKeys.SETTING));
    }
}
