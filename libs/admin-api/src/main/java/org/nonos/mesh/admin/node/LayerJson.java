package org.nonos.mesh.admin.node;

import java.util.List;
import java.util.Map;

/**
 * One layer of this node.
 *
 * @param state up or down
 */
public record LayerJson(String name, String state, Map<String, String> facts, List<FindingJson> findings) {}
