package org.nonos.mesh.gateway.service.link;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.platform.net.DefaultRouter;

/** This machine's place in the network, as it is now. */
public final class Interfaces {

    private Interfaces() {}

    /** Addresses of the interfaces that have a carrier, without loopback. */
    public static List<InetAddress> running() {
        return all().filter(Interfaces::runs)
                .flatMap(NetworkInterface::inetAddresses)
                .toList();
    }

    /** Those too whose cable is pulled: connections from them may live on. */
    public static Set<InetAddress> assigned() {
        return all().flatMap(NetworkInterface::inetAddresses).collect(Collectors.toSet());
    }

    /** Java takes a machine without any interface for an error. */
    public static Stream<NetworkInterface> all() {
        try {
            return NetworkInterface.networkInterfaces();
        } catch (SocketException e) {
            return Stream.empty();
        }
    }

    private static boolean runs(NetworkInterface net) {
        try {
            return net.isUp() && !net.isLoopback();
        } catch (SocketException gone) {
            return false;
        }
    }

    /** The router of the first default route of IPv4. */
    public static Optional<InetAddress> router() {
        return DefaultRouter.OF_THIS_SYSTEM.find(Interfaces::assigned);
    }
}
