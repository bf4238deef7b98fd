package org.nonos.mesh.gateway.service.admin;

import static org.nonos.mesh.gateway.service.feature.SettingChecks.address;
import static org.nonos.mesh.gateway.service.feature.SettingChecks.port;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.gateway.service.feature.ListeningPort;
import org.nonos.mesh.gateway.service.web.PublishTokens;
import org.nonos.mesh.protocol.backup.BackupRules;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.annotation.Order;

/**
 * The admin API's configuration.
 *
 * @param adminAddress where people and scripts are answered
 * @param adminPort TCP; 0 takes a free port
 * @param adminHosts host names, besides the loopback ones and adminAddress, that the admin API answers to
 * @param adminNetworkTrusted whether the deployment lets only trusted clients reach the admin port, so that no warning is needed
 */
@ConfigurationProperties("mesh.gateway")
@Order(2)
public record AdminProperties(
        @DefaultValue("127.0.0.1") String adminAddress,
        @DefaultValue("8640") int adminPort,
        @DefaultValue List<String> adminHosts,
        @DefaultValue("false") boolean adminNetworkTrusted)
        implements FeatureSettings {

    public AdminProperties {
        port("admin-port", adminPort, 0);
        address("admin-address", adminAddress);
    }

    InetAddress adminBind() {
        return address("admin-address", adminAddress);
    }

    boolean adminBeyondLoopback() {
        return !adminBind().isLoopbackAddress();
    }

    @Override
    public List<ListeningPort> listeningPorts() {
        InetSocketAddress bind = new InetSocketAddress(adminBind(), adminPort);
        return List.of(new ListeningPort("mesh.gateway.admin-address", "mesh.gateway.admin-port", bind, true));
    }

    @Override
    public BackupRules backupRules() {
        // A restored backup must not bring back a token that was revoked since, or an answer about something that it
        // lacks.
        return new BackupRules(Set.of(), Set.of("admin-url", PublishTokens.FILE));
    }
}
