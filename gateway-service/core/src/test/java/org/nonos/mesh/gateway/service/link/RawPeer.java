package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.List;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.Hello;
import org.nonos.mesh.protocol.link.LinkMessage;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Completes TLS under a node's Ed25519 key, and then says what the test wants. */
final class RawPeer implements AutoCloseable {
    private final Socket socket;
    private final EmbeddedChannel channel;

    RawPeer(int node, TestNode to, Hello hello) throws IOException {
        this(node, to);
        send(LinkMessage.HELLO, hello.encode());
    }

    RawPeer(int node, TestNode to) throws IOException {
        SslHandler tls = new LinkTls(TestIdentities.key(node), new SecureRandom(), System::currentTimeMillis, true)
                .clientHandler(ByteBufAllocator.DEFAULT, 15_000);
        channel = new EmbeddedChannel(tls, new FrameDecoder(Frame.MAX_PAYLOAD_BYTES, new CellArena(1)));
        socket = new Socket(InetAddress.getLoopbackAddress(), to.links.port());
        socket.setSoTimeout(15_000);
        while (!tls.handshakeFuture().isDone()) {
            flush();
            read();
        }
        flush();
    }

    Bytes32 session() {
        return LinkTls.channelBinding(channel.pipeline().get(SslHandler.class)).orElseThrow();
    }

    /** Returns the numbers of all further messages, once the other end has closed. */
    List<Integer> untilClosed() throws IOException {
        channel.writeInbound(Unpooled.wrappedBuffer(socket.getInputStream().readAllBytes()));
        return channel.inboundMessages().stream()
                .map(it -> ((Frame) it).message())
                .toList();
    }

    void send(LinkMessage message, byte[] payload) throws IOException {
        channel.writeOutbound(FrameBytes.of(channel.alloc(), new Frame(Layer.GATEWAY, message.wireNumber(), payload)));
        flush();
    }

    Frame next() throws IOException {
        while (channel.inboundMessages().isEmpty()) {
            read();
        }
        return channel.readInbound();
    }

    byte[] await(LinkMessage message) throws IOException {
        Frame frame = next();
        return frame.message() == message.wireNumber() ? frame.payload() : await(message);
    }

    private void flush() throws IOException {
        while (!channel.outboundMessages().isEmpty()) {
            ByteBuf bytes = channel.readOutbound();
            bytes.readBytes(socket.getOutputStream(), bytes.readableBytes()).release();
        }
    }

    private void read() throws IOException {
        ByteBuf bytes = Unpooled.buffer();
        assertThat(bytes.writeBytes(socket.getInputStream(), 16_384))
                .as("bytes before the end")
                .isPositive();
        channel.writeInbound(bytes);
    }

    @Override
    public void close() throws IOException {
        channel.finishAndReleaseAll();
        socket.close();
    }
}
