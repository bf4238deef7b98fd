package org.nonos.mesh.gateway.service.overlay;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.gateway.service.link.Endpoints;
import org.nonos.mesh.protocol.backup.BackupRules;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.topology.RollLine;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Links over a Tor or Anyone daemon that the operator runs, and over obfs4.
 *
 * @param network tor or anyone; empty: none
 * @param only no other way in or out
 * @param control the daemon's control port on this machine, or its socket's path
 * @param socks its SOCKS port on this machine; empty: what the daemon says
 * @param passwordFile of the control port; null: the daemon's cookie is used
 * @param bridge ADDRESS:PORT at which others reach this node's obfs4 bridge; empty: it runs none
 * @param bridgeProgram the pluggable transport that speaks obfs4
 */
@ConfigurationProperties("mesh.gateway.overlay")
public record OverlayProperties(
        @DefaultValue("") String network,
        @DefaultValue("false") boolean only,
        @DefaultValue("127.0.0.1:9051") String control,
        @DefaultValue("") String socks,
        @Nullable Path passwordFile,

        @DefaultValue("") String bridge,
        @DefaultValue("obfs4proxy") String bridgeProgram)
        implements FeatureSettings {

    public OverlayProperties {
        network = word(network).replaceFirst("^anon$", "anyone");

        control = TypedText.line(control).replaceFirst("^unix:", "");
        need(
                List.of("", "tor", "anyone").contains(network),
                "network must be tor or anyone, but is \"" + network + "\"");
        need(!only || !network.isEmpty(), "only needs a network; add --overlay tor or --overlay anyone");

        need(
                control.startsWith("/") || local(control).isPresent(),
                "control must be a port of this machine like 127.0.0.1:9051, or a socket's absolute path");
        need(socks.isEmpty() || local(socks).isPresent(), "socks must be a port of this machine like 127.0.0.1:9050");
        need(
                bridge.isEmpty() || address(bridge).isPresent(),
                "bridge must be the IP address and port that others reach, like 192.0.2.1:8443");
        need(
                bridge.isEmpty() || !only,
                "bridge would show the address that --overlay-only hides; leave one of them out");
    }

    private static String word(String typed) {
        return TypedText.line(typed).toLowerCase(Locale.ROOT);
    }

    private static void need(boolean holds, String sentence) {
        if (!holds) {
            throw new IllegalArgumentException("mesh.gateway.overlay." + sentence);
        }
    }

    /** The control port is given the services' keys, and the SOCKS port the peers' addresses, both without encryption. */
    static Optional<InetSocketAddress> local(String typed) {
        return Endpoints.parse(
                        word(typed).replaceFirst("^(localhost:|0\\.0\\.0\\.0:|:|(?=\\d+$))", "127.0.0.1:"), false)
                .filter(it -> it.getAddress().isLoopbackAddress());
    }

    /** A daemon may also listen on other addresses, and names its ports in the order of its configuration. */
    static Optional<InetSocketAddress> firstLocal(List<String> listeners) {
        return listeners.stream()
                .flatMap(it -> local(it.replace("[::]:", "[::1]:")).stream())
                .findFirst();
    }

    private static Optional<Endpoint> address(String typed) {
        return Endpoint.parse(word(typed)).asOptional().filter(RollLine::isAddress);
    }

    Optional<OverlayEndpoint.Network> overlay() {
        return network.isEmpty()
                ? Optional.empty()
                : Optional.of(OverlayEndpoint.Network.valueOf(network.toUpperCase(Locale.ROOT)));
    }

    SocketAddress controlAddress() {
        return control.startsWith("/")
                ? UnixDomainSocketAddress.of(control)
                : local(control).orElseThrow();
    }

    Optional<Endpoint> bridgeEndpoint() {
        return address(bridge);
    }

    @Override
    public Map<Path, String> secretFiles() {
        return passwordFile == null ? Map.of() : Map.of(passwordFile, "this node's control port password");
    }

    @Override
    public BackupRules backupRules() {
        return new BackupRules(Set.of(Hiding.MARK, OverlayServices.FILE), Set.of());
    }
}
