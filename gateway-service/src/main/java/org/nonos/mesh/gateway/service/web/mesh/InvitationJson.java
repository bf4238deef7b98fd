package org.nonos.mesh.gateway.service.web.mesh;

import org.jspecify.annotations.Nullable;

/**
 * An invitation, as it is made and as it is taken.
 *
 * @param warning null where it names an address that means something beyond this network
 */
record InvitationJson(@Nullable String uri, @Nullable String warning) {}
