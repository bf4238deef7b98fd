package org.nonos.mesh.gateway.service;

import static org.nonos.mesh.gateway.service.feature.SettingChecks.address;
import static org.nonos.mesh.gateway.service.feature.SettingChecks.port;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.SharedCircuitLimits;
import org.nonos.mesh.gateway.service.beacon.BeaconSettings;
import org.nonos.mesh.gateway.service.link.DialFilter;
import org.nonos.mesh.gateway.service.link.Interfaces;
import org.nonos.mesh.gateway.service.link.LinkSettings;
import org.nonos.mesh.gateway.traffic.TrafficPlan;
import org.nonos.mesh.protocol.discovery.DialScope;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.TypedEndpoints;
import org.nonos.mesh.protocol.link.Hello;
import org.nonos.mesh.protocol.wire.Decoded;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The gateway's configuration.
 *
 * @param linkAddress where links are accepted; empty: all interfaces, or the loopback one in a loopback mesh
 * @param linkPort TCP; 0 takes a free port
 * @param advertisedEndpoints "host:port" to tell others, as {@link TypedEndpoints} reads it; empty: found out from the
 *     interfaces
 * @param publishedPort is the port of a container's host that leads to the link port, or 0 if it is the same
 * @param publicEndpointFile holds an endpoint that is advertised before the others, and may change while the node runs
 * @param loopback a mesh of nodes on this machine only: links and beacons stay on the loopback interface
 * @param requirePostQuantum false also allows links whose key exchange a quantum computer could open
 * @param dialHostNames whether endpoints that peers advertise may be names, which asks name servers
 * @param dialScope limits the addresses that are dialled, whoever names them
 * @param dialExceptions lists the "host:port" that are dialled although they lie outside that scope
 * @param portMapping whether the router is asked to pass the link port on, where no endpoints are advertised; null: in a closed mesh, or
 *     once the node has issued an invitation or a ticket
 * @param router its IPv4 address; empty: that of the default route
 * @param correctClock whether the node goes by its peers' time where this machine's clock is wrong
 * @param linkPadding whether links to guards are padded, in both directions; null: in an open mesh, or where the peer asks for it
 * @param bandwidthCapBytes a second, for all links together, in each direction; 0: no cap
 * @param monthlyTrafficBytes limits the traffic of links and the web mirror in a month; 0 means that there is no limit
 * @param monthlyTrafficResetDay is the day of the month on which the count starts again
 * @param monthlyTrafficDirection says whether both directions count, or only the sent bytes
 * @param beaconEnabled whether UDP beacons are sent and heard
 * @param beaconPort UDP, the same for all nodes of a LAN
 * @param beaconInterfaces names of network interfaces; empty: all that can multicast
 * @param beaconGroupIpv4 IPv4 multicast group
 * @param beaconGroupIpv6 IPv6 link-local multicast group
 * @param passphraseFile opens the identity key; null: a random passphrase is kept beside the key
 * @param passphraseOptional whether a missing passphrase file counts as none
 * @param limits bounds of everything
 * @param serviceLimits bounds of the circuits that streams share
 */
@ConfigurationProperties("mesh.gateway")
public record GatewayProperties(
        @DefaultValue("") String linkAddress,
        @DefaultValue("40511") int linkPort,
        @DefaultValue List<String> advertisedEndpoints,
        @DefaultValue("0") int publishedPort,
        @Nullable Path publicEndpointFile,
        @DefaultValue("false") boolean loopback,
        @DefaultValue("true") boolean requirePostQuantum,
        @DefaultValue("false") boolean dialHostNames,
        @DefaultValue("any") DialScope dialScope,
        @DefaultValue List<String> dialExceptions,
        @Nullable Boolean portMapping,
        @DefaultValue("") String router,
        @DefaultValue("true") boolean correctClock,
        @Nullable Boolean linkPadding,
        @DefaultValue("0") int bandwidthCapBytes,
        @DefaultValue("0") long monthlyTrafficBytes,
        @DefaultValue("1") int monthlyTrafficResetDay,
        @DefaultValue("both") TrafficPlan.Direction monthlyTrafficDirection,
        @DefaultValue("true") boolean beaconEnabled,
        @DefaultValue("40512") int beaconPort,
        @DefaultValue List<String> beaconInterfaces,
        @DefaultValue("239.255.77.78") String beaconGroupIpv4,
        @DefaultValue("ff02::4e4f:4e4f") String beaconGroupIpv6,
        @Nullable Path passphraseFile,
        @DefaultValue("false") boolean passphraseOptional,
        @NestedConfigurationProperty @DefaultValue GatewayLimits limits,
        @NestedConfigurationProperty @DefaultValue SharedCircuitLimits serviceLimits) {

    /** Below it the cells of one circuit's handshakes do not pass in time. */
    private static final int LEAST_CAP_BYTES = 64_000;

    public GatewayProperties {
        if (bandwidthCapBytes != 0 && bandwidthCapBytes < LEAST_CAP_BYTES) {
            throw new IllegalArgumentException("mesh.gateway.bandwidth-cap-bytes must be 0 or at least "
                    + LEAST_CAP_BYTES + ", but is " + bandwidthCapBytes);
        }
        TrafficPlan.check(monthlyTrafficBytes, monthlyTrafficResetDay);
        if (passphraseOptional && passphraseFile != null && Files.notExists(passphraseFile)) {
            passphraseFile = null;
        }
        port("link-port", linkPort, 0);
        port("published-port", publishedPort, 0);
        port("beacon-port", beaconPort, 1);

        group("beacon-group-ipv4", beaconGroupIpv4);
        group("beacon-group-ipv6", beaconGroupIpv6);
        if (!linkAddress.isEmpty()) {
            address("link-address", linkAddress);
        }
        if (!router.isEmpty()) {
            address("router", router);
        }
        dialExceptions =
                dialExceptions.stream().map(text -> exception(text).text()).toList();
        advertisedEndpoints = endpoints(advertisedEndpoints, publishedPort, linkPort);
    }

    TrafficPlan trafficPlan() {
        return new TrafficPlan(monthlyTrafficBytes, monthlyTrafficResetDay, monthlyTrafficDirection);
    }

    LinkSettings linkSettings() {
        String host = linkAddress.isEmpty() && loopback ? "127.0.0.1" : linkAddress;
        InetSocketAddress bind = host.isEmpty()
                ? new InetSocketAddress(linkPort)
                : new InetSocketAddress(address("link-address", host), linkPort);
        return new LinkSettings(
                bind,
                advertisedEndpoints,
                loopback,
                requirePostQuantum,
                dialHostNames,
                bandwidthCapBytes,
                false,
                false,
                new DialFilter(
                        dialScope,
                        dialExceptions.stream()
                                .map(GatewayProperties::exception)
                                .toList()));
    }

    /** Whom to ask for a port now. A node that was told where to listen or what to advertise asks nobody. */
    Optional<InetAddress> routerToAsk() {
        if (Boolean.FALSE.equals(portMapping)
                || !advertisedEndpoints.isEmpty()
                || publicEndpointFile != null
                || !linkSettings().bind().getAddress().isAnyLocalAddress()) {
            return Optional.empty();
        }
        return router.isEmpty() ? Interfaces.router() : Optional.of(address("router", router));
    }

    BeaconSettings beaconSettings() {
        return new BeaconSettings(beaconPort, beaconGroupIpv4, beaconGroupIpv6, beaconInterfaces, loopback);
    }

    /** A host without a port gets the published port, and then also the link port, which a router may be forwarding to the former. */
    private static List<String> endpoints(List<String> typed, int publishedPort, int linkPort) {
        return IntStream.of(publishedPort == 0 ? linkPort : publishedPort, linkPort == 0 ? publishedPort : linkPort)
                .mapToObj(port -> endpoints(typed, port))
                .flatMap(List::stream)
                .distinct()
                .limit(Hello.MAX_ENDPOINTS)
                .toList();
    }

    private static List<String> endpoints(List<String> typed, int linkPort) {
        List<Endpoint> endpoints = switch (TypedEndpoints.read(typed, linkPort)) {
            case Decoded.Ok<List<Endpoint>>(List<Endpoint> read) -> read;
            case Decoded.Refused<List<Endpoint>>(String ignored, String detail) ->
                throw new IllegalArgumentException("mesh.gateway.advertised-endpoints must be like"
                        + " 192.0.2.1:40511 or [2001:db8::1]:40511; " + detail);
        };
        if (endpoints.size() > Hello.MAX_ENDPOINTS) {
            throw new IllegalArgumentException("mesh.gateway.advertised-endpoints must be at most "
                    + Hello.MAX_ENDPOINTS + " addresses, but " + endpoints.size() + " are given");
        }
        return endpoints.stream().map(Endpoint::text).toList();
    }

    private static Endpoint exception(String text) {
        return Endpoint.parse(text)
                .asOptional()
                .orElseThrow(() -> new IllegalArgumentException(
                        "mesh.gateway.dial-exceptions must be like 192.168.1.2:40511 or [fd00::2]:40511, but is \""
                                + text + "\""));
    }

    private static void group(String key, String text) {
        try {
            if (InetAddress.ofLiteral(text).isMulticastAddress()) {
                return;
            }
        } catch (IllegalArgumentException e) {
            // Said below.
        }
        throw new IllegalArgumentException("mesh.gateway." + key
                + " must be a multicast address like 239.255.77.78 or ff02::1, but is \"" + text + "\"");
    }
}
