package org.nonos.mesh.gateway.admission;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * Counts connections in all, per address and per subnet, and the rate of inbound handshakes. The maps hold no more than
 * the connections that stand. One thread at a time.
 */
public final class ConnectionTable {

    /** The last eighth of each limit is for this node's own dials, so that nobody keeps it from its guards by dialling it. */
    private static final int RESERVED_PART = 8;

    /** What one public network may hold once half of all links are taken, so that it takes many networks to fill the table. */
    private static final int NETWORK_LINKS_WHEN_BUSY = 8;

    private final GatewayLimits limits;
    private final TokenBucket handshakes;
    private final Map<String, Integer> perAddress = new HashMap<>();
    private final Map<String, Integer> perSubnet = new HashMap<>();
    private final Map<String, Integer> perNetwork = new HashMap<>();
    private int total;

    public ConnectionTable(GatewayLimits limits, long nowMillis) {
        this.limits = limits;
        this.handshakes = new TokenBucket(limits.handshakesPerSecond(), 2.0 * limits.handshakesPerSecond(), nowMillis);
    }

    /** Empty when admitted, and then {@link #release} must follow; otherwise the reason. */
    public String admitInbound(byte[] address, long nowMillis) {
        String refusal = room(address, limit -> limit - limit / RESERVED_PART);
        if (refusal.isEmpty()
                && 2 * total >= limits.maxLinks()
                && publicNetwork(address).map(perNetwork::get).orElse(0) >= NETWORK_LINKS_WHEN_BUSY) {
            refusal = "too-many-links-from-subnet";
        }
        if (refusal.isEmpty() && !takeHandshake(nowMillis)) {
            refusal = "handshake-rate";
        }
        if (refusal.isEmpty()) {
            add(address);
        }
        return refusal;
    }

    /** As for inbound ones, but the handshake rate does not count: we dial by our own will. */
    public String admitOutbound(byte[] address) {
        String refusal = room(address, limit -> limit);
        if (refusal.isEmpty()) {
            add(address);
        }
        return refusal;
    }

    public void release(byte[] address) {
        total--;
        publicNetwork(address)
                .ifPresent(network -> perNetwork.computeIfPresent(network, (k, n) -> n > 1 ? n - 1 : null));
        perAddress.computeIfPresent(HexFormat.of().formatHex(address), (k, n) -> n > 1 ? n - 1 : null);
        perSubnet.computeIfPresent(subnet(address), (k, n) -> n > 1 ? n - 1 : null);
    }

    /** Whether a further connection of a peer is within the rate of handshakes. */
    public boolean takeHandshake(long nowMillis) {
        return handshakes.take(1, nowMillis);
    }

    public int total() {
        return total;
    }

    private String room(byte[] address, IntUnaryOperator open) {
        if (total >= open.applyAsInt(limits.maxLinks())) {
            return "too-many-links";
        }
        if (perAddress.getOrDefault(HexFormat.of().formatHex(address), 0)
                >= open.applyAsInt(limits.maxLinksPerAddress())) {
            return "too-many-links-from-address";
        }
        return perSubnet.getOrDefault(subnet(address), 0) >= open.applyAsInt(limits.maxLinksPerSubnet())
                ? "too-many-links-from-subnet"
                : "";
    }

    private void add(byte[] address) {
        total++;
        publicNetwork(address).ifPresent(network -> perNetwork.merge(network, 1, Integer::sum));
        perAddress.merge(HexFormat.of().formatHex(address), 1, Integer::sum);
        perSubnet.merge(subnet(address), 1, Integer::sum);
    }

    private static Optional<String> publicNetwork(byte[] address) {
        byte[] endpoint = new ByteWriter()
                .u8(address.length == 4 ? 4 : 6)
                .bytes(address)
                .u16(1)
                .toArray();
        return Endpoint.decode(endpoint).asOptional().flatMap(Endpoint::publicNetwork);
    }

    static String subnet(byte[] address) {
        int prefixBytes = address.length == 4 ? 3 : Math.min(6, address.length);
        return address.length + ":" + HexFormat.of().formatHex(Arrays.copyOf(address, prefixBytes));
    }
}
