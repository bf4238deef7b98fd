package org.nonos.mesh.ctl.command.capsule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.approval.ReleaseStatement;
import org.nonos.mesh.ctl.approval.ApprovalFiles;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import picocli.CommandLine.Option;

/** These options give a capsule its name, version and coding. A request for approval chooses them exactly as a publish does. */
public final class HeaderOptions {

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The capsule's name, at most " + CapsuleDescription.MAX_NAME_BYTES
                    + " bytes of UTF-8 (default: the file's name, shortened if necessary).")
    @Nullable
    String name;

    @Option(names = "--version-label", paramLabel = "VERSION", description = "Default: 1.")
    @Nullable
    String version;

    @Option(
            names = "--data-shards",
            paramLabel = "N",
            description = "The number of data shards in each group of chunks. Use 4 (the default) for"
                    + " downloads over three circuits, or 6 for four circuits. Two parity shards are always added.")
    @Nullable
    Integer dataShards;

    public boolean isGiven() {
        return name != null || version != null || dataShards != null;
    }

    public String version() {
        return Objects.requireNonNullElse(version, "1");
    }

    public int dataShards() {
        return Objects.requireNonNullElse(dataShards, CapsuleApi.DEFAULT_DATA_SHARDS);
    }

    /** Returns the name that the capsule gets unless a label or another site suggests a different one. */
    public String usualName(Path file) {
        String usual = name == null ? nameOfFile(file) : name + endingOf(file);
        CapsuleDescription.textProblem(usual, version()).ifPresent(problem -> {
            throw new CtlFailure(ExitCode.USAGE, problem + " Choose a different one with --name or --version-label.");
        });
        return usual;
    }

    /** Takes the values that were not given from the approvals, refuses those that contradict them, and returns the capsule's name. */
    String adopt(ReleaseStatement statement, Path file) {
        ReleaseContent approved = statement.content();
        version = Objects.requireNonNullElse(version, approved.version());
        dataShards = Objects.requireNonNullElse(dataShards, approved.dataShards());
        ReleaseContent asked = new ReleaseContent(
                approved.length(),
                dataShards(),
                approved.shardRoot(),
                name == null ? approved.name() : usualName(file),
                version());
        ApprovalFiles.check(() -> statement.requireContent(asked));
        return approved.name();
    }

    /** Without a patch, followers reuse content only if the name stays, so a folder takes the name of the label's previous folder. */
    public String choose(NodeClient client, Path file, Source source, String usualName, Optional<String> previous)
            throws IOException {
        boolean folder = Files.isDirectory(file);
        Optional<String> inherited = previous.filter(it -> name == null && folder && it.endsWith(FolderCapsule.ENDING));
        String chosen = inherited.orElse(usualName);
        if (inherited.isEmpty() && source.mayBeServed()) {
            SiteName names = SiteName.of(client, file);
            chosen = name == null ? names.choose(usualName) : names.take(usualName);
        }
        previous.filter(Predicate.not(chosen::equals))
                .ifPresent(it -> System.err.println("note: the previous version was named \""
                        + PeerText.plain(folder ? it.replace(FolderCapsule.ENDING, "") : it)
                        + "\"; keep one name with --name, so that followers can reuse it even without a patch"));
        return chosen;
    }

    private static String endingOf(Path file) {
        return Files.isDirectory(file) ? FolderCapsule.ENDING : "";
    }

    private static String nameOfFile(Path file) {
        String whole = Source.isDescriptor(file)
                ? ""
                : file.toAbsolutePath().normalize().getFileName() + endingOf(file);
        String fitting = CapsuleDescription.nameOfFile(whole);
        if (!fitting.equals(whole)) {
            System.err.println("naming the capsule \"" + fitting + "\"; --name gives it another name");
        }
        return fitting;
    }
}
