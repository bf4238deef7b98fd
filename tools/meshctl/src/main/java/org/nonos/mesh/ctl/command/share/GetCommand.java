package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.command.capsule.OutsideLinksOption;
import org.nonos.mesh.ctl.command.capsule.RequireOption;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.get.Withdrawal;
import org.nonos.mesh.ctl.get.ZoneDownload;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.install.Destination;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Reads a link, a name or a capsule, and announces nothing. */
@Command(
        name = "get",
        mixinStandardHelpOptions = true,
        description = "Downloads a shared link or a capsule without announcing it to other nodes. No node"
                + " needs to be running.",
        footerHeading = "%nExamples:%n",
        footer = {"  mesh get LINK -o photos", "  mesh get alice/may/1.jpg"})
public final class GetCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Mixin
    DialOption dial = new DialOption();

    @Mixin
    RequireOption required = new RequireOption();

    @Mixin
    DirectOption direct = new DirectOption();

    @Parameters(
            arity = "1..*",
            paramLabel = "TARGET",
            description = "A link, a name or a capsule id, optionally followed by /path. Use - to read it from"
                    + " standard input.")
    List<String> words = List.of();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "PATH",
            description = "Where to save the download (default: a new file or folder in the current folder). Use -"
                    + " for standard output, where a shared folder is written as a tar archive.")
    @Nullable
    Path output;

    @Option(names = "--force", description = "With -o, replace existing files that have the same names.")
    boolean force;

    @Option(
            names = "--unpack",
            description = "Unpack a capsule that is a ZIP file into a folder. It may expand to 256 MiB or to 100 times"
                    + " its size, whichever is more.")
    boolean unpack;

    @Mixin
    OutsideLinksOption outsideLinks = new OutsideLinksOption();

    @Option(names = "--stale", description = "Accept a version that has expired.")
    boolean stale;

    @Option(names = "--whole", description = "Fetch everything, so that no mirror sees which part is read.")
    boolean whole;

    @Override
    public Integer call() throws IOException, InterruptedException {
        ReadTarget target = ReadTarget.parse(TextInput.pasted(words));
        GetOutput to = new GetOutput(output, force, unpack, node);
        try (ReadSession session = new ReadSession(node.own(), target, stale, whole, dial.consent(false))) {
            session.chooseDirect(direct.chosen);
            if (target.capsuleId().isPresent()) {
                session.connect();
                new CapsuleGet(session.client(), target.capsuleId().get(), to, required, outsideLinks.isGiven())
                        .run(target.capsulePath(), whole);
            } else {
                get(session, target, to);
            }
            session.noteReducedAnonymity();
        }
        return ExitCode.OK;
    }

    private void get(ReadSession session, ReadTarget target, GetOutput to) throws IOException, InterruptedException {
        if (whole) {
            System.err.println("fetching the whole zone first");
        }
        Answer<ReadJson> answer = session.open();
        ReadJson read = answer.value();
        warn(read);
        if (read.knownKind() == ReadJson.Kind.CAPSULE) {
            new CapsuleGet(
                            session.client(),
                            Objects.requireNonNull(read.target()),
                            to,
                            required,
                            outsideLinks.isGiven())
                    .run(read.path(), whole);
            return;
        }
        required.refuseZone();
        if (unpack && read.knownKind() == ReadJson.Kind.FILE) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--unpack applies only to capsules, and this is a shared file; leave the option out");
        }
        if (!hasFiles(read)) {
            node.show(System.out, answer, _ -> {});
            throw noFiles(read, target);
        }
        to.report(
                (ObjectNode) answer.json(),
                ZoneText.size(read.entries(), read.bytes()) + ", version " + read.version(),
                save(session, read, target, to));
    }

    private Path save(ReadSession session, ReadJson read, ReadTarget target, GetOutput to)
            throws IOException, InterruptedException {
        boolean folder = read.knownKind() == ReadJson.Kind.FOLDER;
        if (to.isStream()) {
            try (Download download = session.client()
                    .download(folder ? ReadApi.archive(read.readId(), 0, 0) : ReadApi.content(read.readId()))) {
                return to.stream(read.bytes(), (stream, bar) -> stream.save(download, session.watch(bar, read)));
            } catch (CtlFailure e) {
                throw Withdrawal.orElse(session, session.explain(read, e));
            }
        }
        String unnamed = "mesh-" + Sizes.brief(String.valueOf(read.zoneId()).replace("zone:", ""));
        Destination destination =
                to.destination(read.path().isEmpty() ? target.name().orElse(unnamed) : read.path(), folder);
        ZoneDownload.save(destination, session, read, node.showsBars());
        return destination.path();
    }

    static void warn(ReadJson read) {
        if (!read.confirmed()) {
            System.err.println(
                    "warning: no other node confirmed this version; there may be a newer one, or the link may be withdrawn");
        }
        if (read.expiresAtMillis() > 0 && read.expiresAtMillis() < System.currentTimeMillis()) {
            System.err.println("warning: this version expired on " + ZoneText.time(read.expiresAtMillis()));
        }
    }

    static boolean hasFiles(ReadJson read) {
        return read.knownKind() == ReadJson.Kind.FOLDER || read.knownKind() == ReadJson.Kind.FILE;
    }

    /** Says what the name is, and what to do with it. */
    static CtlFailure noFiles(ReadJson read, ReadTarget target) {
        String proxy = "connect through the node's SOCKS port, as in curl --proxy socks5h://127.0.0.1:40513 http://"
                + read.target() + "/";
        return new CtlFailure(
                ExitCode.FAILED,
                PeerText.plain(
                        switch (read.knownKind()) {
                            case LABELS ->
                                read.labels().isEmpty()
                                        ? "this zone has neither files nor labels; ask its owner"
                                        : "this zone has no files, only the labels "
                                                + String.join(
                                                        ", ",
                                                        new TreeSet<>(
                                                                read.labels().keySet()))
                                                + "; read one with mesh get LABEL."
                                                + target.name().orElse("ADDRESS");
                            case SERVICE -> "this name is a hidden service, not files; " + proxy;
                            case NODE -> "this name is a node, not files; for what it exposes, " + proxy;

                            default -> "this name is of the kind " + read.kind() + ", which needs a newer mesh command";
                        }));
    }
}
