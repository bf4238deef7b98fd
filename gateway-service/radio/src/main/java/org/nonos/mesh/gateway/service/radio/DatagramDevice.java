package org.nonos.mesh.gateway.service.radio;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Where a receiver's datagrams arrive: an address of this machine, or a multicast group on all interfaces, later ones too. */
final class DatagramDevice implements Device {

    private static final int BUFFER_BYTES = 2 << 20;
    private static final long SCAN_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final InetSocketAddress place;
    private Map<Integer, NetworkInterface> interfaces;
    private MulticastSocket socket;
    private long scannedAtNanos = System.nanoTime();

    DatagramDevice(InetSocketAddress place) throws IOException {
        this.place = place;
        this.interfaces = interfacesFor(place);
        this.socket = bind(place);
    }

    /** By index, in which alone an interface that was made again differs from its predecessor. */
    private static Map<Integer, NetworkInterface> interfacesFor(InetSocketAddress place) throws IOException {
        return place.getAddress().isMulticastAddress()
                ? NetworkInterface.networkInterfaces()
                        .collect(Collectors.toMap(NetworkInterface::getIndex, it -> it, (first, _) -> first))
                : Map.of();
    }

    /** Takes a new socket, since memberships on interfaces that are gone still count against the old one's limit. */
    private void rejoinIfInterfacesChanged() throws IOException {
        Map<Integer, NetworkInterface> present = interfacesFor(place);
        if (!present.equals(interfaces)) {
            socket.close();
            socket = bind(place);
            interfaces = present;
        }
    }

    private static MulticastSocket bind(InetSocketAddress place) throws IOException {
        MulticastSocket socket = new MulticastSocket(null);
        try {
            socket.setReceiveBufferSize(BUFFER_BYTES);
            socket.setSoTimeout(WAIT_MILLIS);
            socket.bind(place);
            if (place.getAddress().isMulticastAddress()
                    && NetworkInterface.networkInterfaces()
                            .filter(it -> joins(socket, place, it))
                            .toList()
                            .isEmpty()) {
                throw new IOException("no network interface can join the group");
            }
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static boolean joins(MulticastSocket socket, InetSocketAddress group, NetworkInterface at) {
        try {
            socket.joinGroup(group, at);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public byte[] read() throws IOException {
        if (System.nanoTime() - scannedAtNanos >= SCAN_NANOS) {
            scannedAtNanos = System.nanoTime();
            rejoinIfInterfacesChanged();
        }
        DatagramPacket packet = new DatagramPacket(new byte[2_048], 2_048);
        try {
            socket.receive(packet);
            return Arrays.copyOf(packet.getData(), packet.getLength());
        } catch (SocketTimeoutException e) {
            return new byte[0];
        }
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        throw new IOException("a receiver does not transmit");
    }

    @Override
    public void close() {
        socket.close();
    }
}
