package org.nonos.mesh.gateway.service.admin;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.gateway.service.feature.ListeningPort;
import org.nonos.mesh.gateway.service.feature.SettingChecks;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Holds what monitors need.
 *
 * @param metricsAddress where the port for metrics and health listens
 * @param metricsPort a further TCP port that serves only metrics and health; 0 opens none
 * @param healthMinPeers the node is unhealthy while it has fewer links
 */
@ConfigurationProperties("mesh.gateway")
public record MonitoringProperties(
        @DefaultValue("127.0.0.1") String metricsAddress,
        @DefaultValue("0") int metricsPort,
        @DefaultValue("0") int healthMinPeers)
        implements FeatureSettings {

    public MonitoringProperties {
        SettingChecks.address("metrics-address", metricsAddress);
        SettingChecks.port("metrics-port", metricsPort, 0);
        if (healthMinPeers < 0) {
            throw new IllegalArgumentException(
                    "mesh.gateway.health-min-peers must be 0 or more, but is " + healthMinPeers);
        }
    }

    Optional<InetSocketAddress> metricsBind() {
        return metricsPort == 0
                ? Optional.empty()
                : Optional.of(
                        new InetSocketAddress(SettingChecks.address("metrics-address", metricsAddress), metricsPort));
    }

    @Override
    public List<ListeningPort> listeningPorts() {
        return metricsBind().stream()
                .map(bind -> new ListeningPort("mesh.gateway.metrics-address", "mesh.gateway.metrics-port", bind, true))
                .toList();
    }
}
