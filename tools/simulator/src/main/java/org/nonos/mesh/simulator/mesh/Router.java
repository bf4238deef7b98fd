package org.nonos.mesh.simulator.mesh;

/**
 * Stands for the NAT of one site. It lets no dial in, and the nodes behind it reach each other at their private addresses.
 *
 * @param host is its public address
 * @param keepsPorts is false if it takes a new port for each destination, which defeats hole punching
 */
record Router(String host, boolean keepsPorts) {

    /** Returns the address from which a node of this site comes to a node elsewhere. */
    String endpointOf(SimulatedNode inside, SimulatedNode seenBy) {
        return host + ":" + (keepsPorts ? 40_512 + inside.number() : 10_000 + 100 * inside.number() + seenBy.number());
    }
}
