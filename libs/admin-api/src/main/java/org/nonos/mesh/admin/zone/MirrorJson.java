package org.nonos.mesh.admin.zone;

import org.jspecify.annotations.Nullable;

/**
 * A mirror whose ticket this node has. The figures are those of the moment when it was added.
 *
 * @param reached false if it did not answer then; the figures are 0
 * @param address where the ticket says that it is, several with commas
 */
public record MirrorJson(
        String node,
        boolean reached,
        long quotaBytes,
        long usedBytes,
        @Nullable String address) {

    /** Without an address. */
    public MirrorJson(String node, boolean reached, long quotaBytes, long usedBytes) {
        this(node, reached, quotaBytes, usedBytes, null);
    }
}
