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
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.rollout.ApprovalJson;
import org.nonos.mesh.admin.rollout.UploadedJson;
import org.nonos.mesh.approval.Approvals;
import org.nonos.mesh.ctl.approval.ApprovalText;
import org.nonos.mesh.ctl.approval.ReleaseCopy;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.command.proof.ProofOptions;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.publish.Preview;
import org.nonos.mesh.ctl.publish.ReadPolicy;
import org.nonos.mesh.ctl.publish.ReleaseCache;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.ctl.run.RealmKeySetting;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.ctl.view.ReleaseText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.zone.Label;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Publishes a capsule, or shows what it would hold. Never prompts. */
@Command(
        name = "publish",
        mixinStandardHelpOptions = true,
        description =
                "Publishes a file or folder as a capsule that names this node as its publisher. With --as, the capsule is a release that only the holders of the zone's link can read. Without --as, it is public.")
public final class PublishCommand implements Callable<Integer> {

    public static final String NOTICE =
            "this capsule is public: every node of the mesh can read it, and it carries this node's name";

    private static final String PRIVATE_NOTICE =
            "this release is private: only those who have the zone's link can list or read it";

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(paramLabel = "FILE", description = "The file, folder or pipe to publish. Use - to read standard input.")
    Path file = Path.of("");

    @Mixin
    HeaderOptions header = new HeaderOptions();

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
        Optional<LabelName> labelName = release.name();
        Optional<Approvals> approvals = release.approval.merged();
        String label = approvals.map(it -> header.adopt(it.statement(), file)).orElseGet(() -> header.usualName(file));
        content.check(file);
        Optional<AttachedProof> attached = attachedProof();
        wait.check(labelName.isPresent());
        if (approvals.isPresent()) {
            Label approved = approvals.get().statement().label();
            if (labelName.filter(it -> !it.label().equals(approved)).isPresent() && dryRun) {
                throw new CtlFailure(
                        ExitCode.UNPROVEN,
                        "the approvals are for the label " + approved.text() + ", and not for "
                                + labelName.orElseThrow().text() + "; request approvals for this label");
            }
            requireApproved(approvals.get());
        }
        if (dryRun) {
            preview(label, attached);
        } else if (labelName.isPresent()) {
            publishAs(labelName.get(), label, attached);
        } else {
            publish(label, attached);
        }
        return ExitCode.OK;
    }

    /** Copies of a public capsule cannot be recalled, so it is compared before its upload. A stream can be read only once, so only the node compares it. */
    private void requireApproved(Approvals approvals) {
        if (Source.isDescriptor(file) || !(isFolder() || Files.isRegularFile(file))) {
            return;
        }
        try (Source source = open(_ -> {})) {
            approvals
                    .statement()
                    .content()
                    .differenceOf(ReleaseCopy.of(source, approvals).content())
                    .ifPresent(it -> {
                        throw new CtlFailure(
                                ExitCode.UNPROVEN,
                                "nothing was published, because " + it + "; mesh approval show REQUEST " + file
                                        + " lists what differs");
                    });
        }
    }

    private CapsuleHeader headerOf(String name, Optional<AttachedProof> attached) {
        return new CapsuleHeader(name, header.version(), header.dataShards(), attached);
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
            boolean closed =
                    RealmKeySetting.find(node.data).isPresent() && !node.own().remote();
            printNotice(closed, release.as != null && !release.isPublic && !closed);
        }
    }

    private void publish(String usualName, Optional<AttachedProof> attached) throws IOException {
        try (NodeClient client = node.connect();
                Source source = open(client::makeRoom)) {
            warn(source);
            CapsuleHeader chosen = headerOf(header.choose(client, file, source, usualName, Optional.empty()), attached);
            node.show(
                    System.out,
                    upload(
                            source,
                            RealmText.isClosed(client),
                            false,
                            bar -> source.upload(client, chosen::publish, bar)),
                    PublishCommand::print);
        }
    }

    private void publishAs(LabelName labelName, String usualName, Optional<AttachedProof> attached) throws IOException {
        try (NodeClient client = node.connect()) {
            GuardedLabel label = GuardedLabel.begin(client, labelName, release);
            Optional<ApprovalJson> approval = label.stageApprovals();
            Answer<UploadedJson> uploaded = uploadAnew(client, label, usualName, attached);
            CapsuleJson capsule = uploaded.value().capsule();
            // The patches come first, so that the seeds for which --wait waits can use them.
            Optional<String> patchProblem = label.makePatches(capsule.capsuleId(), wait.waits, node.showsBars());
            approval.ifPresent(it -> wait.awaitApprovals(label, it, node.showsBars()));
            List<String> copies = wait.await(label, capsule, node.showsBars());
            LabelOutcome outcome = pointAt(label, capsule.capsuleId(), patchProblem);
            ObjectNode json = outcome.addTo(uploaded.json().asObject()).putPOJO("copies", copies);
            approval.ifPresent(it -> json.putPOJO("approval", it));
            node.show(System.out, json, () -> print(uploaded.value()));
            approval.map(ApprovalText::summary).ifPresent(System.err::println);
            outcome.move()
                    .filter(_ -> approval.isPresent())
                    .flatMap(ReleaseText::renewed)
                    .ifPresent(System.err::println);
            outcome.move()
                    .flatMap(it -> ReleaseText.retainIgnored(it, release.retain.count()))
                    .ifPresent(System.err::println);
            outcome.report(client);
        }
    }

    /** Servers try a refused release again only under a new id, and the same content gets one only in a later proof cycle. */
    private Answer<UploadedJson> uploadAnew(
            NodeClient client, GuardedLabel label, String usualName, Optional<AttachedProof> attached)
            throws IOException {
        Answer<UploadedJson> uploaded = uploadFor(client, label, usualName, attached);
        if ((release.retry.capsule == null && !release.approval.isGiven())
                || !uploaded.value().capsule().capsuleId().equals(label.begun().failedCapsuleId())
                || Source.isDescriptor(file)
                || !(isFolder() || Files.isRegularFile(file))) {
            return uploaded;
        }
        label.awaitNextCycle();
        return uploadFor(client, label, usualName, attached);
    }

    /** Sends only the changed files if it can. A node that has lost the earlier capsule gets the whole folder. */
    private Answer<UploadedJson> uploadFor(
            NodeClient client, GuardedLabel label, String usualName, Optional<AttachedProof> attached)
            throws IOException {
        if (!Files.isDirectory(node.data)) {
            return uploadWith(ReleaseCache.none(), client, label, usualName, attached);
        }
        Path cacheFile = ReadPolicy.cacheOf(node.data, label.name().text());
        try {
            return uploadWith(ReleaseCache.open(cacheFile, release.rescan), client, label, usualName, attached);
        } catch (GuardedLabel.BaseRefused _) {
            System.err.println(
                    "note: the node cannot copy the unchanged files from the last release, so all files are sent");
            return uploadWith(ReleaseCache.open(cacheFile, true), client, label, usualName, attached);
        }
    }

    private Answer<UploadedJson> uploadWith(
            ReleaseCache cache,
            NodeClient client,
            GuardedLabel label,
            String usualName,
            Optional<AttachedProof> attached)
            throws IOException {
        AtomicLong expectedBytes = new AtomicLong(-1);
        try (Source source = open(expectedBytes::set, cache)) {
            warn(source);
            label.check(
                    source.length() < 0 ? expectedBytes.get() : source.length(),
                    isFolder() ? OptionalInt.of(source.fileCount()) : OptionalInt.empty());
            String chosen = release.approval.isGiven()
                    ? usualName
                    : header.choose(client, file, source, usualName, label.capsuleName());
            Answer<UploadedJson> uploaded = upload(
                    source,
                    label.begun().closed(),
                    label.isPrivate(),
                    bar -> label.upload(headerOf(chosen, attached), source, bar));
            Bytes32.parseHex(uploaded.value().capsule().capsuleId())
                    .asOptional()
                    .ifPresent(cache::save);
            return uploaded;
        }
    }

    private static LabelOutcome pointAt(GuardedLabel label, String capsuleId, Optional<String> patchProblem) {
        try {
            return label.pointAt(capsuleId, patchProblem);
        } catch (CtlFailure e) {
            boolean unanswered =
                    e.exitCode() == ExitCode.UNREACHABLE || (e instanceof NodeRefusal refusal && refusal.isFromProxy());
            String outcome = unanswered
                    ? "the node has not said whether the label has moved, so publish again: "
                    : "setting the label failed: ";
            throw new CtlFailure(
                    e.exitCode(), "the capsule " + capsuleId + " is published, but " + outcome + e.getMessage());
        }
    }

    private static void warn(Source source) throws IOException {
        Preview.printOmitted(source.omitted(), System.err);
        source.warnOfOutsideResources(System.err);
    }

    private static void printNotice(boolean closedMesh, boolean isPrivate) {
        System.err.println(isPrivate ? PRIVATE_NOTICE : closedMesh ? RealmText.PUBLISH_NOTICE : NOTICE);
    }

    private Answer<UploadedJson> upload(
            Source source, boolean closedMesh, boolean isPrivate, Function<LongConsumer, Answer<?>> send) {
        printNotice(closedMesh, isPrivate);
        ProgressBar bar = bar("publishing");
        bar.expect(source.length());
        try {
            return Answer.read(send.apply(bar).json(), UploadedJson.class);
        } finally {
            bar.clear();
        }
    }

    private Source open(LongConsumer room) {
        return open(room, ReleaseCache.none());
    }

    private Source open(LongConsumer room, ReleaseCache cache) {
        ProgressBar bar = bar("checking  ");
        Source.Checks checks = new Source.Checks(node.secrets(), room.andThen(bar::expect), bar);
        try {
            return content.open(file, checks, release.as != null && !dryRun, cache);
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
        System.out.println(
                "size     " + Sizes.bytes(capsule.length()) + " in " + Plurals.count(capsule.chunks(), "chunk"));
        if (answer.receipt() != null) {
            System.out.println("receipt  " + answer.receipt().receiptId());
        }
        if (capsule.proof() != null) {
            System.out.println("proof    " + capsule.proof().name());
        }
    }
}
