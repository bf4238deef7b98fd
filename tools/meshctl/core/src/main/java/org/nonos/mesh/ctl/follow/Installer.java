package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.install.FollowOutcome;
import org.nonos.mesh.install.ReleaseFiles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutHost;

/** Does a rollout's work on the files of a folder. The methods have the meaning that they have in {@link RolloutHost}. */
interface Installer {
    Optional<Release.Details> judge(Release release) throws IOException, InterruptedException;

    Release.Details prepare(Release release, BooleanSupplier wanted) throws IOException, InterruptedException;

    void switchTo(Release release) throws IOException, InterruptedException;

    /** Says that the folder is in order, if nothing has said so yet. */
    void confirm(Release release);

    /**
     * Returns whether the hook may run now.
     *
     * @throws CtlFailure if the folder is not what the hook must be given
     */
    boolean admitsHook(Release release) throws IOException;

    /** Puts back what the output path held before the last switch, and returns false if that is not possible. */
    boolean restorePrevious() throws IOException, InterruptedException;

    /** Says what the operator must put right although the release runs. */
    default Optional<ReleaseFiles.Warning> warning() {
        return Optional.empty();
    }

    /** Brings along what the application has written in a replaced release. */
    default void collect() throws IOException {}

    /** Does the work that nobody waits for. */
    default void tidy() throws IOException {}

    /** Deletes whatever was prepared for another version than this one. */
    void discardUnless(Optional<Bytes32> content) throws IOException;

    /** @throws CtlFailure if the update had to skip folders */
    static void requireComplete(FollowOutcome outcome) {
        int maxNamed = 10;
        if (!outcome.unwritable().isEmpty()) {
            String folders = outcome.unwritable().stream()
                    .limit(maxNamed)
                    .map(Path::toString)
                    .collect(Collectors.joining(", "));
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "this user may not write to " + PeerText.plain(folders)
                            + (outcome.unwritable().size() > maxNamed ? " and other folders" : "")
                            + ", so only the files elsewhere were updated; allow writing there, for example with chmod u+rwx");
        }
    }
}
