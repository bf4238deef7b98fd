package org.nonos.mesh.admin.node;

/**
 * Describes the state root that a peer last reported.
 *
 * @param difference says why that root is not this node's, and is empty if the two are equal
 */
public record PeerRootJson(String onionAddress, String root, boolean agrees, long heardAtMillis, String difference) {
    /** Describes a root as release 0.5.0 did. */
    public PeerRootJson(String onionAddress, String root, boolean agrees, long heardAtMillis) {
        this(onionAddress, root, agrees, heardAtMillis, "");
    }
}
