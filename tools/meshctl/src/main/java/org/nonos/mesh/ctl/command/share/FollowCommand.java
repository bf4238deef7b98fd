package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.ctl.get.DialConsent;
import org.nonos.mesh.ctl.get.FollowOutcome;
import org.nonos.mesh.ctl.get.FollowedFolder;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.TypedDuration;
import org.nonos.mesh.ctl.view.ChangeText;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.ZoneText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Keeps a folder at a zone's newest version. */
@Command(
        name = "follow",
        mixinStandardHelpOptions = true,
        description = "Keeps a folder at the newest version of a name or link, until Ctrl-C.",
        footerHeading = "%nExample:%n",
        footer = {"  mesh follow alice -o photos --every 1h"})
public final class FollowCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Mixin
    DialConsent consent = new DialConsent();

    @Mixin
    DirectOption direct = new DirectOption();

    @Parameters(arity = "1..*", paramLabel = "NAME", description = "a name or link; - reads it from standard input")
    List<String> words = List.of();

    @Option(
            names = {"-o", "--output"},
            required = true,
            paramLabel = "DIR",
            description = "the folder; files that you add or change in it are kept")
    Path output = Path.of("");

    @Option(names = "--once", description = "update the folder once, and exit")
    boolean once;

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            converter = TypedDuration.class,
            description = "the mean time between lookups (default: 15m)")
    Duration every = Duration.ofMinutes(15);

    private boolean reported;

    @Override
    public Integer call() throws IOException, InterruptedException {
        ReadTarget target = ReadTarget.parse(TextInput.pasted(words));
        if (target.capsuleId().isPresent()) {
            throw new CtlFailure(ExitCode.USAGE, "a capsule has no versions; read it with mesh get");
        }
        try (FollowedFolder folder = new FollowedFolder(
                        output,
                        InstantSource.system(),
                        path -> System.err.println("warning: keeping " + PeerText.plain(path)
                                + ", which was changed or added here; delete it to follow the owner's"));
                ReadSession session = new ReadSession(node.own(), target, false, false, consent)) {
            session.chooseDirect(direct.chosen);
            folder.recover();
            session.preferOwnNode();
            while (true) {
                try {
                    update(folder, session, target);
                } catch (CtlFailure e) {
                    handle(e);
                }
                if (once) {
                    return ExitCode.OK;
                }
                // A fixed rhythm would let a directory recognise this reader.
                Thread.sleep(every.toMillis() / 2 + new SecureRandom().nextLong(every.toMillis()));
            }
        } catch (IOException e) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    PeerText.plain(FileTrouble.sentence(e)) + "; the same command continues the update");
        }
    }

    private void update(FollowedFolder folder, ReadSession session, ReadTarget target)
            throws IOException, InterruptedException {
        Answer<ReadJson> answer = session.open();
        ReadJson read = answer.value();
        if (!GetCommand.hasFiles(read)) {
            throw GetCommand.noFiles(read, target);
        }
        GetCommand.warn(read);
        FollowOutcome outcome = folder.update(session, read, node.showsBars());
        if (outcome.updated() || !reported) {
            System.out.println(node.json ? toJson((ObjectNode) answer.json(), outcome) : describe(read, outcome));
        }
        outcome.replaced()
                .ifPresent(path -> System.err.println("what was replaced or removed stays for up to "
                        + FollowedFolder.RETENTION.toDays() + " days in " + path));
        reported = true;
    }

    private String toJson(ObjectNode read, FollowOutcome outcome) {
        return read.put("output", output.toString())
                .put("changed", outcome.updated())
                .put("addedFiles", outcome.added())
                .put("changedFiles", outcome.changed())
                .put("removedFiles", outcome.removed())
                .put("keptFiles", outcome.kept().size())
                .toString();
    }

    private String describe(ReadJson read, FollowOutcome outcome) {
        return output + (outcome.updated() ? " is now at version " : " is already at version ") + read.version() + ", "
                + ZoneText.size(read.entries(), read.bytes())
                + (outcome.updated() ? "; " + ChangeText.of(outcome.added(), outcome.changed(), outcome.removed()) : "")
                + (outcome.kept().isEmpty()
                        ? ""
                        : "; " + ChangeText.files(outcome.kept().size()) + " of yours kept");
    }

    /** Returns if a later round may succeed. After one success, that includes faults that the owner's next version can fix. */
    private void handle(CtlFailure failure) {
        if (NodeRefusal.hasCode(failure, RefusalCode.LINK_WITHDRAWN)) {
            throw new CtlFailure(
                    failure.exitCode(),
                    failure.getMessage() + " Following has ended; " + output + " is left as it is.");
        }
        boolean temporary = ReadSession.mayPass(failure)
                || failure.exitCode() == ExitCode.UNREACHABLE
                || NodeRefusal.hasCode(failure, RefusalCode.LINK_EXPIRED);
        boolean refused = failure.exitCode() == ExitCode.DENIED || NodeRefusal.hasCode(failure, RefusalCode.DENIED);
        if (once || refused || !(temporary || reported)) {
            throw failure;
        }
        System.err.println("warning: not updated, trying again later: " + failure.getMessage());
    }
}
