package org.nonos.mesh.admin.token;

/**
 * Describes a token with limited rights, without its secret.
 *
 * @param scope is {@value #PUBLISH}, {@value #DOWNLOAD} or {@value #MANAGER}
 * @param label is written {@code LABEL.ZONE}, and is empty for a manager
 * @param description is the operator's note, and may be empty
 */
public record PublishTokenJson(String tokenId, String scope, String label, String description, long createdAtMillis) {

    /** The token can publish under its label. */
    public static final String PUBLISH = "publish";

    /** The token can download the releases of its label, which the node follows. */
    public static final String DOWNLOAD = "download";

    /** The token can do what a program needs that runs capsules beside the node. */
    public static final String MANAGER = "manager";
}
