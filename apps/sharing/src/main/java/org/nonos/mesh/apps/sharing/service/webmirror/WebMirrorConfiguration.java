package org.nonos.mesh.apps.sharing.service.webmirror;

import io.micrometer.core.instrument.MeterRegistry;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.traffic.MonthlyTraffic;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Wires the web mirror. */
@GatewayFeature
@EnableConfigurationProperties(WebMirrorProperties.class)
public class WebMirrorConfiguration {
    @Bean
    WebMirrorService gatewayWebMirror(
            WebMirrorProperties properties,
            AllowedHosts hosts,
            ZoneContext context,
            NodeRoles roles,
            MonthlyTraffic traffic,
            MeterRegistry registry) {
        return new WebMirrorService(properties, hosts, context, roles.webMirror(), traffic, registry);
    }
}
