package org.nonos.mesh.admin.node;

import java.util.List;

/**
 * A volume on which layers of the node store their data.
 *
 * @param sizeBytes 0 if the file system reports neither its size nor its free space
 * @param state ok, low, full or read-only
 */
public record DiskJson(List<String> layers, long sizeBytes, long freeBytes, String state) {}
