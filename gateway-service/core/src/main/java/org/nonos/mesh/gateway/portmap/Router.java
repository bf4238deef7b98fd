package org.nonos.mesh.gateway.portmap;

import java.net.InetAddress;
import java.util.Optional;

/** The way to one router; nothing goes anywhere else. Calls wait a few seconds at most, and are empty without an answer. */
public interface Router {

    /** This machine's IPv4 address, as the router sees it. */
    InetAddress ownAddress();

    /** A datagram to the port of PCP and NAT-PMP, and the one that answers it. */
    Optional<byte[]> ask(byte[] request);

    /** The same for a search of SSDP. */
    Optional<String> search(String request);

    /** A document from a URL of the router's. */
    Optional<String> get(String url);

    /** A SOAP call to a URL that may be relative to {@code base}; the answer is given whatever its status. */
    Optional<String> call(String base, String url, String action, String body);
}
