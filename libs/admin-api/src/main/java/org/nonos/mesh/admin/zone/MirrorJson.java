package org.nonos.mesh.admin.zone;

/**
 * A mirror whose ticket this node has. The figures are those of the moment when it was added.
 *
 * @param reached false if it did not answer then; the figures are 0
 */
public record MirrorJson(String node, boolean reached, long quotaBytes, long usedBytes) {}
