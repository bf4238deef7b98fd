package org.nonos.mesh.admin.zone;

/**
 * The end of a wait for a zone's next version.
 *
 * @param newer a node says that there is one; only a new read shows whether that is true
 * @param waited false if no node would wait, so that the caller has to poll
 * @param metered the node's connection is, so the caller should rather poll
 */
public record NewsJson(boolean newer, boolean waited, boolean metered) {}
