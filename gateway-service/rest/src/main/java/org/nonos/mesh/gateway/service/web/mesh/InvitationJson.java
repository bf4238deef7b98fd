package org.nonos.mesh.gateway.service.web.mesh;

import org.jspecify.annotations.Nullable;

/**
 * An invitation, as it is made and as it is taken.
 *
 * @param warning null where it names an address that means something beyond this network
 * @param qrCode the uri: lines of 0 for light and 1 for dark, the margin included
 */
record InvitationJson(
        @Nullable String uri,
        @Nullable String warning,
        @Nullable String qrCode) {}
