package org.nonos.mesh.admin.node;

import java.util.List;

/** Checks of reachability, router, clock and fetches. */
public record DiagnosisJson(List<CheckJson> checks) {}
