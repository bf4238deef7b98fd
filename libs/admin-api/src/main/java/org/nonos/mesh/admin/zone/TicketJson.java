package org.nonos.mesh.admin.zone;

import org.jspecify.annotations.Nullable;

/**
 * The right to store zones on a mirror.
 *
 * @param ticket a secret; in a request, as it was pasted
 * @param grantId only in an answer, like the following
 * @param address where it leads, several with commas
 * @param warning null if everybody can dial that address
 */
public record TicketJson(
        @Nullable String ticket,
        @Nullable String grantId,
        @Nullable String address,
        @Nullable String warning) {

    /** Without an address. */
    public TicketJson(@Nullable String ticket, @Nullable String grantId) {
        this(ticket, grantId, null, null);
    }

    @Override
    public String toString() {
        return "TicketJson[]";
    }
}
