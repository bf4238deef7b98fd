package org.nonos.mesh.gateway.service.socks;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.gateway.service.stream.LocalConnection;

/** Joins a program's connection with one to the web server, until either end is done. */
final class LocalPipe {
    /** The web server ends connections that are idle or stalled; a download may take days. */
    private static final long LONGEST_NANOS = TimeUnit.DAYS.toNanos(30);

    private static final int BUFFER_BYTES = 64 * 1024;

    private LocalPipe() {}

    static void run(LocalConnection program, Socket server) throws IOException {
        try (server) {
            server.setTcpNoDelay(true);
            Thread.startVirtualThread(() -> {
                try (server) {
                    program.input(System.nanoTime() + LONGEST_NANOS).transferTo(server.getOutputStream());
                } catch (IOException e) {
                    // Closing the socket ends the other direction.
                }
            });
            byte[] buffer = new byte[BUFFER_BYTES];
            InputStream answers = server.getInputStream();
            for (int count = answers.read(buffer); count >= 0; count = answers.read(buffer)) {
                program.output().write(buffer, 0, count);
            }
        }
    }
}
