package org.nonos.mesh.ctl.command.capsule;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.file.Target;
import org.nonos.mesh.ctl.option.CapsuleIds;
import org.nonos.mesh.ctl.option.FareOptions;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.TerminalPage;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.ctl.view.NodeNames;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.protocol.text.Plurals;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Publishing, listing, fetching and keeping capsules. */
@Command(
        name = "capsule",
        mixinStandardHelpOptions = true,
        description = "Publishes, fetches, stores and runs capsules, which are signed files.",
        subcommands = {
            PublishCommand.class,
            ProofExportCommand.class,
            CapsuleCommand.List.class,
            CapsuleCommand.Fetch.class,
            RunCommand.class,
            CheckCommand.class,
            ServiceCommands.Start.class,
            ServiceCommands.Stop.class,
            ConfirmCommand.class,
            ServiceCommands.Ps.class,
            ServiceCommands.Logs.class
        })
public final class CapsuleCommand {

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description =
                    "Lists the capsules that this node knows, with the date on which it published or first heard of each.")
    static final class List implements Callable<Integer> {

        private static final int MAX_LIMIT = 10_000;

        @Mixin
        NodeOptions node = new NodeOptions();

        @Option(
                names = "--patches",
                description =
                        "List the patches between releases instead. NAME gives the base of each, and VERSION its target.")
        boolean patches;

        @Option(
                names = "--publisher",
                paramLabel = "NODE",
                description = "List only this node's capsules, the newest first.")
        @Nullable
        String publisher;

        @Option(
                names = "--name",
                paramLabel = "NAME",
                description = "List only capsules of exactly this name, the newest first.")
        @Nullable
        String name;

        @Option(names = "--held", description = "List only the capsules that this node holds.")
        boolean held;

        @Option(names = "--newest", description = "List the newest capsules first, instead of ordering them by id.")
        boolean newest;

        @Option(names = "--limit", paramLabel = "COUNT", description = "List at most this many capsules, 1 to 10000.")
        @Nullable
        Integer limit;

        @Option(names = "--all", description = "List all capsules. Without this, a terminal shows the newest 50.")
        boolean all;

        @Override
        public Integer call() {
            if (all && limit != null) {
                throw new CtlFailure(ExitCode.USAGE, "--all cannot be combined with --limit");
            }
            if (patches && (publisher != null || name != null || held || newest)) {
                throw new CtlFailure(
                        ExitCode.USAGE, "--patches cannot be combined with --publisher, --name, --held or --newest");
            }
            if (limit != null && (limit < 1 || limit > MAX_LIMIT)) {
                throw new CtlFailure(
                        ExitCode.USAGE,
                        "--limit must be 1 to " + MAX_LIMIT + "; give --all instead to list all capsules");
            }
            if (name != null && name.isEmpty()) {
                throw new CtlFailure(ExitCode.USAGE, "--name is empty; leave it out to list capsules of every name");
            }
            try (NodeClient client = node.connect()) {
                Table capsules = new Table(
                        "CAPSULE", "NAME", "VERSION", "DATE", "SIZE", "HERE", "HOLDERS", "OWNERS", "VISIBILITY");
                if (limit != null) {
                    node.showFirst(System.out, client, chosen(client), limit, capsules, List::row);
                } else if (all || patches || !node.isReadByPerson()) {
                    node.showAll(System.out, client, chosen(client), capsules, List::row);
                } else {
                    TerminalPage.print(
                            System.out,
                            client.list(chosen(client).where("order", "newest")),
                            capsules,
                            List::row,
                            "Add --all to list every capsule, or --newest --limit COUNT to list more.");
                }
            }
            return ExitCode.OK;
        }

        private PagedList<CapsuleJson> chosen(NodeClient client) {
            PagedList<CapsuleJson> list = patches ? CapsuleApi.patches() : CapsuleApi.list();
            list = publisher == null ? list : list.where("publisher", new NodeNames(client).address(publisher));
            list = name == null ? list : list.where("name", name);
            list = held ? list.where("held", "true") : list;
            return newest ? list.where("order", "newest") : list;
        }

        private static String[] row(CapsuleJson capsule) {
            return new String[] {
                capsule.capsuleId(),
                capsule.name(),
                capsule.version(),
                capsule.storedAtMillis() == 0 ? "-" : ZoneText.time(capsule.storedAtMillis()),
                Sizes.bytes(capsule.length()),
                here(capsule),
                String.valueOf(capsule.holders().size()),
                capsule.owners().isEmpty() ? "-" : String.join(", ", capsule.owners()),
                capsule.withdrawn() ? "withdrawn" : capsule.visibility()
            };
        }

        private static String here(CapsuleJson capsule) {
            if (!capsule.held()) {
                return "no";
            }
            return capsule.pinnedByOperator() ? "pinned" : "yes";
        }
    }

    @Command(
            name = "fetch",
            mixinStandardHelpOptions = true,
            description =
                    "Downloads and verifies a capsule. In a closed mesh, or with --listed, the node also offers its"
                            + " copy to others.")
    static final class Fetch implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(paramLabel = "CAPSULE", description = CapsuleIds.HELP)
        String capsuleId = "";

        @Option(
                names = {"-o", "--output"},
                paramLabel = "FILE",
                description = "Also write the content to this file, replacing it atomically. Use - for standard"
                        + " output. A published folder is unpacked unless FILE ends in .zip.")
        @Nullable
        Path output;

        @Option(
                names = "--wait",
                paramLabel = "SECONDS",
                defaultValue = "15",
                description = "How many seconds to wait if this node does not know the capsule yet (default: 15). An"
                        + " announcement takes up to 2 seconds per node, and about 5 seconds more if it was missed.")
        int waitSeconds = 15;

        @Option(
                names = "--legs",
                paramLabel = "N",
                description = "The number of circuits to download over, from 1 to 4 (default: the number that the"
                        + " capsule was encoded for).")
        int legs;

        @Option(
                names = "--profile",
                paramLabel = "PROFILE",
                defaultValue = "frugal",
                description = "When to request redundant (parity) data. With frugal, the default, it is requested only"
                        + " when other data is late. With fast, it is always requested.")
        String profile = "frugal";

        @Option(
                names = "--listed",
                description =
                        "Announce this node's copy, and exchange parts with the other nodes that fetch the capsule."
                                + " They can then see that this node has it. A closed mesh and --direct imply this option.")
        boolean listed;

        @Mixin
        RequireOption required = new RequireOption();

        @Mixin
        FareOptions fare = new FareOptions();

        @Mixin
        DirectFetchOption direct = new DirectFetchOption();

        @Mixin
        OutsideLinksOption outsideLinks = new OutsideLinksOption();

        @Override
        public Integer call() {
            String id = CapsuleIds.resolve(node, capsuleId);
            fare.check(System.err);
            direct.printNotice();
            Target target = output == null ? null : Target.of(output);
            PrintStream out = target != null && target.isStandardOutput() ? System.err : System.out;
            boolean terminal = Terminal.isInteractive() && !node.json;
            try (NodeClient client = node.connect()) {
                if (target != null) {
                    target.requireSpace(knownLength(client, id));
                }
                Answer<TransferJson> done = fetch(client, id, terminal);
                if (target != null && !trySave(client, id, target, terminal)) {
                    System.err.println(
                            "note: this node's copy is damaged, so the node fetches the damaged parts again");
                    done = fetch(client, id, terminal);
                    save(client, id, target, terminal);
                }
                boolean wasHeld = CapsuleFetch.isHeld(done);
                node.show(out, done, answer -> {
                    out.println(wasHeld ? "this node holds the capsule already" : summary(answer));
                    if (answer.direct()) {
                        out.println(answer.anonymity());
                    }
                    fare.tell(out, answer);
                });
            }
            return ExitCode.OK;
        }

        private Answer<TransferJson> fetch(NodeClient client, String id, boolean terminal) {
            boolean announces = listed || direct.isGiven() || RealmText.isClosed(client);
            return new CapsuleFetch(client, id, System.err, required)
                    .run(
                            new FetchOptions(legs, profile, !announces, fare.fare, fare.atMost, direct.isGiven()),
                            waitSeconds,
                            new ProgressBar(System.err, terminal, "fetching "),
                            () -> System.err.println(
                                    announces
                                            ? "note: this fetch announces this node's copy to the mesh; mesh get does not"
                                            : "note: this node offers its copy to nobody; add --listed to help other nodes fetch the capsule"));
        }

        /** Returns false if reading has shown the node that its copy is damaged, and the output can be written again. */
        private boolean trySave(NodeClient client, String id, Target target, boolean terminal) {
            try {
                save(client, id, target, terminal);
                return true;
            } catch (CtlFailure failure) {
                if (target.isStream()
                        || failure.exitCode() == ExitCode.UNREACHABLE
                        || client.send(CapsuleApi.show(id)).held()) {
                    throw failure;
                }
                return false;
            }
        }

        /** Returns 0 if the node cannot describe the capsule yet. The fetch then waits for it, or explains the failure. */
        private static long knownLength(NodeClient client, String id) {
            try {
                return client.send(CapsuleApi.show(id)).length();
            } catch (NodeRefusal _) {
                return 0;
            }
        }

        private static String summary(TransferJson transfer) {
            return "verified " + Plurals.count(transfer.verifiedChunks(), "chunk") + ", rebuilt "
                    + transfer.rebuiltChunks() + " of them from parities, refused "
                    + Plurals.count(transfer.refusedShards(), "shard")
                    + saving(transfer)
                    + (transfer.servedBytes() == 0
                            ? ""
                            : ", served " + Sizes.bytes(transfer.servedBytes()) + " to other nodes meanwhile");
        }

        private static String saving(TransferJson transfer) {
            if (transfer.patchBytes() > 0) {
                return ", built the capsule from a patch of " + Sizes.bytes(transfer.patchBytes());
            }
            return transfer.reusedBytes() == 0
                    ? ""
                    : ", reused " + Sizes.bytes(transfer.reusedBytes()) + " of the previous version";
        }

        private void save(NodeClient client, String id, Target target, boolean terminal) {
            ProgressBar bar = new ProgressBar(System.err, terminal, "writing  ");
            try (Download download = client.download(CapsuleApi.content(id))) {
                bar.expect(download.length());
                if (download.endsWith(FolderCapsule.ENDING)) {
                    target.saveFolder(download, outsideLinks.isGiven(), bar);
                } else {
                    target.save(download, bar);
                }
            } finally {
                bar.clear();
            }
        }
    }

    @Command(name = "remove", mixinStandardHelpOptions = true, description = "Deletes this node's copy of a capsule.")
    int remove(
            @Mixin NodeOptions node,
            @Option(names = "--force", description = "Delete the copy even if a label of this node points to it.")
                    boolean force,
            @Parameters(paramLabel = "CAPSULE", description = CapsuleIds.HELP) String capsule) {
        return node.change(
                "removed from this node; others keep their copies",
                CapsuleApi.remove(CapsuleIds.resolve(node, capsule), force));
    }

    @Command(
            name = "withdraw",
            mixinStandardHelpOptions = true,
            description =
                    "Tells all holders to stop serving a capsule that this node has published. That cannot be undone.")
    int withdraw(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "CAPSULE", description = CapsuleIds.HELP) String capsule) {
        String id = CapsuleIds.resolve(node, capsule);
        try (NodeClient client = node.connect()) {
            node.show(
                    System.out,
                    client.exchange(CapsuleApi.withdraw(id)),
                    _ -> System.out.println(
                            "withdrawn; holders stop serving the capsule when they learn of it. Copies that others have made cannot be recalled"));
        }
        return ExitCode.OK;
    }

    @Command(
            name = "cancel",
            mixinStandardHelpOptions = true,
            description = "Cancels a fetch, but keeps the data that has already arrived.")
    int cancel(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "CAPSULE", description = CapsuleIds.HELP) String capsule) {
        return node.change(
                "cancelled; run mesh capsule remove to delete the data that has already arrived",
                CapsuleApi.cancelFetch(CapsuleIds.resolve(node, capsule)));
    }

    @Command(
            name = "pin",
            mixinStandardHelpOptions = true,
            description = "Protects a capsule from being deleted when the node needs space.")
    int pin(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "CAPSULE", description = CapsuleIds.HELP) String capsule) {
        return node.change("pinned", CapsuleApi.pin(CapsuleIds.resolve(node, capsule)));
    }

    @Command(
            name = "unpin",
            mixinStandardHelpOptions = true,
            description = "Allows the node to delete a capsule when it needs space.")
    int unpin(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "CAPSULE", description = CapsuleIds.HELP) String capsule) {
        return node.change("unpinned", CapsuleApi.unpin(CapsuleIds.resolve(node, capsule)));
    }
}
