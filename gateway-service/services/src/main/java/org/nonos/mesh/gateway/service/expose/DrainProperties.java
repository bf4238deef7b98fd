package org.nonos.mesh.gateway.service.expose;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Says how the node stops.
 *
 * @param drainSeconds the longest time for which a stopping node goes on relaying, so that other nodes can move their streams
 */
@ConfigurationProperties("mesh.gateway")
public record DrainProperties(@DefaultValue("6") int drainSeconds) {

    private static final int MAX_SECONDS = 600;

    public DrainProperties {
        if (drainSeconds < 0 || drainSeconds > MAX_SECONDS) {
            throw new IllegalArgumentException(
                    "mesh.gateway.drain-seconds must be 0 to " + MAX_SECONDS + ", but is " + drainSeconds);
        }
    }
}
