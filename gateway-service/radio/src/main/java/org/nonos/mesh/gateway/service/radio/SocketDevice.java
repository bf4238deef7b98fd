package org.nonos.mesh.gateway.service.radio;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Arrays;

/** A modem behind a TCP port, as Dire Wolf is. */
record SocketDevice(Socket socket) implements Device {

    private static final int CONNECT_MILLIS = 3_000;

    static Device open(InetSocketAddress place) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(place, CONNECT_MILLIS);
            socket.setSoTimeout(WAIT_MILLIS);
            socket.setKeepAlive(true);
            return new SocketDevice(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public byte[] read() throws IOException {
        byte[] buffer = new byte[1_024];
        try {
            int count = socket.getInputStream().read(buffer);
            if (count < 0) {
                throw new EOFException("the modem has closed the connection");
            }
            return Arrays.copyOf(buffer, count);
        } catch (SocketTimeoutException e) {
            return new byte[0];
        }
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
