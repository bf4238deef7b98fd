package org.nonos.mesh.admin.ceremony;

/** A contribution that counts. */
public record ContributionJson(int turn, int phase, String contributor, String capsuleId, long cycle) {}
