package org.nonos.mesh.admin.token;

import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.Page;

/** These calls manage the tokens with limited rights. All of them need the admin token. */
public final class PublishTokenApi {

    private PublishTokenApi() {}

    /** Creates a token for a label such as {@code stable.shop}. The zone need not exist yet, and the description may be empty. */
    public static Call<CreatedTokenJson> create(String label, String description) {
        return Call.post(CreatedTokenJson.class, "publish-tokens")
                .query("label", label)
                .query("description", description, "");
    }

    /** Creates a token that downloads the releases of a label that the node follows. The description may be empty. */
    public static Call<CreatedTokenJson> createForDownloads(String label, String description) {
        return create(label, description).query("scope", PublishTokenJson.DOWNLOAD);
    }

    /** Creates a token for a program that runs capsules beside the node. The description may be empty. */
    public static Call<CreatedTokenJson> createForManager(String description) {
        return Call.post(CreatedTokenJson.class, "publish-tokens")
                .query("scope", PublishTokenJson.MANAGER)
                .query("description", description, "");
    }

    /** Lists all tokens, oldest first. */
    public static Call<Page<PublishTokenJson>> list() {
        return Call.page(PublishTokenJson.class, "publish-tokens");
    }

    /** Revokes a token, and ends its running requests. */
    public static Call<NoContent> revoke(String tokenId) {
        return Call.delete("publish-tokens/{tokenId}", tokenId);
    }
}
