package org.nonos.mesh.ctl.command.rollout;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.token.CreatedTokenJson;
import org.nonos.mesh.admin.token.PublishTokenApi;
import org.nonos.mesh.admin.token.PublishTokenJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates, lists and revokes the tokens of CI jobs and capsule managers. */
@Command(
        name = "token",
        mixinStandardHelpOptions = true,
        description =
                "Manages tokens with limited rights. That of a CI job can publish under one label and read that label's status, and can do nothing else.")
public final class TokenCommand {

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Creates a token and prints it. The node cannot show it again.")
    int create(
            @Mixin NodeOptions node,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "LABEL.ZONE",
                            description = "The token can publish under this label, such as stable.shop.")
                    @Nullable
                    String label,
            @Option(
                            names = "--manager",
                            description =
                                    "Instead of a label: create a token for a program that fetches, runs and attests capsules beside the node.")
                    boolean manager,
            @Option(
                            names = "--download",
                            description =
                                    "Create a token that does not publish, but downloads the releases of a label that this node follows.")
                    boolean download,
            @Option(
                            names = "--description",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "Show this note in the list, for example to say who has the token.")
                    String description) {
        if (manager == (label != null) || (manager && download)) {
            throw new CtlFailure(ExitCode.USAGE, "give either a label, such as stable.shop, or --manager");
        }
        Call<CreatedTokenJson> call = label == null
                ? PublishTokenApi.createForManager(description)
                : download
                        ? PublishTokenApi.createForDownloads(
                                RolloutCommand.name(label).text(), description)
                        : PublishTokenApi.create(RolloutCommand.name(label).text(), description);
        return node.withClient(client -> {
            node.show(System.out, client.exchange(call), TokenCommand::printCreated);
            if (download
                    && client.send(FollowApi.list()).items().stream()
                            .noneMatch(it -> it.name().equalsIgnoreCase(label))) {
                System.err.println(
                        "warning: this node does not follow that label, so the token reads nothing until it does");
            }
        });
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the tokens, without their secrets.")
    int list(@Mixin NodeOptions node) {
        return node.withClient(client ->
                node.show(System.out, client.exchange(PublishTokenApi.list()), page -> printAll(page.items())));
    }

    @Command(
            name = "revoke",
            mixinStandardHelpOptions = true,
            description = "Revokes a token at once. The releases that it has published stay.")
    int revoke(
            @Mixin NodeOptions node,
            @Parameters(
                            paramLabel = "ID",
                            description = "Revoke the token that has this id in mesh rollout token list.")
                    String typed) {
        String id = TypedText.word(typed);
        // A secret that is given by mistake must not reach a URL, which proxies log.
        if (!id.matches("\\p{XDigit}{12}")) {
            throw new CtlFailure(
                    ExitCode.USAGE, "a token's id has 12 hexadecimal digits; mesh rollout token list shows the ids");
        }
        return node.withClient(client -> node.show(
                System.out,
                client.exchange(PublishTokenApi.revoke(id)),
                _ -> System.out.println("The token " + id + " is revoked.")));
    }

    private static void printCreated(CreatedTokenJson created) {
        System.out.println(created.secret());
        System.err.println(
                created.token().label().isEmpty()
                        ? "This token is for a capsule manager, and is shown only once. The manager sends it as its bearer token."
                        : "This token can " + created.token().scope() + " under "
                                + created.token().label()
                                + ", and is shown only once. Give it to the job as " + NodeOptions.TOKEN_VARIABLE
                                + ".");
        System.err.println(
                "To end it, run: mesh rollout token revoke " + created.token().tokenId());
    }

    private static void printAll(List<PublishTokenJson> tokens) {
        if (tokens.isEmpty()) {
            System.out.println("There are no tokens; mesh rollout token create LABEL.ZONE makes one.");
            return;
        }
        Table table = new Table("ID", "LABEL", "CREATED", "DESCRIPTION");
        tokens.forEach(it -> table.row(
                it.tokenId(),
                it.label().isEmpty()
                        ? "(manager)"
                        : it.label() + (it.scope().equals(PublishTokenJson.DOWNLOAD) ? " (download)" : ""),
                ZoneText.time(it.createdAtMillis()),
                TypedText.LAYOUT.matcher(it.description()).replaceAll("?")));
        table.print(System.out, "");
    }
}
