package org.nonos.mesh.protocol.discovery;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * How to dial and authenticate a node. Unlike an {@link Invitation} it is short, unsigned and never expires: the link's handshake
 * proves both keys. The format is in {@code docs/spec/zones.md}.
 *
 * @param keyHash of its post-quantum key; empty if it is not to be pinned
 * @param endpoints one to three, with hosts, of at most 68 encoded bytes together
 */
public record Contact(NodeId node, long realmTag, Optional<Bytes32> keyHash, List<Endpoint> endpoints) {

    private static final int MAX_ENDPOINTS = 3;

    /** The longest host name fits, and a link with one contact stays within 300 characters. */
    private static final int MAX_ENDPOINT_BYTES = 68;

    private static final int CHECKSUM_BYTES = 3;
    private static final int FIXED_BYTES = 1 + 2 * Bytes32.LENGTH + Realm.TAG_BYTES + CHECKSUM_BYTES;
    private static final int ONION = 2;

    public Contact {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty() || !fitting(endpoints).equals(endpoints)) {
            throw new IllegalArgumentException("these endpoints do not fit a contact: " + endpoints);
        }
    }

    /** With as many of the endpoints as fit, in their order; empty if none has a host. */
    public static Optional<Contact> of(
            NodeId node, long realmTag, Optional<Bytes32> keyHash, List<Endpoint> endpoints) {
        return Optional.of(fitting(endpoints))
                .filter(it -> !it.isEmpty())
                .map(it -> new Contact(node, realmTag, keyHash, it));
    }

    /** The endpoints worth giving to strangers: one of each {@link Reach} first, and local ones only where there are no others. */
    public static List<Endpoint> forStrangers(List<Endpoint> endpoints) {
        List<Endpoint> outside =
                endpoints.stream().filter(it -> Reach.of(it).isPublic()).toList();
        Map<Reach, Endpoint> first = new TreeMap<>(Comparator.reverseOrder());
        outside.forEach(it -> first.putIfAbsent(Reach.of(it), it));
        return outside.isEmpty()
                ? endpoints
                : Stream.concat(first.values().stream(), outside.stream())
                        .distinct()
                        .toList();
    }

    private static List<Endpoint> fitting(List<Endpoint> endpoints) {
        List<Endpoint> taken = new ArrayList<>();
        int freeBytes = MAX_ENDPOINT_BYTES;
        for (Endpoint endpoint : endpoints) {
            int bytes = bytesOf(endpoint).length;
            if (!endpoint.fromSource()
                    && !taken.contains(endpoint)
                    && taken.size() < MAX_ENDPOINTS
                    && bytes <= freeBytes) {
                taken.add(endpoint);
                freeBytes -= bytes;
            }
        }
        return taken;
    }

    /** The endpoints for a sentence. */
    public String addresses() {
        return endpoints.stream().map(Endpoint::text).collect(Collectors.joining(", "));
    }

    /** At most 144 bytes; the first says how many. */
    public byte[] encode() {
        ByteWriter list = new ByteWriter();
        endpoints.forEach(it -> list.bytes(bytesOf(it)));
        byte[] listed = list.toArray();
        ByteWriter out = new ByteWriter()
                .u8(FIXED_BYTES + listed.length)
                .bytes32(node.key())
                .i64(realmTag)
                .bytes32(keyHash.orElse(Bytes32.ZERO))
                .bytes(listed);
        byte[] checksum = Hashes.domain("contact-checksum", out.toArray()).toArray();
        return out.bytes(Arrays.copyOf(checksum, CHECKSUM_BYTES)).toArray();
    }

    private static byte[] bytesOf(Endpoint endpoint) {
        return OverlayEndpoint.of(endpoint)
                .map(it -> new ByteWriter().u8(ONION).bytes(it.encode()).toArray())
                .orElseGet(endpoint::encode);
    }

    /** Accepts only what {@link #encode} writes. */
    public static Decoded<Contact> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.u8();
        NodeId node = new NodeId(in.bytes32());
        long realmTag = in.i64();
        Optional<Bytes32> keyHash = Optional.of(in.bytes32()).filter(it -> !it.equals(Bytes32.ZERO));
        List<Endpoint> endpoints = new ArrayList<>();
        for (int i = 0; i < MAX_ENDPOINTS && in.remaining() > CHECKSUM_BYTES; i++) {
            readEndpoint(in).ifPresent(endpoints::add);
        }
        return of(node, realmTag, keyHash, endpoints)
                .filter(it -> Arrays.equals(it.encode(), bytes))
                .map(Decoded::ok)
                .orElse(Decoded.refused("mistyped", "the contact does not match its checksum"));
    }

    private static Optional<Endpoint> readEndpoint(ByteReader in) {
        int kind = in.u8();
        return kind == ONION
                ? OverlayEndpoint.readAll(in.bytes(OverlayEndpoint.BYTES)).stream()
                        .findFirst()
                : Endpoint.read(kind, in).asOptional();
    }
}
