package org.nonos.mesh.gateway.service.web.health;

import org.nonos.mesh.admin.node.HealthJson;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.protocol.layer.Layer;

/** These findings describe services that cannot report their own failure. */
final class LayerFindings {

    static final Finding RUNTIME_DOWN = Finding.critical(
            HealthJson.RUNTIME_DOWN,
            "The capsule runtime does not answer, so this node cannot run programs.",
            "Start or restart the container named runtime, and check that it shares the folder of mesh.gateway.runtime-socket with the gateway.");

    private LayerFindings() {}

    static Finding down(Layer layer) {
        return Finding.critical(
                "GATEWAY-LAYER-DOWN",
                "The " + layer.id() + " layer cannot be reached.",
                "Start the " + layer.id()
                        + " service, or restart it if it is frozen. If it stops again, its log gives the reason.");
    }

    static Finding busy(Layer layer) {
        return Finding.critical(
                "GATEWAY-LAYER-BUSY",
                "The " + layer.id() + " layer did not answer in time. It is paused, frozen or overloaded.",
                "Check the load of the machine. If this lasts, restart the " + layer.id() + " service.");
    }

    static Finding detached(Layer layer) {
        return Finding.critical(
                "GATEWAY-LAYER-DETACHED",
                "The " + layer.id()
                        + " layer runs, but it has not connected to the gateway, so it cannot talk to other nodes.",
                "This is normal for a few seconds after a start. If it lasts, check mesh.local.targets.gateway and the log of that service.");
    }
}
