package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.get.DialConsent;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.get.ZoneDownload;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.run.OwnNode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.install.InstallFailure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Brings a node that was restored from a backup up to what its mirrors have. */
@Command(
        name = "recover",
        mixinStandardHelpOptions = true,
        description = "Fetches the newest version of each of your named zones after you have restored a"
                + " backup, so that you can update them again.")
final class RecoverCommand implements Callable<Integer> {
    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(
            paramLabel = "NAME",
            description = "The zones to recover (default: all, including those created after the backup).")
    List<String> names = List.of();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "DIR",
            description = "Also write each zone's files to DIR/NAME. Later updates are then shared from there.")
    @Nullable
    Path output;

    private boolean complete = true;

    @Override
    public Integer call() {
        return node.withNode(running -> {
            running.awaitPeers();
            try (NodeClient client = node.connect()) {
                ObjectNode result = client.json();
                ArrayNode items = result.putArray("items");
                for (String name : names.isEmpty()
                        ? allNames(client)
                        : names.stream().map(NameCommand::name).toList()) {
                    recover(client, name).ifPresent(it -> items.add(it.json()));
                }
                node.show(
                        System.out,
                        result,
                        () -> System.out.println("zones recovered: " + items.size()
                                + (names.isEmpty() || !items.isEmpty()
                                        ? "; make a new backup, since earlier ones do not recover zones made from now on"
                                        : "")));
                return complete ? ExitCode.OK : ExitCode.TRY_LATER;
            }
        });
    }

    private List<String> allNames(NodeClient client) {
        client.send(ZoneApi.recoverKeys()).warnings().forEach(this::warn);
        return client.list(ZoneApi.list())
                .flatMap(it -> Stream.ofNullable(it.name()))
                .sorted()
                .toList();
    }

    private Optional<Answer<ZoneJson>> recover(NodeClient client, String name) throws IOException {
        String id = client.send(ZoneApi.show(name)).zoneId();
        try {
            Answer<ZoneJson> answer = adopt(client, name, id);
            ZoneJson zone = answer.value();
            String place = output == null || zone.knownState() == ZoneJson.State.LABELS
                    ? ""
                    : ", in " + write(client, name, output.resolve(name));
            System.err.println(
                    name + ": version " + zone.version() + ", " + ZoneText.size(zone.entries(), zone.bytes()) + place);
            zone.warnings().forEach(it -> System.err.println("warning: " + name + ": " + PeerText.plain(it)));
            ZoneText.printUnheardLabels(zone, "warning: " + name + ": ", System.err);
            return Optional.of(answer);
        } catch (CtlFailure | InstallFailure thrown) {
            CtlFailure e = CtlFailure.of(thrown);
            if (names.isEmpty() && NodeRefusal.hasCode(e, RefusalCode.LINK_WITHDRAWN)) {
                System.err.println(name + ": " + e.getMessage());
            } else {
                warn(name + ": " + e.getMessage());
            }
            return Optional.empty();
        }
    }

    private Answer<ZoneJson> adopt(NodeClient client, String name, String id) {
        try (ProgressBar bar = ProgressBar.logging(node.showsBars(), "fetching " + name)) {
            Thread progress = Thread.ofVirtual().start(() -> showProgress(client, id, bar));
            try {
                return client.exchange(ZoneApi.adopt(id));
            } finally {
                progress.interrupt();
            }
        }
    }

    private static void showProgress(NodeClient client, String id, ProgressBar bar) {
        try {
            for (Polling polling = Polling.every(500); ; polling.pause()) {
                bar.accept(client.send(ZoneApi.history(id)).storedBytes());
            }
        } catch (CtlFailure interrupted) {
            // The call that it accompanies has ended.
        }
    }

    private Path write(NodeClient client, String name, Path folder) throws IOException {
        try (ReadSession session = new ReadSession(
                new OwnNode(node.data, true, node::connect), ReadTarget.parse(name), true, false, new DialConsent())) {
            ReadJson read = session.open().value();
            boolean single = read.knownKind() == ReadJson.Kind.FILE;
            Path path = (single ? folder.resolve(read.path()) : folder)
                    .toAbsolutePath()
                    .normalize();
            SourceJson source = client.send(ZoneApi.source(name));
            if (Files.exists(path)) {
                if (source.paths().equals(List.of(path.toString()))) {
                    return path;
                }
                throw new CtlFailure(
                        ExitCode.FAILED, path + " exists, and is left as it is; name another folder with -o");
            }
            Files.createDirectories(Objects.requireNonNull(path.getParent()));
            ZoneDownload.save(
                    new GetOutput(path, false, false, node).destination(name, !single),
                    session,
                    read,
                    node.showsBars());
            client.send(ZoneApi.setSource(
                    name, new SourceJson(List.of(path.toString()), source.excludes(), source.noTimes())));
            return path;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private void warn(String sentence) {
        complete = false;
        System.err.println("warning: " + PeerText.plain(sentence));
    }
}
