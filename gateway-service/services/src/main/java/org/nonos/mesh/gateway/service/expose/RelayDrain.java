package org.nonos.mesh.gateway.service.expose;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.gateway.service.forwarding.ForwardingLoop;
import org.nonos.mesh.rendezvous.ServiceRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Holds the node's stop up while other nodes move their streams off its circuits, which include those to its rendezvous and introduction
 * points. It needs only the gateway, because the other services may have stopped at the same moment.
 */
final class RelayDrain implements ApplicationListener<ContextClosedEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(RelayDrain.class);
    private static final Duration POLL = Duration.ofMillis(10);

    /** A circuit that is silent for this fraction of the limit is not waited for. Its origin is gone, or cannot move its idle streams. */
    private static final int QUIET_DIVISOR = 3;

    private final ForwardingLoop plane;
    private final Duration limit;

    RelayDrain(ForwardingLoop plane, Duration limit) {
        this.plane = plane;
        this.limit = limit;
    }

    /** This event comes before any part of the process stops. */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (limit.isZero()) {
            return;
        }
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        long quietMillis = limit.dividedBy(QUIET_DIVISOR).toMillis();
        plane.submit(new ForwardingInput.Drain());
        try {
            while (System.nanoTime() - deadlineNanos < 0
                    && plane.isRelaying(ServiceRequest.SERVICE, quietMillis)
                            .get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                Thread.sleep(POLL);
            }
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("The forwarding plane has not said whether it still relays.", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
