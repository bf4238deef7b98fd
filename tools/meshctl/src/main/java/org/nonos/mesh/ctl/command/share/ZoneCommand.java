package org.nonos.mesh.ctl.command.share;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.RootKeyFile;
import org.nonos.mesh.ctl.file.Target;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.ReleaseOptions;
import org.nonos.mesh.ctl.option.TypedDuration;
import org.nonos.mesh.ctl.publish.PatchWait;
import org.nonos.mesh.ctl.run.OnDemandNode;
import org.nonos.mesh.ctl.view.LinkText;
import org.nonos.mesh.ctl.view.LoneNode;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.ctl.view.ReleaseText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The zones that this node owns. */
@Command(
        name = "zone",
        mixinStandardHelpOptions = true,
        description = "Shows this node's shares (zones), and manages their versions, labels and keys.",
        subcommands = {HistoryCommands.History.class, HistoryCommands.Restore.class, RecoverCommand.class})
public final class ZoneCommand {

    static final String ZONE = "The zone's name, link or id.";
    private static final String LABEL =
            "The label. Readers write it before their name for the zone, like \"git\" in git.alice.";

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the zones that this node owns.")
    int list(@Mixin NodeOptions node) {
        return node.withClient(client -> {
            node.showAll(
                    System.out,
                    client,
                    ZoneApi.list(),
                    new Table("NAME", "HOLDS", "VERSION", "STATE", "SIZE", "COPIES", "CHECKED", "UNTIL", "LINK"),
                    ZoneCommand::row,
                    "nothing is shared; mesh share PATH makes a link");
        });
    }

    private static String[] row(ZoneJson zone) {
        return new String[] {
            Objects.requireNonNullElse(zone.name(), "-"),
            ZoneText.title(zone),
            ZoneText.version(zone),
            zone.state() + (zone.warnings().isEmpty() ? "" : " (see zone show)"),
            Sizes.bytes(zone.bytes()),
            zone.mirrors().size() + " of " + zone.wantedCopies(),
            ZoneText.checked(zone),
            ZoneText.time(zone.expiresAtMillis()),
            zone.link()
        };
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Shows a zone's link, version, expiry, copies and labels.")
    int show(
            @Mixin NodeOptions node,
            @Parameters(arity = "1..*", paramLabel = "ZONE", description = ZONE) List<String> words,
            @Mixin LinkForm form) {
        return node.withNode(running -> {
            if (form.invite || form.web || form.noWeb) {
                running.awaitPeers();
            }
            try (NodeClient client = node.connect()) {
                Answer<ZoneJson> zone = form.apply(client, client.exchange(ZoneApi.find(TextInput.pasted(words))));
                LinkText.warnIfConfined(zone.value(), form.invite, System.err);
                node.show(System.out, zone, it -> ZoneText.print(it, RealmText.isClosed(client), System.out));
                LinkText.invitation(zone.value()).ifPresent(System.err::println);
                LinkText.webWarning(zone.value()).ifPresent(System.err::println);
                ZoneText.printWarnings(zone.value(), System.err);
                ZoneText.printUnheardLabels(zone.value(), "note: ", System.err);
            }
            return ExitCode.OK;
        });
    }

    @Command(
            name = "set",
            mixinStandardHelpOptions = true,
            description = "Points a label to a zone, capsule, service or node.")
    int set(
            @Mixin NodeOptions node,
            @Parameters(
                            index = "0",
                            paramLabel = "ZONE",
                            description = ZONE + " The zone is created if the name is new.")
                    String zone,
            @Parameters(index = "1", paramLabel = "LABEL", description = LABEL) String label,
            @Parameters(
                            index = "2..*",
                            arity = "1..*",
                            paramLabel = "TARGET",
                            description =
                                    "What the label points to: a link, a name, a capsule's whole or short id, or the address of a service or node.")
                    List<String> target,
            @Mixin ReleaseOptions.Missing missing,
            @Mixin ReleaseOptions.Shrink shrink,
            @Mixin ReleaseOptions.Patches patches) {
        return node.withNode(running -> {
            running.awaitPeers();
            try (NodeClient client = node.connect()) {
                Answer<ZoneJson> answer = new PatchWait(client, node.showsBars())
                        .during(ZoneApi.setLabel(
                                nameOrId(node, zone),
                                label(label),
                                TextInput.pasted(target),
                                missing.allowed,
                                shrink.allowed,
                                patches.off));
                // The link is printed even if the command then fails, because the zone and its label exist.
                node.show(System.out, answer, ZoneCommand::printSet);
                ZoneJson changed = answer.value();
                if (changed.created()) {
                    System.err.println(ZoneText.created(Objects.requireNonNull(changed.name())));
                }
                ReleaseText.patchProblem(changed.patchProblem()).ifPresent(System.err::println);
                ZoneText.lifetimeWithoutOwner(changed).ifPresent(System.err::println);
                ZoneText.printUnheardLabels(changed, "note: ", System.err);
                requireFinished(node, running, changed);
                return ExitCode.OK;
            }
        });
    }

    private static void printSet(ZoneJson zone) {
        System.out.println("set in version " + zone.version() + " of " + zone.link());
        if (!zone.undelivered()) {
            System.out.println("whoever has that link can now use what the label points to");
        }
    }

    @Command(name = "unset", mixinStandardHelpOptions = true, description = "Removes a label.")
    int unset(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "ZONE", description = ZONE) String zone,
            @Parameters(paramLabel = "LABEL", description = LABEL) String label) {
        return node.withNode(running -> {
            running.awaitPeers();
            String id = id(node, zone);
            node.change("removed", ZoneApi.removeLabel(id, label(label)));
            try (NodeClient client = node.connect()) {
                requireFinished(node, running, client.send(ZoneApi.show(id)));
            }
            return ExitCode.OK;
        });
    }

    @Command(
            name = "combine",
            mixinStandardHelpOptions = true,
            description = "Allows shared files and releases in one zone, whose link then opens both.")
    int combine(@Mixin NodeOptions node, @Parameters(paramLabel = "ZONE", description = ZONE) String zone) {
        return node.withNode(_ -> {
            try (NodeClient client = node.connect()) {
                node.show(
                        System.out,
                        client.exchange(ZoneApi.combine(id(node, zone))),
                        _ -> System.out.println("the zone may now have both shared files and releases;"
                                + " whoever has its link can read all of them"));
            }
            return ExitCode.OK;
        });
    }

    @Command(
            name = "renew",
            mixinStandardHelpOptions = true,
            description = "Extends the lifetime of a zone's current version.")
    int renew(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "ZONE", description = ZONE) String zone,
            @Option(
                            names = "--for",
                            paramLabel = "DURATION",
                            converter = TypedDuration.class,
                            description =
                                    "The new lifetime, counted from now, up to 90d (default: the previous lifetime).")
                    @Nullable
                    Duration lifetime) {
        return change(
                node,
                () -> ZoneApi.renew(id(node, zone), ShareCommand.seconds(lifetime)),
                it -> "renewed until " + ZoneText.time(it.expiresAtMillis()) + "; " + ZoneText.availability(it));
    }

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description = "Writes a zone's root key to a new file, to be kept offline.")
    int export(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "ZONE", description = ZONE) String zone,
            @Option(
                            names = "--root",
                            required = true,
                            paramLabel = "FILE",
                            description = "The new file to write the key to. The key is not encrypted.")
                    Path file,
            @Option(
                            names = "--forget",
                            description =
                                    "Delete the node's copy of the root key afterwards. You can still update the zone without it.")
                    boolean forget) {
        if (Target.isStream(file)) {
            throw new CtlFailure(ExitCode.USAGE, "--root needs a new file, so that the key is known to be on disk");
        }
        return node.withClient(client -> {
            String id = id(node, zone);
            RootKeyFile.write(
                    file,
                    Objects.requireNonNull(client.send(ZoneApi.exportRoot(id)).key()));
            if (forget) {
                client.send(ZoneApi.forgetRoot(id));
            }
            node.show(
                    System.out,
                    client.json().put("zoneId", id).put("file", file.toString()).put("hasRootKey", !forget),
                    () -> System.out.println("wrote " + file + "; whoever has it owns the zone, so keep it offline\n"
                            + (forget
                                    ? "the node has deleted its copy; earlier backups still hold one"
                                    : "the node keeps its copy; --forget deletes it")));
        });
    }

    @Command(
            name = "rotate",
            mixinStandardHelpOptions = true,
            description = "Replaces the key that signs a zone's updates, for example after it was stolen. The"
                    + " zone's address stays the same.")
    int rotate(
            @Mixin NodeOptions node,
            @Parameters(
                            paramLabel = "ZONE",
                            description = ZONE + " To take over a zone from another node, give a new name and --adopt.")
                    String zone,
            @Option(
                            names = "--root",
                            paramLabel = "FILE",
                            description = "The exported root key (default: the node's copy).")
                    @Nullable
                    Path file,
            @Option(
                            names = "--adopt",
                            description =
                                    "Keep the newest content found in the mesh, even though a thief may have written it.")
                    boolean adopt,
            @Option(
                            names = "--overwrite",
                            description = "Replace the newest content with the last version that this node wrote.")
                    boolean overwrite) {
        if (adopt && overwrite) {
            throw new CtlFailure(ExitCode.USAGE, "choose either --adopt or --overwrite");
        }
        String key = file == null ? null : RootKeyFile.read(file);
        return change(
                node,
                () -> overwrite
                        ? ZoneApi.rotateAndOverwrite(nameOrId(node, zone), key)
                        : ZoneApi.rotate(nameOrId(node, zone), key, adopt),
                it -> "rotated to version " + it.version()
                        + ". Make a new backup, and revoke any publish token that a thief may have. Pass on this link, with which new readers refuse the old key:\n"
                        + it.link());
    }

    static int change(NodeOptions node, Supplier<Call<ZoneJson>> call, Function<ZoneJson, String> done) {
        return node.withNode(running -> {
            running.awaitPeers();
            try (NodeClient client = node.connect()) {
                Answer<ZoneJson> zone = client.exchange(call.get());
                requireFinished(node, running, zone.value());
                node.show(System.out, zone, it -> System.out.println(done.apply(it)));
                return ExitCode.OK;
            }
        });
    }

    private static void requireFinished(NodeOptions node, OnDemandNode running, ZoneJson zone) {
        ZoneText.printWarnings(zone, System.err);
        if (running.isOnDemand() && !zone.warnings().isEmpty()) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "the change is stored here, but readers may not see it yet, and no node runs to try again; repeat this command later, or run mesh up");
        }
        if (zone.knownState() == ZoneJson.State.WAITING) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "the change is stored here, and waits for a mirror; keep this node running and online");
        }
        if (zone.knownState() == ZoneJson.State.WITHDRAWN && !zone.warnings().isEmpty()) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "the withdrawal is not complete; keep this node running and online, and repeat this command to check");
        }
        boolean undelivered = zone.undelivered() && (running.isOnDemand() || !warnIfAlone(node, zone));
        if (undelivered || (zone.lastsUntilMillis() != 0 && zone.lastsUntilMillis() != zone.expiresAtMillis())) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "the change is stored here, but no other node has it yet; "
                            + (running.isOnDemand()
                                    ? "no node runs to try again, so repeat this command later, or run mesh up"
                                    : "the node keeps trying, so keep it running and online"));
        }
        if (zone.incomplete()) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "the change is stored, but it is not complete; keep this node running and online");
        }
    }

    private static boolean warnIfAlone(NodeOptions node, ZoneJson zone) {
        try (NodeClient client = node.connect()) {
            return LoneNode.warnIfAlone(client, zone.lastsUntilMillis(), System.err);
        }
    }

    /** A link is a secret, so URLs have the zone's id. */
    static String id(NodeOptions node, String typed) {
        try (NodeClient client = node.connect()) {
            return client.send(ZoneApi.find(typed)).zoneId();
        }
    }

    private static String nameOrId(NodeOptions node, String typed) {
        return Petname.parse(typed).asOptional().map(Petname::text).orElseGet(() -> id(node, typed));
    }

    private static String label(String typed) {
        return NameCommand.valid(Label.parse(typed)).text();
    }
}
