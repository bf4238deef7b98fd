package org.nonos.mesh.ctl.command.node;

import java.util.concurrent.Callable;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the token only because it was asked for. */
@Command(
        name = "page",
        mixinStandardHelpOptions = true,
        description = "Prints the address of the node's web page, with a login token.",
        footerHeading = "%nExample:%n",
        footer = {"  mesh page"})
public final class PageCommand implements Callable<Integer> {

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
