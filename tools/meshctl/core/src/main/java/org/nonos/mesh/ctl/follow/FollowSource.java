package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.install.VersionSource;
import org.nonos.mesh.rollout.writer.WriterReply;
import org.nonos.mesh.rollout.writer.WriterRequest;
import org.nonos.mesh.zone.Label;

/** What a followed folder needs from a node. Calls block, and fail with a {@link CtlFailure}. */
public interface FollowSource {
    /**
     * The files of one capsule.
     *
     * @param tree whether the capsule is unpacked; otherwise it becomes the folder's only file
     * @param bareArchive says whether that only file would be a ZIP file, and may fetch the capsule to find out
     */
    record CapsuleFiles(boolean tree, BooleanSupplier bareArchive, VersionSource files) {}

    /**
     * Looks the followed name up. The result is a capsule or the files of a zone.
     *
     * @param expectsNoNews whether one node's word that nothing has changed is enough
     */
    ReadJson read(boolean expectsNoNews) throws IOException, InterruptedException;

    /** Describes a read that the node has opened. */
    ReadJson show(String readId);

    /** Returns whether the last lookup has needed a temporary node although the user's own one runs. */
    boolean isDetour();

    /** Returns the files of a shared folder. */
    VersionSource files(ReadJson read);

    /** Describes a capsule, and waits briefly for a manifest that is still on its way. */
    CapsuleJson find(String capsuleId);

    /** Returns the files of a capsule, and runs the fetch when they are needed. */
    CapsuleFiles files(CapsuleJson capsule, Runnable fetch);

    /** Returns the followed label if the name is one label of a zone. It asks no node. */
    Optional<Label> label();

    /** @param shared whether the name has turned out to stand for a shared folder */
    WriterRequest.Subject subject(boolean shared);

    /** Sends a request to the node's follow. */
    WriterReply ask(WriterRequest request);
}
