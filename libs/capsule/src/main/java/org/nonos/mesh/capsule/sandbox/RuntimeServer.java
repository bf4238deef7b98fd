package org.nonos.mesh.capsule.sandbox;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** The program of a container without keys and network: each connection to its Unix socket gets a runner, which ends with it. */
public final class RuntimeServer {
    /** For this process, and for what runners take between two checks. */
    private static final long RESERVED_BYTES = 192 << 20;

    private RuntimeServer() {}

    /** @param args the socket's path */
    public static void main(String[] args) throws IOException {
        Path socket = Path.of(args[0]);
        Files.deleteIfExists(socket);
        MemoryBudget budget = new MemoryBudget(
                () -> Math.max(MemoryBudget.systemBytes() / 2, MemoryBudget.systemBytes() - RESERVED_BYTES));
        ChildProcesses children =
                new ChildProcesses(Path.of(System.getProperty("java.io.tmpdir"), "mesh-runner"), budget);
        try (ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket))) {
            while (true) {
                SocketChannel node = server.accept();
                RunnerPipe runner = children.start();
                carry(Channels.newInputStream(node), runner.questions(), runner.end());
                carry(runner.answers(), Channels.newOutputStream(node), node);
            }
        }
    }

    private static void carry(InputStream from, OutputStream to, Closeable afterwards) {
        Thread.ofPlatform().daemon().start(() -> {
            byte[] buffer = new byte[65_536];
            try (afterwards) {
                for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                    to.write(buffer, 0, count);
                    to.flush();
                }
            } catch (IOException e) {
                // One side has gone, and the other is closed.
            }
        });
    }
}
