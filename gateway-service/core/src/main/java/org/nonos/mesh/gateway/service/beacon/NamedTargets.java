package org.nonos.mesh.gateway.service.beacon;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends beacons to every address of a DNS name, and remembers which lookups fail. A silent name server takes many seconds to
 * time out, so lookups run off the caller's thread, one at a time for each name.
 */
final class NamedTargets {
    static final int MAX_NAMES = 64;

    /** A name that gets no beacon for so long has been removed from discovery's settings. */
    static final long FAILURE_EXPIRY_MILLIS = TimeUnit.HOURS.toMillis(1);

    private static final int MAX_ADDRESSES_PER_NAME = 64;
    private static final Logger LOG = LoggerFactory.getLogger(NamedTargets.class);

    private final Function<String, List<InetSocketAddress>> resolver;
    private final BiConsumer<InetSocketAddress, byte[]> socket;
    private final Executor executor;
    private final LongSupplier clock;

    /** The newest beacon for each name that is being looked up. */
    private final Map<String, byte[]> waiting = new HashMap<>();

    private final Map<String, Long> failedAtMillis = new TreeMap<>();

    NamedTargets(
            Function<String, List<InetSocketAddress>> resolver,
            BiConsumer<InetSocketAddress, byte[]> socket,
            Executor executor,
            LongSupplier clock) {
        this.resolver = resolver;
        this.socket = socket;
        this.executor = executor;
        this.clock = clock;
    }

    synchronized void send(String target, byte[] payload) {
        if (waiting.replace(target, payload) == null && waiting.size() < MAX_NAMES) {
            waiting.put(target, payload);
            executor.execute(() -> resolved(target, resolver.apply(target)));
        }
    }

    private synchronized void resolved(String target, List<InetSocketAddress> addresses) {
        byte[] payload = Objects.requireNonNull(waiting.remove(target));
        addresses.stream().limit(MAX_ADDRESSES_PER_NAME).forEach(address -> socket.accept(address, payload));
        boolean failedBefore = failedAtMillis.remove(target) != null;
        if (addresses.isEmpty() && unresolved().size() < MAX_NAMES) {
            failedAtMillis.put(target, clock.getAsLong());
            if (!failedBefore) {
                LOG.warn(
                        "the DNS lookup of {} fails; check the name server, and mesh.discovery.unicast-targets",
                        target);
            }
        } else if (failedBefore) {
            LOG.info("the DNS lookup of {} works again", target);
        }
    }

    synchronized List<String> unresolved() {
        failedAtMillis.values().removeIf(at -> clock.getAsLong() - at > FAILURE_EXPIRY_MILLIS);
        return List.copyOf(failedAtMillis.keySet());
    }
}
