package org.nonos.mesh.admin.token;

/**
 * Describes a token that can publish under one label, without its secret.
 *
 * @param label is written {@code LABEL.ZONE}
 * @param description is the operator's note, and may be empty
 */
public record PublishTokenJson(String tokenId, String label, String description, long createdAtMillis) {}
