package org.nonos.mesh.admin.node;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the mesh is closed, and who holds which key. It contains fingerprints, and never a key.
 *
 * @param keys are this node's, with the preferred one first
 * @param fileProblem is null unless the key file has become unusable
 * @param complete is false if the table of members is full
 * @param members are the other nodes of the whole mesh, also those that are offline
 */
public record RealmJson(
        boolean closed,
        List<String> keys,
        @Nullable String fileProblem,
        boolean complete,
        List<RealmMemberJson> members) {}
