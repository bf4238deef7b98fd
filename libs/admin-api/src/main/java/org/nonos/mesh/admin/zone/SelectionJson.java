package org.nonos.mesh.admin.zone;

import java.util.Map;

/**
 * What of some files would not be shared.
 *
 * @param leftOut the reason by path: git, mesh, meshignore or secret
 */
public record SelectionJson(Map<String, String> leftOut) {}
