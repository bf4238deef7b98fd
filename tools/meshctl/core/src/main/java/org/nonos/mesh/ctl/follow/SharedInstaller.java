package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.install.FollowOutcome;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;

/**
 * Installs the versions of a shared folder, which keeps the user's edits. Its download is a part of its switch, so a folder that changes
 * all the time is not given up for a newer version halfway.
 *
 * @param newest returns the last read, if one has succeeded; no older version can be downloaded
 */
record SharedInstaller(FollowedFolder folder, FollowSource source, Reads newest, FolderRollout.Listener listener)
        implements Installer {
    @FunctionalInterface
    interface Reads {
        Optional<ReadJson> get() throws IOException;
    }

    /** An update to the same version restores missing files, and deletes old copies of replaced ones. */
    @Override
    public Optional<Release.Details> judge(Release release) throws IOException, InterruptedException {
        Optional<ReadJson> read = readOf(release);
        if (read.isPresent()) {
            update(read.get());
        }
        return Optional.of(Release.Details.UNKNOWN);
    }

    @Override
    public Release.Details prepare(Release release, BooleanSupplier wanted) {
        return Release.Details.UNKNOWN;
    }

    @Override
    public void switchTo(Release release) throws IOException, InterruptedException {
        // A version that has just overtaken this one must wait for its own delay.
        update(readOf(release)
                .orElseThrow(() -> new CtlFailure(ExitCode.TRY_LATER, "the owner has shared a new version meanwhile")));
    }

    private Optional<ReadJson> readOf(Release release) throws IOException {
        return newest.get().filter(it -> LabelReads.contentOf(it).equals(release.capsule()));
    }

    private void update(ReadJson read) throws IOException, InterruptedException {
        FollowOutcome outcome = folder.update(read, source.files(read));
        listener.checked(read, outcome);
        Installer.requireComplete(outcome);
    }

    @Override
    public void confirm(Release release) {
        // Each update has already reported its outcome.
    }

    @Override
    public boolean admitsHook(Release release) {
        return folder.installed().isPresent();
    }

    @Override
    public boolean restorePrevious() {
        return false;
    }

    @Override
    public void discardUnless(Optional<Bytes32> content) {
        // Nothing is prepared in advance.
    }
}
