package org.nonos.mesh.gateway.service.web.node;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.admin.node.TrafficJson;
import org.nonos.mesh.gateway.forwarding.ForwardingCore;
import org.nonos.mesh.gateway.service.forwarding.ForwardingLoop;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.loop.PeriodicTask;

/** The last hour of this node's traffic, in memory. */
public final class TrafficHistory {
    private static final int EVERY_SECONDS = 5;
    private static final int KEPT = 3_600 / EVERY_SECONDS;

    private final Deque<TrafficJson> samples = new ArrayDeque<>();

    /** Samples for as long as the links' threads run. */
    public TrafficHistory(Links links, ForwardingLoop plane) {
        links.executor()
                .scheduleWithFixedDelay(
                        new PeriodicTask(() -> sample(links, plane.counts().figures())),
                        0,
                        EVERY_SECONDS,
                        TimeUnit.SECONDS);
    }

    private synchronized void sample(Links links, ForwardingCore.Figures now) {
        if (samples.size() == KEPT) {
            samples.removeFirst();
        }
        samples.add(new TrafficJson(
                System.currentTimeMillis(),
                (long) (links.bytesSent() + links.bytesReceived()),
                now.ownBytes(),
                now.relayedBytes(),
                now.servedBytes()));
    }

    synchronized List<TrafficJson> all() {
        return List.copyOf(samples);
    }
}
