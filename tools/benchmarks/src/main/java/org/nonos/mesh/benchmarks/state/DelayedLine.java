package org.nonos.mesh.benchmarks.state;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Forwards TCP connections to a port on loopback, and delays their bytes in each direction by half of a round trip. */
final class DelayedLine implements AutoCloseable {
    private static final int MAX_PIECES = 4_096;
    private static final int PIECE_BYTES = 65_536;

    private final ServerSocket listener = new ServerSocket(0, 16, InetAddress.getLoopbackAddress());
    private final int targetPort;
    private final long delayNanos;

    /** An empty piece ends the connection. */
    private record Piece(byte[] bytes, long dueNanos) {}

    DelayedLine(int targetPort, Duration roundTrip) throws IOException {
        this.targetPort = targetPort;
        this.delayNanos = roundTrip.toNanos() / 2;
        inBackground(() -> {
            while (!listener.isClosed()) {
                Socket near = listener.accept();
                inBackground(() -> connect(near));
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    private void connect(Socket near) throws IOException {
        Socket far = new Socket(InetAddress.getLoopbackAddress(), targetPort);
        forward(near, far);
        forward(far, near);
    }

    private void forward(Socket from, Socket to) throws IOException {
        to.setTcpNoDelay(true);
        BlockingQueue<Piece> underWay = new ArrayBlockingQueue<>(MAX_PIECES);
        inBackground(() -> {
            byte[] buffer = new byte[PIECE_BYTES];
            try {
                for (int count = from.getInputStream().read(buffer);
                        count > 0;
                        count = from.getInputStream().read(buffer)) {
                    underWay.put(new Piece(Arrays.copyOf(buffer, count), System.nanoTime() + delayNanos));
                }
            } finally {
                underWay.put(new Piece(new byte[0], 0));
            }
        });
        inBackground(() -> {
            try (to) {
                for (Piece piece = underWay.take(); piece.bytes().length > 0; piece = underWay.take()) {
                    TimeUnit.NANOSECONDS.sleep(piece.dueNanos() - System.nanoTime());
                    to.getOutputStream().write(piece.bytes());
                }
            }
        });
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private static void inBackground(Work work) {
        Thread.ofVirtual().start(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException e) {
                // A node or the line has closed its socket.
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
