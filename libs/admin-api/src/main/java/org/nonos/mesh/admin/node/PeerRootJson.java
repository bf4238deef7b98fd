package org.nonos.mesh.admin.node;

/** The state root that a peer last reported. */
public record PeerRootJson(String onionAddress, String root, boolean agrees, long heardAtMillis) {}
