package org.nonos.mesh.admin.event;

/**
 * The line with which a capsule must begin if its proof is to count for an operator event.
 *
 * @param text ends with a line feed
 */
public record EventStatementJson(String text) {}
