package org.nonos.mesh.ctl.get;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.Target;
import org.nonos.mesh.ctl.publish.FolderCapsule;

/**
 * The capsule that a followed label names, as one version of a folder. A published folder is unpacked, and any other capsule becomes
 * the folder's only file.
 *
 * @param fetch brings the whole capsule to the node, and checks any requirement
 */
public record CapsuleVersion(NodeClient client, CapsuleJson capsule, Runnable fetch) implements VersionSource {

    /** Returns the label's read with this capsule as its content. */
    public ReadJson describe(ReadJson label) {
        return new ReadJson(
                label.readId(),
                label.kind(),
                label.target(),
                "",
                label.zoneId(),
                label.version(),
                label.expiresAtMillis(),
                label.confirmed(),
                capsule.capsuleId(),
                1,
                capsule.length(),
                0,
                Map.of(),
                null,
                null,
                label.confirmedTimeMillis());
    }

    @Override
    public Optional<List<EntryJson>> entries() {
        return Optional.empty();
    }

    @Override
    public void download(Part part, Staging staging) throws IOException {
        boolean folder = capsule.name().endsWith(FolderCapsule.ENDING);
        staging.discard();
        staging.requireSpace((folder ? 2 : 1) * capsule.length());
        fetch.run();
        try (Download content = client.download(CapsuleApi.content(capsule.capsuleId()))) {
            if (folder) {
                Target.of(staging.content()).saveFolder(content, _ -> {});
            } else {
                Path parent = Files.createDirectory(staging.content());
                Target.of(Destination.of(parent, capsule.name(), false, false).path())
                        .save(content, _ -> {});
            }
        }
    }
}
