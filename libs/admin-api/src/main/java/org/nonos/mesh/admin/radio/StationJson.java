package org.nonos.mesh.admin.radio;

import java.util.List;

/**
 * A station that was heard on a port.
 *
 * @param hearsThisNode by a Bloom filter, so at times wrongly true
 */
public record StationJson(
        String onionAddress,
        String port,
        int beacons,
        long heardAgoMillis,
        boolean hearsThisNode,
        List<String> endpoints) {}
