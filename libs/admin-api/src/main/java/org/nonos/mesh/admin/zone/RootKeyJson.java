package org.nonos.mesh.admin.zone;

import org.jspecify.annotations.Nullable;

/** @param key in Base64, unencrypted; in a request, null means the one that the node has */
public record RootKeyJson(@Nullable String key) {
    @Override
    public String toString() {
        return "RootKeyJson[]";
    }
}
