package org.nonos.mesh.discovery;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Which of the addresses that the operator names get a beacon. Where a linked peer is, news goes over the link, so only one
 * beacon in {@value #ONE_IN} goes there, for other nodes behind that address. All others get each: they cannot hear the local
 * network, and must not be silenced by it.
 */
final class BeaconTargets {

    static final int ONE_IN = 4;

    private final List<String> named;

    /** No more than the gateway has links. */
    private final Map<NodeId, String> linkedHosts = new HashMap<>();

    private long turn;

    BeaconTargets(List<String> named) {
        this.named = named;
    }

    void linkUp(NodeId peer, String remoteAddress) {
        linkedHosts.put(peer, SourceAddress.host(remoteAddress));
    }

    void linkDown(NodeId peer) {
        linkedHosts.remove(peer);
    }

    void linksLost() {
        linkedHosts.clear();
    }

    /** Those of the next beacon. */
    List<String> next() {
        turn++;
        return turn % ONE_IN == 0
                ? named
                : named.stream()
                        .filter(target -> !isThere(SourceAddress.host(target)))
                        .toList();
    }

    /** As many peers are linked from that host as there are targets on it. */
    private boolean isThere(String host) {
        return Collections.frequency(linkedHosts.values(), host)
                >= named.stream()
                        .filter(target -> SourceAddress.host(target).equals(host))
                        .count();
    }
}
