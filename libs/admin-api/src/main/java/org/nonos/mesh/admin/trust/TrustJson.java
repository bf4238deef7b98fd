package org.nonos.mesh.admin.trust;

/**
 * How far a node is trusted.
 *
 * @param verdict trusted, unscored or distrusted
 * @param banned whether the operator has banned the node, which makes it distrusted
 * @param vouchedScore the part of the score that rests on the word of other nodes, and does not count towards the verdict
 */
public record TrustJson(String verdict, double score, int tier, boolean banned, double vouchedScore) {}
