package org.nonos.mesh.admin.node;

/**
 * A sample of the byte counters.
 *
 * @param allBytes in and out, since the start
 */
public record TrafficJson(long atMillis, long allBytes, long ownBytes, long relayedBytes, long servedBytes) {}
