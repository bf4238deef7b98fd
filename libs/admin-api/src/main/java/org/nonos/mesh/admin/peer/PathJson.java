package org.nonos.mesh.admin.peer;

import java.util.List;

/** A circuit in the topology. */
public record PathJson(List<String> path, String state, List<Boolean> postQuantum) {}
