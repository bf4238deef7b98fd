package org.nonos.mesh.apps.sharing.service.webmirror;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.bound.TokenBucket;

/** Shares the listener among visitors, whose addresses stay in memory. Thread-safe. */
final class VisitorLimits {
    private static final int MAX_VISITORS = 10_000;
    private static final int BURST_SECONDS = 5;
    private static final int SHARES = 8;

    /** Of an IPv6 address: the prefix that one household gets. */
    private static final int NETWORK_BYTES = 7;

    private final WebMirrorProperties properties;
    private final LongSupplier steadyMillis;
    private final Map<String, TokenBucket> rates = new BoundedMap<>(MAX_VISITORS);
    private final Map<String, Integer> running = new HashMap<>();
    private final TokenBucket bytes;

    VisitorLimits(WebMirrorProperties properties, LongSupplier steadyMillis) {
        this.properties = properties;
        this.steadyMillis = steadyMillis;
        double perSecond = (double) properties.bytesPerSecond();
        this.bytes = new TokenBucket(perSecond, perSecond, steadyMillis.getAsLong());
    }

    /**
     * Takes the first of the addresses that the operator's proxies appended, because the visitor can forge any before it. All requests
     * that lack this address count as one visitor's.
     */
    String visitorOf(List<String> forwardedFor) {
        String[] hops = String.join(",", forwardedFor).split(",", -1);
        if (hops.length < properties.proxies()) {
            return "";
        }
        try {
            byte[] address = InetAddress.ofLiteral(hops[hops.length - properties.proxies()].strip())
                    .getAddress();
            return HexFormat.of().formatHex(address, 0, Math.min(address.length, NETWORK_BYTES));
        } catch (IllegalArgumentException noAddress) {
            return "";
        }
    }

    /** If it returns true, {@link #leave} must follow. */
    synchronized boolean enter(String visitor) {
        long now = steadyMillis.getAsLong();
        double perSecond = properties.requestsPerSecond();
        boolean admitted = running.getOrDefault(visitor, 0) < properties.maxConnections() / SHARES
                && running.values().stream().mapToInt(it -> it).sum() < properties.maxConnections()
                && rates.computeIfAbsent(visitor, _ -> new TokenBucket(perSecond, BURST_SECONDS * perSecond, now))
                        .take(now);
        if (admitted) {
            running.merge(visitor, 1, Integer::sum);
        }
        return admitted;
    }

    synchronized void leave(String visitor) {
        running.computeIfPresent(visitor, (_, count) -> count == 1 ? null : count - 1);
    }

    /** How long to wait before sending so much. */
    synchronized long delayMillis(int count) {
        return properties.bytesPerSecond() == 0 ? 0 : bytes.takeInDebt(count, steadyMillis.getAsLong());
    }
}
