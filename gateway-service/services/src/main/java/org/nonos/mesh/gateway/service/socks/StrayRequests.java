package org.nonos.mesh.gateway.service.socks;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What programs ask of the SOCKS port although it cannot serve it: told once for each name, and remembered for a while as
 * the reason of a finding. Where programs go in the mesh is never told.
 */
public final class StrayRequests {

    /** A browser that was set up wrongly asks for hundreds of names, which are nobody else's business. */
    static final int MAX_TOLD = 32;

    static final long REMEMBERED_MILLIS = 600_000;

    private final LongSupplier clock;
    private final Consumer<String> log;
    private final Set<String> told = new HashSet<>();
    private final AtomicLong outsideUntilMillis = new AtomicLong(Long.MIN_VALUE);

    /** @param log takes one line for people */
    public StrayRequests(LongSupplier clock, Consumer<String> log) {
        this.clock = clock;
        this.log = log;
    }

    void refused(SocksRefusal reason, String proxy, String asked) {
        if (reason.leadsOutside()) {
            outsideUntilMillis.set(clock.getAsLong() + REMEMBERED_MILLIS);
        }
        String advice = reason.advice(proxy, asked);
        if (!advice.isEmpty()) {
            tellOnce(advice);
        }
    }

    private synchronized void tellOnce(String advice) {
        if (told.size() < MAX_TOLD && told.add(advice)) {
            log.accept("SOCKS: " + advice);
            if (told.size() == MAX_TOLD) {
                log.accept(
                        "SOCKS: further refused requests are not logged, but are counted in mesh_gateway_refused_total");
            }
        }
    }

    /** Whether a program has asked for something outside the mesh within the last ten minutes. */
    boolean lately() {
        return clock.getAsLong() < outsideUntilMillis.get();
    }
}
