package org.nonos.mesh.ctl;

import java.util.concurrent.Callable;
import org.nonos.mesh.ctl.client.NodeClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the token only because it was asked for. */
@Command(
        name = "page",
        mixinStandardHelpOptions = true,
        description = "Prints the address of the node's web page, with a login token.")
final class PageCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() {
        try (NodeClient client = node.connect()) {
            node.show(
                    System.out,
                    client.json().put("url", client.loginUrl()),
                    () -> System.out.println(client.loginUrl()));
        }
        return ExitCode.OK;
    }
}
