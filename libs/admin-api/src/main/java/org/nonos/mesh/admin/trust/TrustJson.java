package org.nonos.mesh.admin.trust;

/**
 * How far a node is trusted.
 *
 * @param verdict trusted, unscored or distrusted
 */
public record TrustJson(String verdict, double score, int tier) {}
