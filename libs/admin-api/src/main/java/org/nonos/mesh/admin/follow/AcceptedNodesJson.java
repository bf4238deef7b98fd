package org.nonos.mesh.admin.follow;

import java.util.List;

/**
 * Lists the nodes whose reports count for a label.
 *
 * @param nodes holds their addresses
 * @param anybody is true if there is no list, and every holder of the link counts
 */
public record AcceptedNodesJson(List<String> nodes, boolean anybody) {}
