package org.nonos.mesh.apps.sharing.zone.owner;

import org.nonos.mesh.apps.sharing.zone.remote.ZoneServer;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Hosts one hidden service for each zone, so that two links do not show a common owner. */
public interface HiddenServices {

    ServiceAddress addressOf(Bytes32 zone);

    void start(Bytes32 zone, ZoneServer server);

    void stop(Bytes32 zone);

    /** Blocks for some seconds at most; false at once while the node has no link. */
    boolean awaitReachable(Bytes32 zone);
}
