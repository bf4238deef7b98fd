package org.nonos.mesh.state.api;

import java.util.Optional;
import org.nonos.mesh.protocol.capsule.AccessKey;

/**
 * Says how a capsule from outside the mesh is kept.
 *
 * @param claimed whether only claims keep the copy; otherwise the operator becomes its owner
 * @param listed whether the node offers the copy
 * @param key is the key under which a private capsule is served
 */
public record ImportTerms(boolean claimed, boolean listed, Optional<AccessKey> key) {

    /** Keeps and offers the copy until the operator removes it. */
    public static final ImportTerms OPERATOR = new ImportTerms(false, true, Optional.empty());
}
