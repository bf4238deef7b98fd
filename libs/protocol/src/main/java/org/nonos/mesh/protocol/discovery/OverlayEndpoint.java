package org.nonos.mesh.protocol.discovery;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.identity.Base32;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Where a node takes links as an onion service of Tor or Anyone. On the wire it is its key: {@code network u8 | key 32 | port u16}.
 * Within a node it is an {@link Endpoint} whose host is its address (Tor's rend-spec-v3, "Encoding onion addresses").
 */
public record OverlayEndpoint(Network network, Bytes32 key, int port) {

    static final int BYTES = 1 + Bytes32.LENGTH + 2;

    private static final int VERSION = 3;
    private static final int NAME_CHARS = 56;
    private static final Pattern RESERVED = Pattern.compile("(?i).*\\.(onion|anon|anyone)\\.?(:\\d+)?");

    /** The networks differ in their relays and in what they call their addresses. */
    public enum Network {
        TOR(1, "onion"),
        ANYONE(2, "anyone");

        private final int number;

        private final String suffix;

        Network(int number, String suffix) {
            this.number = number;
            this.suffix = suffix;
        }

        /** Without its dot. */
        public String suffix() {
            return suffix;
        }

        public Carrier carrier() {
            return this == TOR ? Carrier.TOR : Carrier.ANYONE;
        }
    }

    /** Whether a host, with or without its port, is of an overlay. No name server may be asked for it (RFC 7686). */
    public static boolean isReserved(String host) {
        return RESERVED.matcher(host).matches();
    }

    public static Optional<OverlayEndpoint> of(Endpoint endpoint) {
        String host = endpoint.host();
        return Arrays.stream(Network.values())
                .filter(network ->
                        host.length() == NAME_CHARS + 1 + network.suffix.length() && host.endsWith(network.suffix))
                .flatMap(network -> Base32.decode(host.substring(0, NAME_CHARS)).asOptional().stream()
                        .map(bytes -> new OverlayEndpoint(
                                network, Bytes32.of(Arrays.copyOf(bytes, Bytes32.LENGTH)), endpoint.port())))
                .filter(it -> it.endpoint().equals(endpoint))
                .findFirst();
    }

    /** From "host:port". */
    public static Optional<OverlayEndpoint> of(String text) {
        return isReserved(text) ? Endpoint.parse(text).asOptional().flatMap(OverlayEndpoint::of) : Optional.empty();
    }

    public Endpoint endpoint() {
        return new Endpoint(name(network.suffix) + "." + network.suffix, port);
    }

    /** The 56 characters, of a daemon whose addresses have that suffix: it is part of the checksum. */
    public String name(String suffix) {
        byte[] version = {VERSION};
        byte[] hashed = new ByteWriter()
                .bytes(("." + suffix + " checksum").getBytes(StandardCharsets.US_ASCII))
                .bytes32(key)
                .bytes(version)
                .toArray();
        try {
            byte[] checksum =
                    Arrays.copyOf(MessageDigest.getInstance("SHA3-256").digest(hashed), 2);
            return Base32.encode(
                    new ByteWriter().bytes32(key).bytes(checksum).bytes(version).toArray());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no SHA3-256", e);
        }
    }

    byte[] encode() {
        return new ByteWriter(BYTES).u8(network.number).bytes32(key).u16(port).toArray();
    }

    /** From the value of the TLV. Networks that this version does not know are passed over, as older nodes pass over all. */
    static List<Endpoint> readAll(byte[] value) {
        List<Endpoint> endpoints = new ArrayList<>();
        ByteReader in = new ByteReader(value);
        while (in.remaining() >= BYTES && endpoints.size() < Network.values().length) {
            int number = in.u8();
            Bytes32 key = in.bytes32();
            int port = in.u16();
            Arrays.stream(Network.values())
                    .filter(network -> network.number == number && port != 0)
                    .forEach(network -> endpoints.add(new OverlayEndpoint(network, key, port).endpoint()));
        }
        return endpoints;
    }
}
