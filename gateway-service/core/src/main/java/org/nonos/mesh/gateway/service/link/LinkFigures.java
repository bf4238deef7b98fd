package org.nonos.mesh.gateway.service.link;

/**
 * What has been measured on a link.
 *
 * @param rttMicros smoothed round trip of pings; 0 before the first, and on a link that an overlay or a bridge carries
 * @param bytesIn since the link stands, frames' heads included, without TLS
 * @param deliveredBytesPerSecond best second seen in either direction, fading by a tenth each ping
 * @param peerProbedRate bytes a second that the peer sent in a rate probe, or 0
 * @param ownProbedRate the same of this node, as a peer that it has dialled reports it
 */
public record LinkFigures(
        int rttMicros,
        long bytesIn,
        long bytesOut,
        long deliveredBytesPerSecond,
        int peerProbedRate,
        int ownProbedRate) {}
