package org.nonos.mesh.gateway.service.beacon;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.realm.RealmGate;
import org.nonos.mesh.gateway.service.link.Endpoints;
import org.nonos.mesh.gateway.service.link.Interfaces;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.wire.Decoded;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sockets of discovery's beacons: IPv4 and, where there is one, IPv6 link-local multicast, and unicast over the
 * same. A machine without multicast is no error: beacons then go by unicast only.
 */
public final class BeaconSockets implements AutoCloseable {

    /** No datagram in or out is longer: it fits every path without fragments. */
    public static final int MAX_DATAGRAM_BYTES = 1_200;

    public static final String MULTICAST = "multicast";

    private static final Logger LOG = LoggerFactory.getLogger(BeaconSockets.class);

    private final BeaconSettings settings;
    private final RealmGate gate;
    private final LongSupplier clock;
    private final Consumer<String> refusals;
    private final Receiver receiver;
    private final TokenBuckets<InetSocketAddress> rates;
    private final NamedTargets names;
    private volatile @Nullable BeaconSocket ipv4;
    private volatile @Nullable BeaconSocket ipv6;
    private volatile boolean multicastRefused;

    /** Takes datagrams that are short enough and not too many. */
    public interface Receiver {
        /** @param source "host:port"; proves nothing */
        void datagram(String source, byte[] payload);
    }

    public BeaconSockets(
            BeaconSettings settings,
            GatewayLimits limits,
            RealmGate gate,
            LongSupplier clock,
            Consumer<String> refusals,
            Receiver receiver) {
        this.settings = settings;
        this.gate = gate;
        this.clock = clock;
        this.refusals = refusals;
        this.receiver = receiver;
        int perSecond = limits.datagramsPerSecondPerSource();
        this.rates = new TokenBuckets<>(perSecond, 2.0 * perSecond, limits.maxRemembered());
        this.names = new NamedTargets(
                target -> Endpoints.parseAll(target, true),
                this::unicast,
                lookup -> Thread.ofPlatform().name("beacon-lookup").daemon().start(lookup),
                clock);
    }

    /** @throws OperatorError when the port is held by a program that does not share it */
    public void start() {
        start(Interfaces.all().toList());
    }

    /** Opens the sockets on the wanted ones among the listed interfaces. */
    void start(List<NetworkInterface> listed) {
        try {
            InetAddress group4 = InetAddress.getByName(settings.groupIpv4());
            ipv4 = BeaconSocket.open(group4, settings.port(), interfaces(listed, Inet4Address.class));
        } catch (IOException e) {
            throw new OperatorError("beacon-port-taken", portTaken(settings.port()), e);
        }
        try {
            InetAddress group6 = InetAddress.getByName(settings.groupIpv6());
            List<NetworkInterface> interfaces = interfaces(listed, Inet6Address.class);
            if (!interfaces.isEmpty()) {
                ipv6 = BeaconSocket.open(group6, settings.port(), interfaces);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("no IPv6 beacons: {}", e.toString());
        }
        for (BeaconSocket socket : sockets()) {
            socket.startReading(this::received);
        }
    }

    /** For the interfaces that there are now; throws as {@link #start} does. */
    public void restart() {
        close();
        ipv6 = null;
        start();
    }

    /** What to say of a port that cannot be had. It is never what to change: nodes find each other by it. */
    public static String portTaken(int port) {
        return "UDP port " + port + " for beacons is used exclusively by another program; stop that program, or set"
                + " mesh.gateway.beacon-enabled to false and join by invitation (all nodes of a local"
                + " network must use the same beacon port)";
    }

    private void received(InetSocketAddress source, byte[] payload) {
        if (payload.length > MAX_DATAGRAM_BYTES) {
            refusals.accept("datagram-too-long");
            return;
        }
        switch (gate.admit(payload)) {
            case Decoded.Ok<byte[]>(byte[] beacon) -> admitted(source, beacon);
            case Decoded.Refused<byte[]>(String code, String _) -> refusals.accept(code);
        }
    }

    private void admitted(InetSocketAddress source, byte[] payload) {
        boolean allowed;
        synchronized (rates) {
            allowed = rates.take(source, clock.getAsLong());
        }
        if (allowed) {
            receiver.datagram(Endpoints.format(source), payload);
        } else {
            refusals.accept("datagram-rate");
        }
    }

    /**
     * @param target {@link #MULTICAST}, or "host:port"
     * @return whether it has left this node; to a name it leaves later, after the lookup
     */
    public boolean send(String target, byte[] payload) {
        if (payload.length > MAX_DATAGRAM_BYTES) {
            refusals.accept("datagram-too-long");
            return false;
        }
        if (target.equals(MULTICAST)) {
            int sent = 0;
            for (BeaconSocket socket : sockets()) {
                sent += gate.datagramsOf(payload).stream()
                        .mapToInt(socket::multicast)
                        .sum();
            }
            multicastRefused = sent == 0;
            return sent > 0;
        }
        // The operator's own targets may be names; the sources that discovery answers are addresses.
        Optional<InetSocketAddress> address = Endpoints.parse(target, false);
        if (address.isEmpty()) {
            names.send(target, payload);
            return false;
        }
        return unicast(address.get(), payload);
    }

    /** Returns whether no interface took the last multicast beacon. */
    public boolean isMulticastRefused() {
        return multicastRefused;
    }

    /** The targets whose last DNS lookup failed. */
    public List<String> unresolvedTargets() {
        return names.unresolved();
    }

    private boolean unicast(InetSocketAddress target, byte[] payload) {
        BeaconSocket socket = target.getAddress() instanceof Inet4Address ? ipv4 : ipv6;
        boolean sent = false;
        for (byte[] datagram : gate.datagramsOf(payload)) {
            sent |= socket != null && socket.send(target, datagram);
        }
        return sent;
    }

    /** Names of the interfaces on which multicast works, each once. */
    public List<String> multicastInterfaces() {
        return sockets().stream()
                .flatMap(socket -> socket.joined().stream())
                .map(NetworkInterface::getName)
                .distinct()
                .toList();
    }

    private List<BeaconSocket> sockets() {
        return Stream.concat(Stream.ofNullable(ipv4), Stream.ofNullable(ipv6)).toList();
    }

    private List<NetworkInterface> interfaces(List<NetworkInterface> listed, Class<? extends InetAddress> version) {
        return listed.stream()
                .filter(net -> isUsable(net) && net.inetAddresses().anyMatch(version::isInstance))
                .toList();
    }

    /** An interface may be gone since it was listed, like that of a container which has just ended. */
    private boolean isUsable(NetworkInterface net) {
        try {
            return net.isUp() && isWanted(net);
        } catch (SocketException gone) {
            return false;
        }
    }

    private boolean isWanted(NetworkInterface net) throws SocketException {
        if (settings.loopback()) {
            return net.isLoopback();
        }
        return settings.interfaces().isEmpty()
                ? net.supportsMulticast() && !net.isLoopback()
                : settings.interfaces().contains(net.getName());
    }

    @Override
    public void close() {
        sockets().forEach(BeaconSocket::close);
    }
}
