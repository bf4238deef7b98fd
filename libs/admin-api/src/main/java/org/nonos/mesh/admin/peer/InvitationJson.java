package org.nonos.mesh.admin.peer;

import org.jspecify.annotations.Nullable;

/**
 * An invitation to a mesh.
 *
 * @param warning null unless all of its addresses are local; need not be sent
 * @param qrCode need not be sent
 */
public record InvitationJson(
        @Nullable String uri,
        @Nullable String warning,
        @Nullable String qrCode) {}
