package org.nonos.mesh.gateway.service.expose;

import static org.nonos.mesh.gateway.service.feature.SettingChecks.port;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.gateway.service.feature.ListeningPort;
import org.nonos.mesh.gateway.service.socks.SocksClients;
import org.nonos.mesh.gateway.stream.ServiceLimits;
import org.nonos.mesh.gateway.stream.StreamLimits;
import org.nonos.mesh.protocol.backup.BackupRules;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.annotation.Order;

/**
 * The configuration of exposed services and of the SOCKS listener.
 *
 * @param socksEnabled whether programs of this machine find a SOCKS5 listener on 127.0.0.1
 * @param socksPort its TCP port; 0 takes a free port
 * @param socksForHost whether the host of this container may use it too
 * @param serviceHosts the names of containers or hosts that exposed services may have as their targets
 * @param serviceLimits bounds of exposed services and of the SOCKS listener
 * @param streamLimits bounds of the streams between them
 */
@ConfigurationProperties("mesh.gateway")
@Order(1)
public record ServicesProperties(
        @DefaultValue("true") boolean socksEnabled,
        @DefaultValue("40513") int socksPort,
        @DefaultValue("false") boolean socksForHost,
        @DefaultValue List<String> serviceHosts,
        @NestedConfigurationProperty @DefaultValue ServiceLimits serviceLimits,
        @NestedConfigurationProperty @DefaultValue StreamLimits streamLimits)
        implements FeatureSettings {

    public ServicesProperties {
        port("socks-port", socksPort, 0);
        serviceHosts = serviceHosts.stream()
                .map(TargetDialer::normalise)
                .filter(host -> !host.isEmpty())
                .toList();
        for (String host : serviceHosts) {
            if (!host.matches("[a-z0-9][a-z0-9_.-]{0,252}")) {
                throw new IllegalArgumentException("mesh.gateway.service-hosts cannot contain \"" + host
                        + "\"; write host names without ports and separate them with commas, as in web,db");
            }
        }
    }

    @Override
    public List<ListeningPort> listeningPorts() {
        InetSocketAddress bind = socksClients().listenAt(socksPort);
        return socksEnabled ? List.of(new ListeningPort("", "mesh.gateway.socks-port", bind, false)) : List.of();
    }

    @Override
    public BackupRules backupRules() {
        return new BackupRules(Set.of(ExposedServiceStore.FILE), Set.of());
    }

    SocksClients socksClients() {
        return socksForHost ? SocksClients.CONTAINER_HOST : SocksClients.THIS_MACHINE;
    }
}
