package org.nonos.mesh.admin.node;

import java.util.List;

/**
 * Describes when this node sends beacons, and whose it has heard.
 *
 * @param intervalMillis is 0 if this node sends none
 * @param reason explains the present interval
 * @param total counts the nodes that were heard by beacon
 * @param heard has the newest beacon of up to 1,024 of those nodes
 */
public record BeaconsJson(long intervalMillis, String reason, int total, List<BeaconJson> heard) {}
