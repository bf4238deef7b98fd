package org.nonos.mesh.protocol.trust;

/** What a node's own observations say of another in one word, best first. A node of which nothing is known is unscored. */
public enum TrustLevel {
    TRUSTED,
    UNSCORED,
    DISTRUSTED
}
