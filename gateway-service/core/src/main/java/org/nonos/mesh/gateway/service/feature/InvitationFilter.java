package org.nonos.mesh.gateway.service.feature;

import java.util.function.Supplier;

/** Sees every invitation that this node makes or accepts, by whichever way it travels. Calls may block. */
public interface InvitationFilter {

    /** The invitation to hand out in place of the one that discovery made. */
    default String inviting(String uri) {
        return uri;
    }

    /** @param discovery gives the invitation to the discovery layer */
    default <T> T accepting(String pasted, Supplier<T> discovery) {
        return discovery.get();
    }
}
