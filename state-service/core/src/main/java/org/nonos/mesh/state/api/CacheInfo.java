package org.nonos.mesh.state.api;

/** Describes the cache. It can exceed its limit while its copies are in use. */
public record CacheInfo(long usedBytes, long limitBytes) {}
