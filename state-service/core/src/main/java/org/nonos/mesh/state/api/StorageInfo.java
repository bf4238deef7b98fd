package org.nonos.mesh.state.api;

/**
 * Describes what the node does with its copies.
 *
 * @param cacheBytes is the size of the copies that only the cache owns; it can exceed the limit while they are in use
 * @param seeds is whether the node uploads the capsules of other publishers now
 */
public record StorageInfo(long cacheBytes, boolean seeds) {}
