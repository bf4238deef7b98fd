package org.nonos.mesh.admin.zone;

import org.jspecify.annotations.Nullable;

/**
 * A mirror whose ticket this node has. The figures are those of its last answer.
 *
 * @param reached false if it has never answered; the figures are 0
 * @param quotaBytes 0 at a mirror that was reached means that it has revoked the ticket
 * @param address where the ticket says that it is, several with commas
 */
public record MirrorJson(
        String node,
        boolean reached,
        long quotaBytes,
        long usedBytes,
        @Nullable String address) {}
