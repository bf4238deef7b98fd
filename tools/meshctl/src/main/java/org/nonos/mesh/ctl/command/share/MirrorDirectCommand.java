package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.zone.DirectMirrorJson;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.protocol.identity.NodeId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Remembers {@code --direct} for one mirror. */
@Command(
        name = "direct",
        mixinStandardHelpOptions = true,
        description = "Makes --direct the default for a mirror. Without NODE, it lists the mirrors for which"
                + " that is the default.")
final class MirrorDirectCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "NODE",
            description = "The mirror's node address, as shown by mesh mirror list or mesh get --direct.")
    @Nullable
    String mirror;

    @Option(names = "--off", description = "Reach this mirror through relays again.")
    boolean off;

    @Override
    public Integer call() throws IOException {
        if (mirror == null) {
            if (off) {
                throw new CtlFailure(ExitCode.USAGE, "--off needs the mirror's address; mesh mirror direct lists them");
            }
            return node.withNode(_ -> node.withClient(this::list));
        }
        String address = NameCommand.valid(NodeId.parse(mirror)).onionAddress().text();
        return node.withNode(_ -> off
                ? node.change("this mirror is now reached through relays", MirrorApi.forgetDirect(address))
                : node.change(
                        "share, get and follow now use this mirror directly: it sees your node, its IP address and which zones you transfer; --no-direct makes an exception",
                        MirrorApi.rememberDirect(address)));
    }

    private void list(NodeClient client) {
        List<DirectMirrorJson> all = client.list(MirrorApi.direct()).toList();
        JsonNode json = JsonMapper.shared().valueToTree(all);
        node.show(System.out, json, () -> {
            all.forEach(it -> System.out.println(it.node()));
            if (all.isEmpty()) {
                System.out.println("no mirror is used directly by default");
            }
        });
    }
}
