package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.command.capsule.CapsuleFetch;
import org.nonos.mesh.ctl.command.capsule.RequireOption;
import org.nonos.mesh.ctl.get.CapsuleTree;
import org.nonos.mesh.ctl.get.ZippedFile;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.install.Destination;
import org.nonos.mesh.install.Staging;
import org.nonos.mesh.platform.file.UnixModes;
import tools.jackson.databind.node.ObjectNode;

/** {@code get} for a public capsule: an unlisted fetch, or ranges for one file of a ZIP. */
record CapsuleGet(NodeClient client, String capsuleId, GetOutput to, RequireOption required, boolean outsideLinks) {

    private static final Duration MANIFEST_TIMEOUT = Duration.ofSeconds(15);
    private static final Pattern ZIP_ENDING = Pattern.compile("(?i)(\\.folder)?\\.zip\\z");

    /** @param path in a ZIP; empty for the whole capsule */
    void run(String path, boolean whole) throws IOException, InterruptedException {
        if (to.unpacks() && !path.isEmpty()) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--unpack applies to a whole capsule; leave out the path or the option");
        }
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
        ZippedFile file = new ZippedFile(client, capsule, path);
        Path written = save(path, file.bytes(), file::save);
        if (file.isExecutable() && !to.isStream()) {
            UnixModes.makeExecutable(written);
        }
        report(capsule, path, file.bytes(), written);
    }

    private void getAll(CapsuleJson capsule) throws IOException {
        boolean tree = to.unpacks() || (CapsuleTree.isPublishedFolder(capsule) && !to.wantsZip() && !to.isStream());
        report(capsule, "", capsule.length(), tree ? saveTree(capsule) : saveFile(capsule));
    }

    private Path saveFile(CapsuleJson capsule) throws IOException {
        return save(capsule.name(), capsule.length(), (target, progress) -> {
            fetch();
            try (Download download = client.download(CapsuleApi.content(capsuleId))) {
                target.save(download, progress);
            }
        });
    }

    private Path saveTree(CapsuleJson capsule) throws IOException {
        Destination destination =
                to.destination(ZIP_ENDING.matcher(capsule.name()).replaceFirst(""), true);
        try (Staging staging = destination.stage();
                ProgressBar bar = ProgressBar.logging(to.showsBars(), "writing")) {
            new CapsuleTree(client, capsule, to.unpacks(), outsideLinks, this::fetch).stage(staging, bytes -> {
                bar.expect(bytes);
                return bar;
            });
            destination.commit(staging, staging.content());
        }
        return destination.path();
    }

    private void fetch() {
        new CapsuleFetch(client, capsuleId, System.err, required)
                .run(FetchOptions.UNLISTED, 0, ProgressBar.logging(to.showsBars(), "fetching"));
    }

    private Path save(String suggested, long bytes, GetOutput.Saver saver) throws IOException {
        if (to.isStream()) {
            return to.stream(bytes, saver);
        }
        Destination destination = to.destination(suggested, false);
        try (Staging staging = destination.stage()) {
            staging.discard();
            staging.requireSpace(bytes);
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
