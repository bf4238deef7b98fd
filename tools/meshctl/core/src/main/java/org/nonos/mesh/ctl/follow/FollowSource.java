package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.install.VersionSource;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneAddress;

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

    /** Returns the files of a shared folder. */
    VersionSource files(ReadJson read);

    /** Describes a capsule if it has a proof under one of the names, or if there are no names. */
    CapsuleJson find(String capsuleId, List<String> required);

    /** Returns the files of a capsule, which is fetched when they are needed. Patches may build on the installed capsule. */
    CapsuleFiles files(CapsuleJson capsule, Optional<String> installedId, List<String> required);

    /** Returns the followed label if the name is one label of a zone. It asks no node. */
    Optional<Label> label();

    /** Returns the address of that label's zone. */
    ZoneAddress zone();

    /** Fetches a small capsule unlisted, and returns its bytes. */
    byte[] bytes(String capsuleId, int maxBytes);
}
