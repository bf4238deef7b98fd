package org.nonos.mesh.admin.zone;

import org.jspecify.annotations.Nullable;

/**
 * The right to store zones on a mirror.
 *
 * @param ticket a secret; in a request, as it was pasted
 * @param grantId only in an answer
 */
public record TicketJson(@Nullable String ticket, @Nullable String grantId) {
    @Override
    public String toString() {
        return "TicketJson[]";
    }
}
