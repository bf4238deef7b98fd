package org.nonos.mesh.kit.boot;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.kit.gateway.RemoteSigner;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.ServiceResources;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.nonos.mesh.kit.http.HostFilter;
import org.nonos.mesh.kit.http.HttpProperties;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.LocalProperties;
import org.nonos.mesh.kit.local.LocalServer;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.kit.local.LocalToken;
import org.nonos.mesh.kit.local.LocalTransport;
import org.nonos.mesh.kit.local.LogLevelService;
import org.nonos.mesh.kit.trace.Tracing;
import org.nonos.mesh.kit.trace.TracingProperties;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.web.server.WebFilter;

/** What every mesh process has: the local API's server and channels, and the signer. */
@AutoConfiguration
@EnableConfigurationProperties({
    MeshProperties.class,
    LocalProperties.class,
    HttpProperties.class,
    TracingProperties.class
})
public class KitAutoConfiguration {

    @Bean
    LocalTransport localTransport(Environment environment, MeshProperties mesh, LocalProperties local) {
        List<Layer> here = layersHere(environment);
        boolean inProcess = local.mode().equals("in-process")
                || (local.mode().equals("auto") && here.size() == Layer.values().length);
        if (inProcess) {
            return LocalTransport.InProcess.create();
        }
        Path tokenFile = local.tokenFileOf(mesh.home());
        LocalToken token = LocalToken.fromFile(tokenFile, here.contains(Layer.GATEWAY));
        int port = local.port() != 0
                ? local.port()
                : LocalProperties.BASE_PORT
                        + (here.isEmpty() ? 0 : here.getFirst().wireNumber());
        return LocalTransport.Network.create(local, port, token);
    }

    private static List<Layer> layersHere(Environment environment) {
        return Arrays.stream(Layer.values())
                .filter(layer -> MeshApplication.runsHere(environment, layer))
                .toList();
    }

    @Bean
    Tracing meshTracing(
            ObjectProvider<MeterRegistry> meters, TracingProperties settings, ConfigurableEnvironment environment) {
        return new Tracing(meters.getIfAvailable(SimpleMeterRegistry::new), settings, environment);
    }

    @Bean(destroyMethod = "close")
    LocalChannels localChannels(LocalTransport transport, Environment environment, Tracing tracing) {
        return new LocalChannels(transport, layersHere(environment), tracing);
    }

    /** Layers may have called each other while they were being made. */
    @Bean
    LocalServer localServer(
            LocalTransport transport,
            LocalChannels channels,
            ObjectProvider<LocalService> services,
            ServiceResources resources,
            ConfigurableApplicationContext context,
            Tracing tracing) {
        List<Layer> here = layersHere(context.getEnvironment());
        // The layers of a process share its channels, so only the first of them reports the failed calls.
        Function<Layer, Supplier<Optional<Finding>>> failedCalls =
                layer -> here.indexOf(layer) == 0 ? channels.failedCalls()::finding : Optional::empty;
        List<LocalService> served = new ArrayList<>(services.orderedStream()
                .map(it -> new LocalService(
                        it.layer(),
                        () -> resources.addTo(it.layer(), it.service(), failedCalls.apply(it.layer())),
                        it.prompt()))
                .toList());
        if (!here.isEmpty()) {
            served.add(new LocalService(here.getFirst(), new LogLevelService(here)));
            served.add(new LocalService(here.getFirst(), new SettingsService(context, here)));
        }
        return new LocalServer(transport, served, channels::reconnect, tracing);
    }

    /** The names by which the services reach each other are also those by which Prometheus reaches them under Compose. */
    @Bean
    AllowedHosts allowedHosts(HttpProperties http, LocalProperties local) {
        return new AllowedHosts(http.httpHosts()).with(local.targets().values());
    }

    /** The gateway's port is that of the admin API, whose guard knows further names. */
    @Bean
    WebFilter hostFilter(AllowedHosts hosts, Environment environment) {
        return MeshApplication.runsHere(environment, Layer.GATEWAY)
                ? (exchange, chain) -> chain.filter(exchange)
                : new HostFilter(hosts);
    }

    @Bean
    RemoteSigner remoteSigner(LocalChannels channels) {
        return new RemoteSigner(channels);
    }

    /** Gossip stores nothing, so it has no volume to measure. */
    @Bean
    ServiceResources serviceResources(Environment environment, MeshProperties mesh) {
        return new ServiceResources(Stream.of(Layer.values())
                .filter(layer -> layer != Layer.GOSSIP && MeshApplication.runsHere(environment, layer))
                .collect(Collectors.toMap(layer -> layer, mesh::folder)));
    }
}
