package org.nonos.mesh.gateway.service.socks;

import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.gateway.service.stream.LocalConnection;

/** Joins a program's connection with a port of this machine, until either end is done. */
final class LocalPipe {
    private static final long LONGEST_NANOS = TimeUnit.HOURS.toNanos(1);

    private LocalPipe() {}

    /** @param first goes to the program once the port has answered */
    static void run(LocalConnection program, int port, byte[] first) throws IOException {
        try (Socket server = new Socket(SocksServer.ADDRESS, port)) {
            program.output().write(first);
            Thread.startVirtualThread(() -> {
                try (server) {
                    program.input(System.nanoTime() + LONGEST_NANOS).transferTo(server.getOutputStream());
                } catch (IOException e) {
                    // Closing the socket ends the other direction.
                }
            });
            server.getInputStream().transferTo(program.output());
        }
    }
}
