package org.nonos.mesh.gateway.service.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;

/**
 * Stands before TLS until the first bytes come, and answers where they are HTTP: somebody opened the link port as a page.
 * Only this machine is answered, so that nobody finds nodes by asking every address for a page.
 */
final class HttpVisitor extends ChannelInboundHandlerAdapter {

    private static final byte[] ANSWER = HttpHint.answer(
            "400 This port is for other nodes; run mesh page to get the address of this node's web page");

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (bytes.isReadable() && isCapital(bytes.getByte(bytes.readerIndex())) && fromThisMachine(context)) {
            context.writeAndFlush(Unpooled.wrappedBuffer(ANSWER));
        }
        // Where it is no TLS, the next handler refuses it and closes.
        context.fireChannelRead(message);
        context.pipeline().remove(this);
    }

    /** No TLS record starts with one, and every HTTP request does. */
    private static boolean isCapital(byte first) {
        return first >= 'A' && first <= 'Z';
    }

    private static boolean fromThisMachine(ChannelHandlerContext context) {
        return context.channel().remoteAddress() instanceof InetSocketAddress remote
                && context.channel().localAddress() instanceof InetSocketAddress local
                && (remote.getAddress().isLoopbackAddress()
                        || remote.getAddress().equals(local.getAddress()));
    }
}
