package org.nonos.mesh.admin.expose;

import java.util.List;

/**
 * A service that this node exposes.
 *
 * @param state public, starting, reachable, or suspended after a restore; a suspended service has no address
 * @param directories nodes that hold its descriptor
 * @param targetHost the container or host on which it listens; empty for the node's own machine
 * @param postQuantumAddress also names the service's post-quantum key; it is empty for a public service
 */
public record ServiceJson(
        String id,
        String address,
        boolean atNode,
        int port,
        int targetPort,
        List<String> clients,
        String state,
        int introductionPoints,
        int directories,
        String targetHost,
        String postQuantumAddress) {}
