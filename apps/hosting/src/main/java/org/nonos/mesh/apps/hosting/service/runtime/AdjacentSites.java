package org.nonos.mesh.apps.hosting.service.runtime;

import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.apps.hosting.service.site.Site;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Finds the other versions of a followed site whose hashed assets a visitor may need, because her page belongs to one of them. */
public interface AdjacentSites {

    AdjacentSites NONE = (_, _) -> Optional.empty();

    /**
     * Returns the version that this follow ran before the capsule, if the node holds it and may still serve it. This call blocks.
     *
     * @param follow a name such as {@code stable.shop}
     */
    Optional<Site> before(String follow, Bytes32 capsule);

    /** Returns a search for one request. Each of its calls blocks, and gives another version that a quicker replica may run already. */
    default Supplier<Optional<Site>> after(String follow, Bytes32 capsule) {
        return Optional::empty;
    }
}
