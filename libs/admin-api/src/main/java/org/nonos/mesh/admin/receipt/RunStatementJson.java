package org.nonos.mesh.admin.receipt;

/**
 * Holds the line with which the evidence for a host run must begin.
 *
 * @param text ends with a line feed
 * @param expiresCycle is the cycle before which the receipt must be made
 */
public record RunStatementJson(String text, long cycle, long expiresCycle) {}
