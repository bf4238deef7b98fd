package org.nonos.mesh.ctl.command.share;

import java.util.List;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.zone.NameJson;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.command.capsule.FollowOptions;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.Petname;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Petnames. */
@Command(
        name = "name",
        mixinStandardHelpOptions = true,
        description = "Manages your own short names for links. No other node learns these names.",
        footerHeading = "%nExample:%n",
        footer = {"  mesh name add alice LINK"})
public final class NameCommand {

    @Command(name = "add", mixinStandardHelpOptions = true, description = "Gives a link a name.")
    int add(
            @Mixin NodeOptions node,
            @Parameters(
                            index = "0",
                            paramLabel = "NAME",
                            description =
                                    "The new name, of up to 32 characters. It may contain a-z, 0-9 and hyphens, but cannot"
                                            + " begin or end with a hyphen.")
                    String name,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "LINK",
                            description = "A link or an existing name. Use - to read it from standard input.")
                    List<String> link,
            @Option(
                            names = {"--force", "--replace"},
                            description = "Replace the name if it already refers to another link.")
                    boolean force) {
        Call<NameJson> call = ReadApi.addName(name(name), TextInput.pasted(link), force);
        return node.withNode(_ -> {
            int status = node.ask(
                    call,
                    added -> System.out.println("added; you can now use " + added.name() + " in place of the link"));
            warnOfFollows(node, name(name), "They now follow the zone of the new link");
            return status;
        });
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the names with their links.")
    int list(@Mixin NodeOptions node) {
        return node.withClient(client -> {
            node.showAll(
                    System.out,
                    client,
                    ReadApi.names(),
                    new Table("NAME", "LINK"),
                    it -> new String[] {it.name(), it.link()},
                    "you have no names yet; add one with mesh name add NAME LINK");
        });
    }

    @Command(name = "remove", mixinStandardHelpOptions = true, description = "Removes a name.")
    int remove(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NAME", description = "The name to remove, as shown by mesh name list.")
                    String name) {
        return node.withNode(_ -> {
            int status = node.change("removed", ReadApi.removeName(name(name)));
            warnOfFollows(node, name(name), "They get no further versions until you add the name again");
            return status;
        });
    }

    /** A follow looks its zone's name up each time, unless it was given a link. */
    private static void warnOfFollows(NodeOptions node, String name, String consequence) {
        String follows = FollowOptions.listIfRunning(node).stream()
                .map(FollowJson::name)
                .filter(it -> it.endsWith("." + name))
                .distinct()
                .collect(Collectors.joining(", "));
        if (!follows.isEmpty()) {
            System.err.println("warning: these follows use that name: " + PeerText.plain(follows) + ". " + consequence
                    + ", unless they have a link of their own; mesh capsule stop ends a follow");
        }
    }

    /** Checked here, so that a link typed in a name's place does not become part of a URL. */
    static String name(String typed) {
        return valid(Petname.parse(typed)).text();
    }

    static <T> T valid(Decoded<T> typed) {
        return switch (typed) {
            case Decoded.Ok<T>(T value) -> value;
            case Decoded.Refused<T> refused -> throw new CtlFailure(ExitCode.USAGE, refused.detail());
        };
    }
}
