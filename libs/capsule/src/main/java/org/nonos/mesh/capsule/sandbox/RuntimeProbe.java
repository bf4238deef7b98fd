package org.nonos.mesh.capsule.sandbox;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks a {@link RuntimeServer} whether it works. Connecting is not enough, because the kernel accepts connections for a frozen process. */
public final class RuntimeProbe {

    /** The probe sends this in place of a capsule's length, and the server echoes it without starting a runner. */
    static final int PING = -1;

    private RuntimeProbe() {}

    /**
     * The health check of the runtime's container, which exits with 0 if the server answers within ten seconds.
     *
     * @param args the socket's path
     */
    public static void main(String[] args) {
        System.exit(answers(Path.of(args[0]), Duration.ofSeconds(10)) ? 0 : 1);
    }

    /** Blocks until the server has answered, or the timeout has passed. */
    public static boolean answers(Path socket, Duration timeout) {
        FutureTask<Boolean> ping = new FutureTask<>(() -> ping(socket));
        Thread.ofPlatform().name("mesh-runtime-probe").daemon().start(ping);
        try {
            return ping.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            // The interrupt closes the channel.
            ping.cancel(true);
        }
    }

    private static boolean ping(Path socket) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            new DataOutputStream(Channels.newOutputStream(channel)).writeInt(PING);
            return new DataInputStream(Channels.newInputStream(channel)).readInt() == PING;
        }
    }
}
