package org.nonos.mesh.gateway.service.radio;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.nonos.mesh.gateway.radio.PortAddress;

/** An open serial line or socket. One thread at a time. */
interface Device extends Closeable {

    int WAIT_MILLIS = 50;

    /** What came within {@link #WAIT_MILLIS}; one datagram, or any piece of a stream. */
    byte[] read() throws IOException;

    void write(byte[] bytes) throws IOException;

    /** @throws IOException whose message says why to the operator */
    static Device open(PortAddress address, int serialSpeed) throws IOException {
        if (address.port() == 0) {
            return SerialDevice.open(address.place(), serialSpeed);
        }
        InetSocketAddress place = new InetSocketAddress(InetAddress.getByName(address.place()), address.port());
        return address.kind() == PortAddress.Kind.UDP ? new DatagramDevice(place) : SocketDevice.open(place);
    }
}
