package org.nonos.mesh.admin.trust;

/**
 * The trust score of a node.
 *
 * @param verdict as in {@link TrustJson}
 */
public record ScoreJson(String onionAddress, String verdict, double score, int tier, boolean banned) {}
