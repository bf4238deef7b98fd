package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.command.capsule.CapsuleFetch;
import org.nonos.mesh.ctl.command.capsule.RequireOption;
import org.nonos.mesh.ctl.get.Destination;
import org.nonos.mesh.ctl.get.Staging;
import org.nonos.mesh.ctl.get.ZippedFile;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.platform.file.UnixModes;
import tools.jackson.databind.node.ObjectNode;

/** {@code get} for a public capsule: an unlisted fetch, or ranges for one file of a ZIP. */
record CapsuleGet(NodeClient client, String capsuleId, GetOutput to, RequireOption required) {

    private static final Duration MANIFEST_TIMEOUT = Duration.ofSeconds(15);

    /** @param path in a ZIP; empty for the whole capsule */
    void run(String path, boolean whole) throws IOException, InterruptedException {
        CapsuleJson capsule = Polling.retry(
                MANIFEST_TIMEOUT,
                e -> e.exitCode() == ExitCode.NOT_FOUND,
                () -> client.send(required.on(CapsuleApi.find(capsuleId))));
        if (path.isEmpty()) {
            getAll(capsule);
            return;
        }
        // A proof is about all of the bytes, so a part cannot be checked alone.
        if (whole || capsule.proof() != null) {
            fetch();
        }
        try (ZippedFile file = new ZippedFile(client, capsule, path)) {
            Path written = save(path, false, file.bytes(), file::save);
            if (file.isExecutable() && !to.isStream()) {
                UnixModes.makeExecutable(written);
            }
            report(capsule, path, file.bytes(), written);
        }
    }

    private void getAll(CapsuleJson capsule) throws IOException {
        String name = capsule.name();
        boolean folder = name.endsWith(FolderCapsule.ENDING) && !to.wantsZip();
        String suggested = folder ? name.substring(0, name.length() - FolderCapsule.ENDING.length()) : name;
        Path written = save(suggested, folder, capsule.length(), (target, progress) -> {
            fetch();
            try (Download download = client.download(CapsuleApi.content(capsuleId))) {
                if (folder) {
                    target.saveFolder(download, progress);
                } else {
                    target.save(download, progress);
                }
            }
        });
        report(capsule, "", capsule.length(), written);
    }

    private void fetch() {
        new CapsuleFetch(client, capsuleId, System.err, required)
                .run(FetchOptions.UNLISTED, 0, ProgressBar.logging(to.showsBars(), "fetching"));
    }

    private Path save(String suggested, boolean folder, long bytes, GetOutput.Saver saver) throws IOException {
        if (to.isStream()) {
            return to.stream(bytes, saver);
        }
        Destination destination = to.destination(suggested, folder);
        try (Staging staging = destination.stage()) {
            staging.discard();
            // A folder is unpacked from a copy of its ZIP.
            staging.requireSpace(folder ? 2 * bytes : bytes);
            to.write(staging.content(), bytes, saver);
            destination.commit(staging, staging.content());
        }
        return destination.path();
    }

    private void report(CapsuleJson capsule, String path, long bytes, Path written) {
        ObjectNode json = client.json()
                .put("kind", "capsule")
                .put("target", capsuleId)
                .put("path", path)
                .put("bytes", bytes);
        if (capsule.proof() != null) {
            json.set("proof", client.exchange(CapsuleApi.show(capsuleId)).json().path("proof"));
        }
        to.report(json, Sizes.bytes(bytes), written);
    }
}
