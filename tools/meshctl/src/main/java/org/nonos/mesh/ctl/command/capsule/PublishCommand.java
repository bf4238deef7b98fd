package org.nonos.mesh.ctl.command.capsule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.rollout.UploadedJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.command.proof.ProofOptions;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.ctl.publish.Preview;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.zone.follow.LabelName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Publishes a capsule, or shows what it would hold. Never prompts. */
@Command(
        name = "publish",
        mixinStandardHelpOptions = true,
        description = "Publishes a file or folder as a capsule. A capsule is public, names this node as its"
                + " publisher, and cannot be recalled.")
public final class PublishCommand implements Callable<Integer> {

    public static final String NOTICE = "a capsule is public, carries this node's name and cannot be recalled";

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(paramLabel = "FILE", description = "The file, folder or pipe to publish. Use - to read standard input.")
    Path file = Path.of("");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The capsule's name, at most " + CapsuleDescription.MAX_NAME_BYTES
                    + " bytes of UTF-8 (default: the file's name, shortened if necessary).")
    @Nullable
    String name;

    @Option(names = "--version-label", paramLabel = "VERSION", defaultValue = "1", description = "Default: 1.")
    String version = "1";

    @Option(
            names = "--data-shards",
            paramLabel = "N",
            defaultValue = "4",
            description = "The number of data shards that each chunk is split into. Use 4 (the default) for"
                    + " downloads over three circuits, or 6 for four circuits. Two parity shards are always added.")
    int dataShards = 4;

    @Option(
            names = "--dry-run",
            description = "List the files that would be published and their sizes, but publish nothing. No node"
                    + " needs to be running.")
    boolean dryRun;

    @Mixin
    ContentOptions content = new ContentOptions();

    @Mixin
    LabelOptions release = new LabelOptions();

    @Mixin
    CopyWaitOptions wait = new CopyWaitOptions();

    @Mixin
    ProofOptions proof = new ProofOptions();

    @Override
    public Integer call() throws IOException {
        if (file.toString().isEmpty()) {
            // An unset variable in a script must not publish the working directory.
            throw new CtlFailure(ExitCode.USAGE, "FILE is empty; name a file or folder, or . for this folder");
        }
        String label = name == null ? nameOfFile() : isFolder() ? name + FolderCapsule.ENDING : name;
        CapsuleDescription.textProblem(label, version).ifPresent(problem -> {
            throw new CtlFailure(ExitCode.USAGE, problem + " Choose a different one with --name or --version-label.");
        });
        content.check(file);
        Optional<AttachedProof> attached = attachedProof();
        Optional<LabelName> labelName = release.name();
        wait.check(labelName.isPresent());
        if (dryRun) {
            preview(label, attached);
        } else if (labelName.isPresent()) {
            publishAs(labelName.get(), label, attached);
        } else {
            publish(label, attached);
        }
        return ExitCode.OK;
    }

    private Optional<AttachedProof> attachedProof() {
        if (proof.isGiven() && (Source.isDescriptor(file) || (Files.exists(file) && !Files.isRegularFile(file)))) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "a proof is about the bytes of one file, and " + file
                            + " is a folder or a stream; publish the file or ZIP for which the proof was made");
        }
        return proof.attachTo(file);
    }

    private void preview(String label, Optional<AttachedProof> attached) throws IOException {
        try (Source source = open(_ -> {})) {
            Preview preview = source.preview(label);
            ObjectNode json = preview.toJson().asObject();
            attached.ifPresent(it ->
                    json.put("proof", Base64.getUrlEncoder().withoutPadding().encodeToString(it.encode())));
            node.show(System.out, json, () -> {
                preview.print(System.out);
                attached.ifPresent(it -> System.out.println("proof    " + it.name()));
            });
            source.warnOfOutsideResources(System.err);
            System.err.println(NOTICE);
        }
    }

    private void publish(String usualName, Optional<AttachedProof> attached) throws IOException {
        try (NodeClient client = node.connect();
                Source source = open(client::makeRoom)) {
            warn(source);
            CapsuleHeader header = new CapsuleHeader(nameFor(client, source, usualName), version, dataShards, attached);
            node.show(
                    System.out,
                    upload(source, bar -> source.upload(client, header::publish, bar)),
                    PublishCommand::print);
        }
    }

    private void publishAs(LabelName labelName, String usualName, Optional<AttachedProof> attached) throws IOException {
        try (NodeClient client = node.connect()) {
            PublishedLabel label = PublishedLabel.begin(client, labelName, release);
            Answer<UploadedJson> uploaded = uploadFor(client, label, usualName, attached);
            CapsuleJson capsule = uploaded.value().capsule();
            // The patches come first, so that the seeds for which --wait waits can use them.
            Optional<String> patchProblem = label.makePatches(capsule.capsuleId(), node.showsBars());
            List<String> copies = wait.await(client, labelName, capsule, node.showsBars());
            LabelOutcome outcome = pointAt(label, capsule.capsuleId(), patchProblem);
            node.show(
                    System.out,
                    outcome.addTo(uploaded.json().asObject()).putPOJO("copies", copies),
                    () -> print(uploaded.value()));
            outcome.report();
        }
    }

    /** Without a patch, followers reuse content only if the name stays, so a folder takes the name of the label's previous folder. */
    private Answer<UploadedJson> uploadFor(
            NodeClient client, PublishedLabel label, String usualName, Optional<AttachedProof> attached)
            throws IOException {
        AtomicLong expectedBytes = new AtomicLong(-1);
        try (Source source = open(expectedBytes::set)) {
            warn(source);
            label.check(
                    source.length() < 0 ? expectedBytes.get() : source.length(),
                    isFolder() ? OptionalInt.of(source.fileCount()) : OptionalInt.empty());
            Optional<String> inherited =
                    label.capsuleName().filter(it -> name == null && isFolder() && it.endsWith(FolderCapsule.ENDING));
            String chosen = inherited.isPresent() ? inherited.get() : nameFor(client, source, usualName);
            label.capsuleName()
                    .filter(it -> !it.equals(chosen))
                    .ifPresent(it -> System.err.println("note: the previous version was named \""
                            + PeerText.plain(isFolder() ? it.replace(FolderCapsule.ENDING, "") : it)
                            + "\"; keep one name with --name, so that followers can reuse it even without a patch"));
            CapsuleHeader header = new CapsuleHeader(chosen, version, dataShards, attached);
            return upload(source, bar -> label.upload(header, source, bar));
        }
    }

    private static LabelOutcome pointAt(PublishedLabel label, String capsuleId, Optional<String> patchProblem) {
        try {
            return label.pointAt(capsuleId, patchProblem);
        } catch (CtlFailure e) {
            throw new CtlFailure(
                    e.exitCode(),
                    "the capsule " + capsuleId + " is published, but setting the label failed: " + e.getMessage());
        }
    }

    private static void warn(Source source) throws IOException {
        Preview.printOmitted(source.omitted(), System.err);
        source.warnOfOutsideResources(System.err);
    }

    private Answer<UploadedJson> upload(Source source, Function<LongConsumer, Answer<?>> send) {
        System.err.println(NOTICE);
        ProgressBar bar = bar("publishing");
        bar.expect(source.length());
        try {
            return Answer.read(send.apply(bar).json(), UploadedJson.class);
        } finally {
            bar.clear();
        }
    }

    private String nameFor(NodeClient client, Source source, String label) throws IOException {
        if (!source.mayBeServed()) {
            return label;
        }
        SiteName names = SiteName.of(client, file);
        return name == null ? names.choose(label) : names.take(label);
    }

    private Source open(LongConsumer room) {
        ProgressBar bar = bar("checking  ");
        Source.Checks checks = new Source.Checks(node.secrets(), room.andThen(bar::expect), bar);
        try {
            return content.open(file, checks, release.as != null && !dryRun);
        } catch (IOException e) {
            throw new CtlFailure(ExitCode.NOT_FOUND, "cannot read " + FileTrouble.sentence(e));
        } finally {
            bar.clear();
        }
    }

    private ProgressBar bar(String label) {
        return new ProgressBar(System.err, Terminal.isInteractive() && !node.json, label);
    }

    private boolean isFolder() {
        return Files.isDirectory(file);
    }

    private static void print(UploadedJson answer) {
        CapsuleJson capsule = answer.capsule();
        System.out.println("capsule  " + capsule.capsuleId());
        System.out.println("size     " + Sizes.bytes(capsule.length()) + " in " + Sizes.chunks(capsule.chunks()));
        if (answer.receipt() != null) {
            System.out.println("receipt  " + answer.receipt().receiptId());
        }
        if (capsule.proof() != null) {
            System.out.println("proof    " + capsule.proof().name());
        }
    }

    private String nameOfFile() {
        String whole = Source.isDescriptor(file)
                ? ""
                : file.toAbsolutePath().normalize().getFileName() + (isFolder() ? FolderCapsule.ENDING : "");
        String fitting = CapsuleDescription.nameOfFile(whole);
        if (!fitting.equals(whole)) {
            System.err.println("naming the capsule \"" + fitting + "\"; --name gives it another name");
        }
        return fitting;
    }
}
