package org.nonos.mesh.gateway.service.link;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.realm.KeyHandshake;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.link.LinkMessage;

/**
 * Stands before the {@link LinkHandler} of a closed node, and passes frames and cells on only while the peer has proved one of this
 * node's realm keys. It lives on the connection's event loop.
 */
final class KeyProofHandler extends ChannelInboundHandlerAdapter {

    /** This event tells a connection that the node's keys may have changed. */
    enum Event {
        KEYS_CHANGED
    }

    private final LinkNode node;
    private final KeyHandshake handshake;
    private final Runnable admitted;
    private final Consumer<LinkEnd> refused;
    private volatile List<String> shared = List.of();
    private boolean ended;

    KeyProofHandler(LinkNode node, KeyHandshake handshake, Runnable admitted, Consumer<LinkEnd> refused) {
        this.node = node;
        this.handshake = handshake;
        this.admitted = admitted;
        this.refused = refused;
    }

    /** Returns the fingerprints of the keys on which that connection rests. Any thread may ask. */
    static List<String> sharedKeys(Channel channel) {
        KeyProofHandler handler = channel.pipeline().get(KeyProofHandler.class);
        return handler == null ? List.of() : handler.shared;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        prove(context);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof Frame frame && LinkHandler.is(frame, LinkMessage.KEY_PROOF)) {
            boolean wasAdmitted = !shared.isEmpty();
            handshake.received(frame.payload());
            judge(context);
            if (wasAdmitted && !ended) {
                // Later proofs count against the link's limits like any other frame.
                context.fireChannelRead(frame);
            }
        } else if (shared.isEmpty() && !(message instanceof Frame frame && LinkHandler.tellsOfBan(frame))) {
            if (message instanceof byte[] cell) {
                node.arena().give(cell);
            }
            judge(context);
        } else {
            context.fireChannelRead(message);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof Event) {
            judge(context);
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    /** Proofs bypass the link's queue limit, because the peer would end the link if one were dropped. */
    private void prove(ChannelHandlerContext context) {
        handshake
                .use(node.gate().keys())
                .ifPresent(proofs -> LinkHandler.write(context, LinkMessage.KEY_PROOF, proofs));
    }

    private void judge(ChannelHandlerContext context) {
        if (ended) {
            return;
        }
        prove(context);
        boolean first = shared.isEmpty();
        shared = handshake.shared();
        Optional<LinkEnd> refusal = handshake.refusal();
        ended = refusal.isPresent();
        refusal.ifPresent(refused);
        if (first && !ended) {
            admitted.run();
        }
    }
}
