package org.nonos.mesh.ctl.command.share;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.DenyListFile;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.Sizes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The list of what this node refuses. Standard output has hashes only, so it can be passed on as a list. */
@Command(
        name = "deny",
        mixinStandardHelpOptions = true,
        description = "Deletes zones or capsules from this node, and refuses them from now on.")
public final class DenyCommand implements Callable<Integer> {

    /** Keeps a request well below the node's limit for bodies. */
    private static final int BATCH_ENTRIES = 500;

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(
            paramLabel = "TARGET",
            description = "What to deny: links, names, capsule ids, zone:HASH or capsule:HASH.")
    List<String> targets = new ArrayList<>();

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "Read the targets from a file, in which # starts a comment. Use - for standard input."
                    + " May be repeated.")
    List<Path> files = new ArrayList<>();

    @Option(
            names = "--list",
            description = "List the denied zones and capsules as hashes, which give no access to the content.")
    boolean list;

    @Option(names = "--undo", description = "Allow the targets again.")
    boolean undo;

    @Override
    public Integer call() {
        if (list != (targets.isEmpty() && files.isEmpty()) || (list && undo)) {
            throw new CtlFailure(
                    ExitCode.USAGE, "give the targets as arguments or with --from FILE, or use --list on its own");
        }
        if (list) {
            return node.ask(
                    MirrorApi.denied(),
                    denied -> Objects.requireNonNull(denied.entries()).forEach(System.out::println));
        }
        List<String> entries = Stream.concat(
                        targets.stream(), files.stream().flatMap(file -> DenyListFile.read(file).stream()))
                .distinct()
                .toList();
        try (NodeClient client = node.connect()) {
            ObjectNode json = client.json();
            ArrayNode hashes = json.putArray("entries");
            for (int from = 0; from < entries.size(); from += BATCH_ENTRIES) {
                List<String> batch = entries.subList(from, Math.min(entries.size(), from + BATCH_ENTRIES));
                client.exchange(undo ? MirrorApi.allow(batch) : MirrorApi.deny(batch))
                        .json()
                        .path("entries")
                        .forEach(hashes::add);
            }
            node.show(System.out, json, () -> hashes.forEach(hash -> System.out.println(hash.asString())));
            System.err.println(Sizes.count(hashes.size())
                    + (undo ? " allowed again" : " denied on this node; other nodes keep their copies"));
        }
        return ExitCode.OK;
    }
}
