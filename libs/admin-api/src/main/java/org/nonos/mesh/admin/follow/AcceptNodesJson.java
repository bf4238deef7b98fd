package org.nonos.mesh.admin.follow;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes the list of the nodes whose reports count for a label.
 *
 * @param add holds addresses of nodes, or the names, ids or short addresses of servers that have reported
 * @param remove holds nodes in the same forms
 * @param anybody ends the list, so that every holder of the link counts again
 */
public record AcceptNodesJson(
        @Nullable List<String> add,
        @Nullable List<String> remove,
        @Nullable Boolean anybody) {}
