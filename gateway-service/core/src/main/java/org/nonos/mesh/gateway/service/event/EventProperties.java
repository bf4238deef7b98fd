package org.nonos.mesh.gateway.service.event;

import java.time.Duration;
import org.nonos.mesh.gateway.event.EventLimits;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Limits the age and the size of the events that the node keeps.
 *
 * @param maxBytes is shared equally between the node's own activity and operator events
 */
@ConfigurationProperties("mesh.gateway.events")
public record EventProperties(
        @DefaultValue("7d") Duration retention,
        @DefaultValue("134217728") long maxBytes) implements FeatureSettings {
    public static final String STORE_FILE = "events.db";
    private static final long MIN_BYTES = 1L << 20;

    public EventProperties {
        if (retention.compareTo(Duration.ofMinutes(1)) < 0) {
            throw new IllegalArgumentException("mesh.gateway.events.retention must be at least 1m");
        }
        if (maxBytes < MIN_BYTES) {
            throw new IllegalArgumentException("mesh.gateway.events.max-bytes must be at least " + MIN_BYTES);
        }
    }

    EventLimits toLimits() {
        return new EventLimits(retention.toMillis(), maxBytes / 2, maxBytes / 2);
    }
}
