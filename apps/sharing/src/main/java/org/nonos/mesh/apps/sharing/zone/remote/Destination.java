package org.nonos.mesh.apps.sharing.zone.remote;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;

/** Where a stream leads, which decides the kind of its circuit. */
public sealed interface Destination {

    record Directory(NodeId node) implements Destination {}

    record Mirror(NodeId node) implements Destination {}

    /** The hidden service at which an owner serves one zone. */
    record Owner(ServiceAddress service) implements Destination {
        @Override
        public String toString() {
            return "Owner[]";
        }
    }
}
