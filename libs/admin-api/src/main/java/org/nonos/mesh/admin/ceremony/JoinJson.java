package org.nonos.mesh.admin.ceremony;

import org.jspecify.annotations.Nullable;

/**
 * Request to join a ceremony.
 *
 * @param contribute true by default
 * @param entropy mixed into the contribution's randomness; not kept on the disk
 */
public record JoinJson(
        @Nullable Boolean contribute, @Nullable String entropy) {

    @Override
    public String toString() {
        return "JoinJson[contribute=" + contribute + ", entropy hidden]";
    }
}
