package org.nonos.mesh.admin.zone;

import org.jspecify.annotations.Nullable;

/** @param target a link as it was pasted, or a name such as {@code git.alice} */
public record TargetJson(@Nullable String target) {
    @Override
    public String toString() {
        return "TargetJson[]";
    }
}
