package org.nonos.mesh.admin.follow;

import java.util.List;

/**
 * Lists the nodes whose reports count for a label.
 *
 * @param nodes holds their addresses; if it is empty, every holder of the link counts
 */
public record AcceptedNodesJson(List<String> nodes) {}
