package org.nonos.mesh.ctl.command.approval;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.rollout.ApprovalBasisJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.approval.ApprovalRequest;
import org.nonos.mesh.approval.Approvals;
import org.nonos.mesh.approval.Armor;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.approval.PolicyChain;
import org.nonos.mesh.approval.PolicyName;
import org.nonos.mesh.approval.ReleaseStatement;
import org.nonos.mesh.ctl.approval.ApprovalFiles;
import org.nonos.mesh.ctl.approval.ApprovalText;
import org.nonos.mesh.ctl.approval.ReleaseCopy;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.command.capsule.ContentOptions;
import org.nonos.mesh.ctl.command.capsule.FollowOptions;
import org.nonos.mesh.ctl.command.capsule.HeaderOptions;
import org.nonos.mesh.ctl.option.CapsuleIds;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.TypedDuration;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "request",
        mixinStandardHelpOptions = true,
        description =
                "Writes a request that maintainers sign. It asks the publisher's node for the zone, and publishes no content.")
final class RequestCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "Give the file or folder that you are going to publish.")
    @Nullable
    Path file;

    @Option(
            names = "--capsule",
            paramLabel = "ID",
            description = "Ask for a published capsule instead, to undo, promote or renew.")
    @Nullable
    String capsule;

    @Option(
            names = "--as",
            required = true,
            paramLabel = "LABEL.ZONE",
            description = "The approvals hold only for this label. The zone is created if it does not exist.")
    String label = "";

    @Option(
            names = "--policy",
            required = true,
            paramLabel = "FILE",
            description = "Give the newest file from mesh approval policy or rotate.")
    Path policy = Path.of("");

    @Option(
            names = "--expires",
            paramLabel = "DURATION",
            converter = TypedDuration.class,
            description =
                    "After this time, no server switches to the release, and no new server can start with it (default: 365d).")
    Duration lifetime = Duration.ofDays(365);

    @Option(
            names = {"-o", "--output"},
            required = true,
            paramLabel = "FILE",
            description = "Write the request to this file.")
    Path output = Path.of("");

    @Mixin
    HeaderOptions header = new HeaderOptions();

    @Mixin
    ContentOptions content = new ContentOptions();

    @Override
    public Integer call() {
        checkOptions();
        LabelName name = FollowOptions.name("--as", label);
        PolicyChain chain = ApprovalFiles.load(policy).policy();
        return node.withNode(_ -> {
            try (NodeClient client = node.connect()) {
                if (file == null) {
                    String id = CapsuleIds.resolve(node, Objects.requireNonNull(capsule));
                    ReleaseCopy copy = ReleaseCopy.of(client, client.send(CapsuleApi.show(id)));
                    write(name, chain, begin(client, name, chain), copy);
                } else {
                    requestFile(client, name, chain, file);
                }
            }
            return ExitCode.OK;
        });
    }

    private void checkOptions() {
        if ((file == null) == (capsule == null)) {
            throw new CtlFailure(ExitCode.USAGE, "give either the release's file or folder, or --capsule ID");
        }
        if (capsule != null && (header.isGiven() || !content.text().isEmpty())) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "a published capsule keeps its name, version and files; leave those options out with --capsule");
        }
        if (header.version().isBlank()) {
            throw new CtlFailure(ExitCode.USAGE, "--version-label is empty; give a version, or leave the option out");
        }
        if (file != null
                && output.toAbsolutePath()
                        .normalize()
                        .startsWith(file.toAbsolutePath().normalize())) {
            throw new CtlFailure(
                    ExitCode.USAGE, output + " would change the release that it describes; write it outside " + file);
        }
    }

    private void requestFile(NodeClient client, LabelName name, PolicyChain chain, Path path) throws IOException {
        Coding coding = Coding.ofDataShards(header.dataShards())
                .orElseThrow(() -> new CtlFailure(ExitCode.USAGE, "--data-shards takes 4 or 6"));
        String usualName = header.usualName(path);
        try (Source source = content.openCopy(path, true)) {
            Answer<ApprovalBasisJson> basis = begin(client, name, chain);
            String chosen = header.choose(
                    client,
                    path,
                    source,
                    usualName,
                    Optional.ofNullable(basis.value().capsuleName()));
            write(name, chain, basis, ReleaseCopy.of(source, coding, chosen, header.version()));
        }
    }

    /** An outdated policy is refused now, before the maintainers sign in vain. */
    private Answer<ApprovalBasisJson> begin(NodeClient client, LabelName name, PolicyChain chain) {
        Answer<ApprovalBasisJson> basis = client.exchange(RolloutApi.beginApproval(name.text()));
        String current = basis.value().policy();
        if (current != null
                && chain.ids().stream()
                        .noneMatch(it -> new PolicyName(it).toString().equals(current))) {
            throw new CtlFailure(
                    ExitCode.UNPROVEN,
                    name.text() + " is under " + current + ", and " + policy
                            + " is neither that policy nor a successor of it; use the newest file."
                            + " To begin anew, which every server must then be told, run mesh zone unset "
                            + name.zone().text() + " " + name.label().text() + Companion.LABEL_ENDING);
        }
        if (basis.value().zoneCreated()) {
            System.err.println(ZoneText.created(name.zone().text()));
        }
        return basis;
    }

    private void write(LabelName name, PolicyChain chain, Answer<ApprovalBasisJson> basis, ReleaseCopy copy) {
        Bytes32 zone = Bytes32.parseHex(basis.value().zoneId().replaceFirst("^zone:", ""))
                .asOptional()
                .orElseThrow();
        long atMillis = basis.value().requestedAtMillis();
        Approvals unsigned = new Approvals(
                chain,
                new ReleaseStatement(zone, name.label(), atMillis, atMillis + lifetime.toMillis(), copy.content()),
                List.of());
        ApprovalFiles.write(
                output, Armor.REQUEST, new ApprovalRequest(unsigned, content.text(), copy.listing()).encode());
        node.show(System.out, basis, _ -> ApprovalText.print(unsigned, System.out));
        System.err.println("send " + output + " to all members; "
                + chain.newest().threshold() + " of them must run mesh approval sign on their own copy");
    }
}
