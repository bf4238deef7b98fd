package org.nonos.mesh.admin.run;

/**
 * How far a node is with preparing a program or web capsule.
 *
 * @param stage none, fetching, loading (into its sandbox), compiling or ready
 * @param totalBytes of the capsule; 0 before it is loaded
 */
public record PreparationJson(String stage, long loadedBytes, long totalBytes) {}
