package org.nonos.mesh.capsule.sandbox;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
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
            serve(server, children);
        }
    }

    /** Serves until the channel is closed. It closes the channel if no runner can be started, so that the container is restarted. */
    static void serve(ServerSocketChannel server, RunnerPipe.Origin runners) throws IOException {
        while (true) {
            SocketChannel node = server.accept();
            Thread.ofPlatform().daemon().start(() -> answer(node, runners, server));
        }
    }

    private static void answer(SocketChannel node, RunnerPipe.Origin runners, Closeable server) {
        try (node) {
            InputStream questions = Channels.newInputStream(node);
            byte[] length = new byte[Integer.BYTES];
            new DataInputStream(questions).readFully(length);
            if (ByteBuffer.wrap(length).getInt() == RuntimeProbe.PING) {
                node.write(ByteBuffer.wrap(length));
                return;
            }
            RunnerPipe runner = start(runners, server);
            carry(
                    new SequenceInputStream(new ByteArrayInputStream(length), questions),
                    runner.questions(),
                    runner.end());
            runner.answers().transferTo(Channels.newOutputStream(node));
        } catch (IOException e) {
            // One side has gone. Closing the connection ends the runner too.
        }
    }

    private static RunnerPipe start(RunnerPipe.Origin runners, Closeable server) throws IOException {
        try {
            return runners.start();
        } catch (IOException e) {
            System.getLogger(RuntimeServer.class.getName())
                    .log(System.Logger.Level.ERROR, "No runner can be started", e);
            server.close();
            throw e;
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
