package org.nonos.mesh.apps.sharing.zone.remote;

import org.nonos.mesh.protocol.identity.NodeId;

/** @param network as for path diversity; empty if the node lies in none */
public record ZoneNode(NodeId id, String network, boolean directory, boolean openMirror, long firstSeenMillis) {}
