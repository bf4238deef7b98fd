package org.nonos.mesh.protocol.fee;

import org.nonos.mesh.protocol.identity.NodeId;

/**
 * How many more units may be counted on one link.
 *
 * @param mayEarn that the peer may come to owe
 * @param mayOwe that this node may; 0 also where the peer takes no fares
 * @param mark of the last {@link FareCount} that this limit allows for: what was earned since is taken off
 */
public record CreditLimit(NodeId peer, long mayEarn, long mayOwe, long mark) {}
