package org.nonos.mesh.kit.boot;

import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.layer.Layer;

/** Lets tests in other packages start a node without the handlers and exits that {@link MeshApplication} gives a process. */
public final class MeshApplicationAccess {

    private MeshApplicationAccess() {}

    public static Map<String, Object> nodeDefaults() {
        return MeshApplication.defaults(List.of(Layer.values()));
    }
}
