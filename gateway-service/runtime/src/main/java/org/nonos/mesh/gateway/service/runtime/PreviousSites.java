package org.nonos.mesh.gateway.service.runtime;

import java.util.Optional;
import org.nonos.mesh.gateway.service.site.Site;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Finds the version that a followed site has recently replaced, because pages that are still open load their assets from it. */
@FunctionalInterface
public interface PreviousSites {

    PreviousSites NONE = (_, _) -> Optional.empty();

    /**
     * Returns the version that this follow ran before the capsule, if the node holds it and may still serve it. This call blocks.
     *
     * @param follow a name such as {@code stable.shop}
     */
    Optional<Site> before(String follow, Bytes32 capsule);
}
