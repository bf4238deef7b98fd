package org.nonos.mesh.gateway.service.feature;

import java.nio.file.Path;

/** Whether the node conceals its address: it then sends no beacons, and links through detours only. */
public interface HiddenMode {

    boolean isOn();

    /** Called before the identity is opened or created; may refuse the start. */
    default void check(Path gatewayFolder) {}

    /** Called as soon as the identity is open. */
    default void mark(Path gatewayFolder) {}
}
