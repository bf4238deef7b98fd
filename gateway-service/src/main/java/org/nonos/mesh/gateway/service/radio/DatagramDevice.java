package org.nonos.mesh.gateway.service.radio;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.util.Arrays;

/** Where a receiver's datagrams arrive: an address of this machine, or a multicast group on all interfaces. */
record DatagramDevice(MulticastSocket socket) implements Device {

    private static final int BUFFER_BYTES = 2 << 20;

    static Device open(InetSocketAddress place) throws IOException {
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
            return new DatagramDevice(socket);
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
