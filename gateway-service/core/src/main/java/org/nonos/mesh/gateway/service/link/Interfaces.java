package org.nonos.mesh.gateway.service.link;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** The router of the first default route of IPv4; known on Linux only. */
    public static Optional<InetAddress> router() {
        try (Stream<String> routes = Files.lines(Path.of("/proc/net/route"))) {
            return routes.map(line -> line.split("\\s+", -1))
                    .filter(route -> route.length > 7
                            && route[1].equals("00000000")
                            && route[7].equals("00000000")
                            && !route[2].equals("00000000"))
                    .findFirst()
                    .map(route -> ByteBuffer.allocate(4)
                            .order(ByteOrder.nativeOrder())
                            .putInt(HexFormat.fromHexDigits(route[2]))
                            .array())
                    .map(bytes -> InetAddress.ofLiteral(NetUtil.bytesToIpAddress(bytes)));
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }
}
