package org.nonos.mesh.capsule.sandbox;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/**
 * The two ends of a runner.
 *
 * @param end kills it
 */
public record RunnerPipe(InputStream answers, OutputStream questions, Closeable end) {

    /** Where new runners come from. */
    public interface Origin {
        /** One that waits for its capsule. */
        RunnerPipe start() throws IOException;
    }

    /** From a {@link RuntimeServer}. */
    public static RunnerPipe connect(Path socket) throws IOException {
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        return new RunnerPipe(Channels.newInputStream(channel), Channels.newOutputStream(channel), channel);
    }
}
