package org.nonos.mesh.ctl.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.approval.ApprovalRequest;
import org.nonos.mesh.approval.Approvals;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.get.CapsuleArchives;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.ctl.publish.PackedEntries;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Describes one person's copy of a release. Times, owners and all permissions but the executable bit play no part. */
public record ReleaseCopy(ReleaseContent content, SortedMap<String, String> files) {

    private static final int MAX_SHOWN = 20;
    private static final int MAX_LISTING_BYTES = 16 << 20;

    /** Reads the source to its end. */
    public static ReleaseCopy of(Source source, Coding coding, String name, String version) {
        try (ProgressBar bar = ProgressBar.logging(Terminal.isInteractive(), "hashing")) {
            bar.expect(source.length());
            return new ReleaseCopy(ReleaseContent.of(source.body(bar), coding, name, version), source.entries());
        } catch (IOException e) {
            throw source.failureOr(e);
        }
    }

    /** Reads the source as it would be published under these approvals. */
    public static ReleaseCopy of(Source source, Approvals approvals) {
        ReleaseContent approved = approvals.statement().content();
        return of(source, approved.coding(), approved.name(), approved.version());
    }

    /** Describes a published capsule, with its files if it is a folder that the node holds. */
    public static ReleaseCopy of(NodeClient client, CapsuleJson capsule) throws IOException {
        ReleaseContent content = contentOf(capsule);
        Optional<ZipIndex> zip = capsule.held() && capsule.name().endsWith(FolderCapsule.ENDING)
                ? ZipIndex.read(CapsuleArchives.held(client, capsule), content.shardRoot())
                        .asOptional()
                : Optional.empty();
        return new ReleaseCopy(content, zip.isPresent() ? PackedEntries.of(zip.get()) : new TreeMap<>());
    }

    public static ReleaseContent contentOf(CapsuleJson capsule) {
        return new ReleaseContent(
                capsule.length(),
                capsule.dataShards(),
                Bytes32.parseHex(capsule.shardRoot()).asOptional().orElseThrow(),
                capsule.name(),
                capsule.version());
    }

    /** Returns the files for a request, or none if their list would be too long to send around. */
    public SortedMap<String, String> listing() {
        long bytes = files.entrySet().stream()
                .mapToLong(it -> 4L + (it.getKey() + it.getValue()).getBytes(UTF_8).length)
                .sum();
        return bytes <= MAX_LISTING_BYTES ? files : new TreeMap<>();
    }

    /** Refuses a copy whose computed content differs from the request's statement. The request's list of files is not trusted, and only explains the refusal. */
    public void requireMatch(ApprovalRequest request, Path path) {
        ReleaseContent asked = request.unsigned().statement().content();
        if (content.equals(asked)) {
            return;
        }
        List<String> lines = request.files().isEmpty() || files.isEmpty() ? List.of() : differences(request.files());
        StringBuilder text = new StringBuilder(path + " is not what the request asks to approve:");
        lines.stream().limit(MAX_SHOWN).forEach(it -> text.append("\n  ").append(PeerText.plain(it)));
        if (lines.size() > MAX_SHOWN) {
            text.append("\n  and ").append(lines.size() - MAX_SHOWN).append(" more");
        }
        if (lines.isEmpty()) {
            text.append("\n  yours has ")
                    .append(brief(content))
                    .append("\n  the request's ")
                    .append(asked.name())
                    .append(" has ")
                    .append(brief(asked));
        }
        if (!request.options().isEmpty()) {
            text.append("\nThe request says that it was made with ")
                    .append(PeerText.plain(request.options()))
                    .append(".");
        }
        text.append("\nBuild the same sources in the same way")
                .append(files.isEmpty() ? "." : ", or leave your extra files out with --exclude.");
        throw new CtlFailure(ExitCode.UNPROVEN, text.toString());
    }

    private List<String> differences(SortedMap<String, String> asked) {
        return Stream.concat(files.keySet().stream(), asked.keySet().stream())
                .distinct()
                .sorted()
                .filter(it -> !Objects.equals(files.get(it), asked.get(it)))
                .map(it -> it + " is " + files.getOrDefault(it, "missing") + " here, but "
                        + asked.getOrDefault(it, "missing") + " in the request")
                .toList();
    }

    private static String brief(ReleaseContent content) {
        return Plurals.count(content.length(), "byte") + " with the root "
                + content.shardRoot().hex();
    }
}
