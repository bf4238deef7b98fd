package org.nonos.mesh.protocol.trust;

import org.nonos.mesh.protocol.identity.NodeId;

/**
 * What a node's own circuits have shown it of another. It steers the node's choice of paths and holders, and must influence
 * nothing that other nodes can attribute to it.
 *
 * @param earned by relaying, 0 to 1; adds to the trust score
 * @param doubted whether it has failed circuits more than it has carried them
 * @param lied whether it has recently sent false content as a destination
 */
public record PrivateScore(NodeId node, double earned, boolean doubted, boolean lied) {

    public PrivateScore {
        if (!(earned >= 0 && earned <= 1)) {
            throw new IllegalArgumentException("a score is 0 to 1, not " + earned);
        }
    }

    public static PrivateScore unknown(NodeId node) {
        return new PrivateScore(node, 0, false, false);
    }
}
