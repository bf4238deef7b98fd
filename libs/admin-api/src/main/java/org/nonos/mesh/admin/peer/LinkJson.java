package org.nonos.mesh.admin.peer;

/**
 * Whether there is a link with a node, or why there is none.
 *
 * @param state linked, dialling, failed or none
 */
public record LinkJson(String state, String sentence, String remedy) {}
