package org.nonos.mesh.admin.follow;

import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.Page;

/** The calls for follows. A follow's name is {@code LABEL.ZONE}, as in {@code stable.shop}. */
public final class FollowApi {

    private FollowApi() {}

    /** Lists all follows of the node. */
    public static Call<Page<FollowJson>> list() {
        return Call.page(FollowJson.class, "follows");
    }

    /** Describes one follow. */
    public static Call<FollowJson> show(String name) {
        return Call.get(FollowJson.class, "follows/{name}", name);
    }

    /** Begins a follow, or replaces its options. The node answers once it has read the label, and fetches afterwards. */
    public static Call<FollowJson> put(String name, NewFollowJson follow) {
        return Call.put(FollowJson.class, "follows/{name}", name).json(follow).repeatable();
    }

    /** Has the node read the label now, and try a refused version again. */
    public static Call<NoContent> check(String name) {
        return Call.post(NoContent.class, "follows/{name}/check", name).repeatable();
    }

    /** Lets a site or seed that was restored from a backup take new versions again. */
    public static Call<NoContent> confirm(String name) {
        return Call.post(NoContent.class, "follows/{name}/confirm", name).repeatable();
    }

    /** Removes a folder from the list and releases its copies. Its command is not stopped. */
    public static Call<NoContent> removeFolder(String jobId) {
        return Call.delete("follows/folders/{jobId}", jobId);
    }

    /** Ends a follow that is not declared in the node's settings. */
    public static Call<NoContent> stop(String name) {
        return Call.delete("follows/{name}", name);
    }

    /** Sends a request of a folder's writer. The writer chooses a random id for each of its sessions. */
    public static Call<WriterMessageJson> askAsWriter(String sessionId, WriterMessageJson request) {
        return Call.post(WriterMessageJson.class, "follows/writers/{sessionId}", sessionId)
                .json(request);
    }
}
