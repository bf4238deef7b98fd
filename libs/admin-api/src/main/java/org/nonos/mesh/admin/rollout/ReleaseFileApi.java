package org.nonos.mesh.admin.rollout;

import java.net.http.HttpRequest.BodyPublisher;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.Content;

/** The calls that carry a release in a file, to a site that has no network. */
public final class ReleaseFileApi {

    private ReleaseFileApi() {}

    /** Returns the file of a label, such as {@code stable.shop}, or of a capsule that is named by its id. */
    public static Call<Content> write(String what) {
        return Call.get(Content.class, "release-files/{what}", what);
    }

    /**
     * Stores a file, and has the follows read its label.
     *
     * @param listed whether the node offers the release to others; if it is null, the node does so unless that would give a hidden follow away
     */
    public static Call<ReleaseFileJson> receive(BodyPublisher file, @Nullable Boolean listed) {
        return Call.post(ReleaseFileJson.class, "release-files")
                .query("listed", listed)
                .bytes(file);
    }
}
