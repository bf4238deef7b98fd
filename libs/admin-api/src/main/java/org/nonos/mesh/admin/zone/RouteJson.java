package org.nonos.mesh.admin.zone;

/**
 * The way that a transfer's files take.
 *
 * @param kind {@code none}, {@code direct}, {@code relayed}, {@code fallback} (relayed, since the direct way failed) or {@code owner}
 * @param explanation sentences on what limits the speed, and what a faster choice would reveal
 */
public record RouteJson(String kind, String explanation) {}
