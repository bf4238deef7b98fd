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

    /** Ends a follow that is not declared in the node's settings. */
    public static Call<NoContent> stop(String name) {
        return Call.delete("follows/{name}", name);
    }

    /** Sends an internal message of the command. The id is that of a writer's session, or of the job that a notice concerns. */
    public static Call<WriterMessageJson> askAsWriter(String sessionId, WriterMessageJson request) {
        return Call.post(WriterMessageJson.class, "follows/writers/{sessionId}", sessionId)
                .json(request);
    }
}
