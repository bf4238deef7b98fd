package org.nonos.mesh.admin.peer;

/** Holds the name that the operator has given to a node. */
public record PeerNameJson(String onionAddress, String name) {}
