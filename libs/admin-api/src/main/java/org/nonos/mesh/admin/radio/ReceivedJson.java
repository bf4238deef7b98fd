package org.nonos.mesh.admin.radio;

import java.util.List;

/** The objects in a file of frames. */
public record ReceivedJson(List<AirObjectJson> objects) {}
