package org.nonos.mesh.admin.zone;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Zones and capsules that this node refuses.
 *
 * @param entries {@code zone:HASH} or {@code capsule:HASH}; a request also takes links, names and capsule ids, up to 1,000 at once
 */
public record DenyListJson(@Nullable List<@Nullable String> entries) {
    @Override
    public String toString() {
        return "DenyListJson[]";
    }
}
