package org.nonos.mesh.admin.zone;

/** Where a mirror offers to serve this node's zones to browsers. */
public record WebMirrorJson(String url) {}
