package org.nonos.mesh.gateway.portmap;

import org.nonos.mesh.protocol.discovery.Endpoint;

/** What came of asking a router for a port. */
public sealed interface Mapping {

    /** @param protocol "PCP", "NAT-PMP" or "UPnP" */
    record Mapped(String protocol, Endpoint outside, long lifetimeSeconds) implements Mapping {}

    /** @param code the protocol's own */
    record Refused(String protocol, int code) implements Mapping {}

    /** The router's own address is private, or it has none: there is another NAT above it. */
    record NotOutermost() implements Mapping {}

    /** No answer that makes sense. */
    record Silent() implements Mapping {}

    /** Switched off, or there is no router that translates addresses. */
    record NotAsked() implements Mapping {}

    /** Of a router's consent, whatever it wrote for its address. */
    static Mapping granted(String protocol, String host, int port, long lifetimeSeconds) {
        return Endpoint.parse(host + ":" + port)
                .asOptional()
                .<Mapping>map(outside -> Endpoint.isPublic(outside.text())
                        ? new Mapped(protocol, outside, lifetimeSeconds)
                        : new NotOutermost())
                .orElseGet(Silent::new);
    }
}
