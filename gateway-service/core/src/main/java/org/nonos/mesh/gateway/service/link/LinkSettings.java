package org.nonos.mesh.gateway.service.link;

import java.net.InetSocketAddress;
import java.util.List;

/**
 * Where this node listens and what it tells others.
 *
 * @param bind address and port of the listener; port 0 takes a free one
 * @param advertised "host:port" that others can reach; empty: found out from the interfaces
 * @param loopback a mesh of nodes on this machine only
 * @param postQuantumRequired whether a link without ML-KEM is refused
 * @param lookUpNames whether endpoints that peers advertise may be names
 * @param capBytesPerSecond for all links together, in each direction; 0: no cap
 * @param metered whether idle links are pinged as seldom as possible, by both ends
 * @param hidden nothing is dialled or accepted but through an overlay
 * @param dialFilter limits the addresses that are dialled
 */
public record LinkSettings(
        InetSocketAddress bind,
        List<String> advertised,
        boolean loopback,
        boolean postQuantumRequired,
        boolean lookUpNames,
        long capBytesPerSecond,
        boolean metered,
        boolean hidden,
        DialFilter dialFilter) {

    public LinkSettings(
            InetSocketAddress bind,
            List<String> advertised,
            boolean loopback,
            boolean postQuantumRequired,
            boolean lookUpNames,
            long capBytesPerSecond) {
        this(
                bind,
                advertised,
                loopback,
                postQuantumRequired,
                lookUpNames,
                capBytesPerSecond,
                false,
                false,
                DialFilter.NONE);
    }

    public LinkSettings withMetered(boolean paysForBytes) {
        return new LinkSettings(
                bind,
                advertised,
                loopback,
                postQuantumRequired,
                lookUpNames,
                capBytesPerSecond,
                paysForBytes,
                hidden,
                dialFilter);
    }

    /** The same, for a node whose links all run over an overlay. */
    public LinkSettings hiding() {
        return new LinkSettings(
                bind, List.of(), loopback, postQuantumRequired, false, capBytesPerSecond, metered, true, dialFilter);
    }
}
