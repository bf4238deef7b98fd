package org.nonos.mesh.gateway.service;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.nonos.mesh.gateway.service.beacon.BeaconSockets;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.gateway.service.feature.ListeningPort;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.local.LocalTransport;

/**
 * Looks, before anything of this process listens, whether it can have its addresses and ports, so that the operator hears
 * of all that it cannot in one sentence, and with each the setting that changes it. It takes none: a port that goes
 * between this look and its listener is told by that listener.
 */
final class PortCheck {

    private static final int LEAST_FREE_FOR_ALL = 1_024;
    private static final int MAX_ADDRESSES_TOLD = 12;

    private final List<ListeningPort> listeners;
    private final int beaconPort;

    /**
     * @param listeners in the order in which they will listen: of two with one port the second has none
     * @param beaconPort UDP; 0 for none
     */
    PortCheck(List<ListeningPort> listeners, int beaconPort) {
        this.listeners = List.copyOf(listeners);
        this.beaconPort = beaconPort;
    }

    static PortCheck of(GatewayProperties properties, List<FeatureSettings> features, LocalTransport local) {
        List<ListeningPort> listeners = new ArrayList<>();
        listeners.add(new ListeningPort(
                "mesh.gateway.link-address",
                "mesh.gateway.link-port",
                properties.linkSettings().bind(),
                true));
        if (local instanceof LocalTransport.Network network) {
            InetSocketAddress bind = new InetSocketAddress(network.properties().host(), network.port());
            if (!bind.isUnresolved()) {
                listeners.add(new ListeningPort("mesh.local.host", "mesh.local.port", bind, true));
            }
        }
        features.forEach(feature -> listeners.addAll(feature.listeningPorts()));
        return new PortCheck(listeners, properties.beaconEnabled() ? properties.beaconPort() : 0);
    }

    /** @throws OperatorError when something is missing without which the node cannot run; it tells all that is */
    void run() {
        List<Trouble> troubles = new ArrayList<>();
        List<ListeningPort> refused =
                listeners.stream().filter(l -> !canBind(l.bind())).toList();
        List<ListeningPort> taken =
                refused.stream().filter(l -> hasAddress(l.bind())).toList();
        refused.stream().filter(l -> !taken.contains(l)).forEach(l -> troubles.add(addressMissing(l)));
        if (!taken.isEmpty()) {
            troubles.add(portsTaken(taken));
        }
        troubles.addAll(portsGivenTwice());
        if (beaconPort != 0 && !canShare(beaconPort)) {
            troubles.add(new Trouble(BeaconSockets.portTaken(beaconPort), true));
        }
        if (troubles.stream().anyMatch(Trouble::stops)) {
            throw new OperatorError(
                    "ports-unavailable", troubles.stream().map(Trouble::clause).collect(Collectors.joining("; ")));
        }
    }

    /** @param stops whether the process cannot run so */
    private record Trouble(String clause, boolean stops) {}

    private static Trouble addressMissing(ListeningPort listener) {
        return new Trouble(
                listener.addressKey() + " is " + listener.bind().getAddress().getHostAddress()
                        + ", which this machine does not have; it has " + String.join(", ", ownAddresses()),
                listener.needed());
    }

    private static Trouble portsTaken(List<ListeningPort> taken) {
        boolean one = taken.size() == 1;
        boolean low = taken.stream().anyMatch(l -> l.bind().getPort() < LEAST_FREE_FOR_ALL);
        String settings = taken.stream()
                .map(l -> l.portKey() + " (now " + l.bind().getPort() + ")")
                .collect(Collectors.joining(", "));
        return new Trouble(
                (one ? "a port is taken" : "ports are taken") + ", perhaps by another node on this machine"
                        + (low ? " (ports below " + LEAST_FREE_FOR_ALL + " may also need administrator rights)" : "")
                        + (one ? ": stop the program that uses it" : ": stop the programs that use them") + ", or set "
                        + settings
                        + (one ? " to a free one" : " to free ones"),
                taken.stream().anyMatch(ListeningPort::needed));
    }

    private List<Trouble> portsGivenTwice() {
        List<Trouble> troubles = new ArrayList<>();
        for (int i = 0; i < listeners.size(); i++) {
            ListeningPort first = listeners.get(i);
            for (ListeningPort second : listeners.subList(i + 1, listeners.size())) {
                if (first.overlaps(second)) {
                    String clause = first.portKey() + " and " + second.portKey() + " are both "
                            + first.bind().getPort() + ", and each needs a port of its own";
                    troubles.add(new Trouble(clause, second.needed()));
                }
            }
        }
        return troubles;
    }

    private static boolean hasAddress(InetSocketAddress bind) {
        return canBind(new InetSocketAddress(bind.getAddress(), 0));
    }

    /** Bound and not listening, it takes nobody's connection, and nothing of it is left behind. */
    private static boolean canBind(InetSocketAddress address) {
        try (SocketChannel probe = SocketChannel.open()) {
            return bound(probe, address);
        } catch (IOException | UnsupportedAddressTypeException e) {
            return false;
        }
    }

    private static boolean canShare(int udpPort) {
        try (DatagramChannel probe = DatagramChannel.open(StandardProtocolFamily.INET)) {
            return bound(probe, new InetSocketAddress(udpPort));
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean bound(NetworkChannel probe, InetSocketAddress address) throws IOException {
        probe.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        probe.bind(address);
        return true;
    }

    private static List<String> ownAddresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLinkLocalAddress())
                    .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                    .distinct()
                    .limit(MAX_ADDRESSES_TOLD)
                    .toList();
        } catch (SocketException e) {
            return List.of("127.0.0.1");
        }
    }
}
