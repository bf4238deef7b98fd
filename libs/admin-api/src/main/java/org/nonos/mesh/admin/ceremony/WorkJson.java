package org.nonos.mesh.admin.ceremony;

/** Progress of a computation for a ceremony. */
public record WorkJson(String stage, int done, int total) {}
