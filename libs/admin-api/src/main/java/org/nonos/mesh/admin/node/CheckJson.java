package org.nonos.mesh.admin.node;

/**
 * The answer to one question about this node.
 *
 * @param remedy empty where all is well
 */
public record CheckJson(String topic, String sentence, String remedy) {}
