package org.nonos.mesh.tests.acceptance;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** Between a proxy and a listener on loopback: records the requests, and damages the answers when told to. */
final class FaultyRelay implements AutoCloseable {
    enum Fault {
        NONE,
        /** Breaks a connection, again and again. */
        CUT,
        /** Changes bytes from then on. */
        ALTER,
        /** Breaks every connection from then on. */
        OUTAGE
    }

    final ByteArrayOutputStream requests = new ByteArrayOutputStream();
    final AtomicInteger cuts = new AtomicInteger();
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private Fault fault = Fault.NONE;
    private long intervalBytes;
    private long passedBytes;

    FaultyRelay(int targetPort) throws IOException {
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket proxy = server.accept();
                    Socket listener = new Socket(InetAddress.getLoopbackAddress(), targetPort);
                    Thread.startVirtualThread(() -> copy(proxy, listener, this::record));
                    Thread.startVirtualThread(() -> copy(listener, proxy, this::damage));
                }
            } catch (IOException closed) {
                // The test is over.
            }
        });
    }

    int port() {
        return server.getLocalPort();
    }

    synchronized void after(long bytes, Fault next) {
        fault = next;
        intervalBytes = bytes;
        passedBytes = 0;
    }

    private boolean record(byte[] bytes) {
        requests.writeBytes(bytes);
        return true;
    }

    private synchronized boolean damage(byte[] bytes) {
        passedBytes += bytes.length;
        switch (passedBytes > intervalBytes ? fault : Fault.NONE) {
            case NONE -> {}
            case ALTER -> {
                if (bytes.length > 4_096) {
                    bytes[bytes.length - 1] ^= 1;
                }
            }
            case CUT -> {
                passedBytes = 0;
                cuts.incrementAndGet();
                return false;
            }
            case OUTAGE -> {
                return false;
            }
        }
        return true;
    }

    private static void copy(Socket from, Socket to, Predicate<byte[]> passes) {
        try (from;
                to) {
            byte[] buffer = new byte[65_536];
            for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
                byte[] bytes = Arrays.copyOf(buffer, count);
                if (!passes.test(bytes)) {
                    return;
                }
                to.getOutputStream().write(bytes);
            }
        } catch (IOException closed) {
            // The other direction has ended.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
