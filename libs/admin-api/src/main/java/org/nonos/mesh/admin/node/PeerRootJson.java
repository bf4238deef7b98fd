package org.nonos.mesh.admin.node;

/**
 * Describes the state root that a peer last reported.
 *
 * @param difference says why that root is not this node's, and is empty if the two are equal
 */
public record PeerRootJson(String onionAddress, String root, boolean agrees, long heardAtMillis, String difference) {}
