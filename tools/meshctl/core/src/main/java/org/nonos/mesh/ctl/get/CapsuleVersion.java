package org.nonos.mesh.ctl.get;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.Target;
import org.nonos.mesh.install.Destination;
import org.nonos.mesh.install.Part;
import org.nonos.mesh.install.Staging;
import org.nonos.mesh.install.VersionSource;
import org.nonos.mesh.rollout.follow.ArchiveNames;

/**
 * The capsule that a followed label names, as one version of a folder. A published folder is always unpacked, and another ZIP file
 * only on request. Any other capsule becomes the folder's only file.
 *
 * @param unpack whether the capsule must be a ZIP file, whose files become the folder's content
 * @param outsideLinks whether the user allows symbolic links that lead to nothing within the capsule
 * @param fetch brings the whole capsule to the node, and checks any requirement
 */
public record CapsuleVersion(
        NodeClient client, CapsuleJson capsule, boolean unpack, boolean outsideLinks, Runnable fetch)
        implements VersionSource {

    /** Returns whether the capsule is unpacked, so that its files become the folder's content. */
    public boolean isTree() {
        return unpack || CapsuleTree.isPublishedFolder(capsule);
    }

    /**
     * Returns whether the capsule is a ZIP file that would be written as it is. Its first bytes decide that, whatever it is called,
     * so this may fetch the capsule. Formats that are used without unpacking, such as JAR files and Python wheels, do not count.
     */
    public boolean isBareArchive() {
        if (isTree() || ArchiveNames.isUsedAsAFile(capsule.name()) || capsule.length() < 4) {
            return false;
        }
        fetch.run();
        try (Download start = client.download(CapsuleApi.range(capsule.capsuleId(), 0, 4))) {
            return Set.of("PK\3\4", "PK\5\6").contains(new String(start.stream().readAllBytes(), ISO_8859_1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<List<EntryJson>> entries() {
        return Optional.empty();
    }

    @Override
    public void download(Part part, Staging staging) throws IOException {
        if (isTree()) {
            new CapsuleTree(client, capsule, true, outsideLinks, fetch).stage(staging, _ -> _ -> {});
            return;
        }
        staging.discard();
        staging.requireSpace(capsule.length());
        fetch.run();
        try (Download content = client.download(CapsuleApi.content(capsule.capsuleId()))) {
            Path parent = staging.createContent();
            Target.of(Destination.of(parent, capsule.name(), false, false).path())
                    .save(content, _ -> {});
        }
    }
}
