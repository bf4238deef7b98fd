package org.nonos.mesh.admin.rollout;

/**
 * Describes a label of this node that has had a release.
 *
 * @param name is {@code LABEL.ZONE}
 * @param latest is the newest revision, which is not current if the label was removed or names no capsule now
 */
public record RolloutJson(String name, RevisionJson latest) {}
