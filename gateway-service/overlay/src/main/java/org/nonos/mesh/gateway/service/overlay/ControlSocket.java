package org.nonos.mesh.gateway.service.overlay;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import org.nonos.mesh.gateway.overlay.ControlWire;

/** A control port over TCP or a Unix socket. */
final class ControlSocket implements ControlWire, Closeable {

    private final SocketChannel channel;
    private final Selector readable;

    ControlSocket(SocketAddress address) throws IOException {
        this.channel = SocketChannel.open(address);
        try {
            this.readable = Selector.open();
            channel.configureBlocking(false).register(readable, SelectionKey.OP_READ);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public byte[] read(long waitMillis) throws IOException {
        readable.select(waitMillis);
        readable.selectedKeys().clear();
        ByteBuffer buffer = ByteBuffer.allocate(4_096);
        if (channel.read(buffer) < 0) {
            throw new EOFException("it has closed the connection");
        }
        return Arrays.copyOf(buffer.array(), buffer.position());
    }

    /** One short command at a time always fits the socket's buffer. */
    @Override
    public void write(byte[] bytes) throws IOException {
        if (channel.write(ByteBuffer.wrap(bytes)) < bytes.length) {
            throw new IOException("it does not accept commands");
        }
    }

    @Override
    public byte[] file(String path, int mostBytes) throws IOException {
        if (!Files.isRegularFile(Path.of(path))) {
            throw new NoSuchFileException(path);
        }
        try (InputStream in = Files.newInputStream(Path.of(path))) {
            return in.readNBytes(mostBytes);
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            readable.close();
        }
    }
}
