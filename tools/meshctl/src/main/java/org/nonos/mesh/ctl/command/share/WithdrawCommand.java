package org.nonos.mesh.ctl.command.share;

import java.util.List;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.ctl.option.NodeOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Ends a link. */
@Command(
        name = "withdraw",
        mixinStandardHelpOptions = true,
        description =
                "Ends a link that you have shared, tells the mirrors to delete its files, and ends the serving of its releases.",
        footerHeading = "%nExamples:%n",
        footer = {"  mesh withdraw LINK", "  mesh withdraw blog"})
public final class WithdrawCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(arity = "1..*", paramLabel = "ZONE", description = ZoneCommand.ZONE)
    List<String> words = List.of();

    @Override
    public Integer call() {
        return ZoneCommand.change(
                node,
                () -> ZoneApi.withdraw(ZoneCommand.id(node, TextInput.pasted(words))),
                _ ->
                        "withdrawn; mirrors delete the files when they learn of it. Copies that readers have made cannot be recalled");
    }
}
