package org.nonos.mesh.gateway.service.link;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.admission.ReferralBudget;
import org.nonos.mesh.gateway.forwarding.ForwardingCore;
import org.nonos.mesh.gateway.identity.IdentityHandshake;
import org.nonos.mesh.gateway.link.LinkClaim;
import org.nonos.mesh.gateway.link.ShortCells;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.link.Goodbye;
import org.nonos.mesh.protocol.link.Hello;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.link.LinkMessage;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * One connection's life on its event loop: TLS, the realm keys of a closed mesh, both HELLOs, both post-quantum proofs, then frames. Nothing that a peer sends before its
 * identity is proven and its HELLO heard goes any further than here.
 */
final class LinkHandler extends ChannelInboundHandlerAdapter {

    private enum Stage {
        TLS,
        KEYS,
        HELLO,
        PROOF,
        UP,
        CLOSED
    }

    /** Cells that go on together: what one write takes, so that a relay needs no second one for a remainder. */
    private static final int MOST_CELLS_TOGETHER = ForwardingCore.BATCH_CELLS;

    /** By then the kernel has repeated a lost packet at least twice, unless the round trip takes half a second. */
    private static final long LOSS_CHECK_MILLIS = 4_000;

    private final LinkNode node;
    private final LinkTable table;
    private final LinkDialer dialer;
    private final GatewayLimits limits;
    private Opening opening;
    private final TokenBucket frames;
    private final TokenBucket bytes;
    private final List<byte[]> cells = new ArrayList<>();
    private final Bytes32 share;
    private Stage stage = Stage.TLS;
    private LinkEnd closeReason = LinkEnd.PEER_CLOSED;
    private @Nullable NettyLink link;
    private @Nullable NodeId peer;
    /** Takes the next frame until the link is up. */
    private Consumer<Frame> expected = _ -> {};

    private long heardAtMillis;
    private long pongDueMillis = Long.MIN_VALUE;
    private boolean referral;
    private boolean losesLargePackets;

    LinkHandler(LinkNode node, LinkTable table, LinkDialer dialer, Opening opening) {
        this.node = node;
        this.table = table;
        this.dialer = dialer;
        this.limits = node.limits();
        this.opening = opening;
        long now = node.now();
        this.frames = new TokenBucket(limits.framesPerSecond(), 4.0 * limits.framesPerSecond(), now);
        this.bytes = new TokenBucket(limits.bytesPerSecond(), limits.bytesPerSecond(), now);
        this.heardAtMillis = now;
        this.share = node.hello().newShare();
    }

    /** For a peer that only gets to hear of others. */
    static LinkHandler forReferral(LinkNode node, LinkTable table, LinkDialer dialer) {
        LinkHandler handler = new LinkHandler(node, table, dialer, Opening.ACCEPTED);
        handler.referral = true;
        return handler;
    }

    /** The small packets that open a connection have passed, and the post-quantum key share makes the next one full-sized. */
    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (!opening.inbound()) {
            context.executor()
                    .schedule(
                            () -> {
                                losesLargePackets =
                                        stage == Stage.TLS && NativeSockets.retransmitsInARow(context.channel()) >= 2;
                            },
                            LOSS_CHECK_MILLIS,
                            TimeUnit.MILLISECONDS);
        }
        context.fireChannelActive();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent completion && stage == Stage.TLS) {
            if (completion.isSuccess()) {
                secured(context);
            } else {
                refuse(context, handshakeRefusal(completion.cause()));
            }
        }
        if (event instanceof Trickle trickle && stage == Stage.UP && link != null) {
            trickled(link, trickle);
        }
        context.fireUserEventTriggered(event);
    }

    /** The peer's ping may be waiting behind the bytes that it sends, so the peer gets an answer without it. */
    private void trickled(NettyLink standing, Trickle trickle) {
        node.listener().trickles(standing);
        if (trickle == Trickle.READS) {
            heardAtMillis = node.now();
            node.probes().lineWasSlow(heardAtMillis);
            if (heardAtMillis >= pongDueMillis) {
                pongDueMillis = heardAtMillis + limits.pingIntervalMillis();
                standing.send(gatewayFrame(LinkMessage.PONG, new byte[Long.BYTES]));
            }
        }
    }

    private void secured(ChannelHandlerContext context) {
        losesLargePackets = false;
        Decoded<NodeId> proof = PeerProof.verify(shownCertificates(context), Instant.ofEpochMilli(node.wallMillis()));
        if (!(proof instanceof Decoded.Ok<NodeId>(NodeId proven))) {
            refuse(context, LinkEnd.ofCode(proof.refusalCode()));
            return;
        }
        if (isAnotherMember(proven)) {
            // Members exchange their addresses under DHCP. The dial goes on, and this connection becomes the other
            // member's link.
            opening.failed().accept(LinkEnd.OTHER_NODE_ANSWERED);
            opening = new Opening(false, proven, opening.dialSequence(), false, _ -> {});
        }
        LinkEnd refusal = judge(proven);
        if (refusal == LinkEnd.BANNED) {
            write(context, LinkMessage.GOODBYE, Goodbye.BANNED.encode());
        }
        if (refusal != null) {
            refuse(context, refusal);
            return;
        }
        LinkTls.channelBinding(context.pipeline().get(SslHandler.class))
                .ifPresentOrElse(
                        session -> proveKeys(context, proven, session), () -> refuse(context, LinkEnd.TLS_HANDSHAKE));
    }

    private boolean isAnotherMember(NodeId proven) {
        return opening.expected() != null
                && !proven.equals(opening.expected())
                && !opening.isCheck()
                && !opening.punched()
                && opening.carrier().isEmpty()
                && dialer.wantsLinkWith(proven);
    }

    private void proveKeys(ChannelHandlerContext context, NodeId proven, Bytes32 session) {
        if (!node.gate().isClosed()) {
            admitted(context, proven, session);
            return;
        }
        expect(context, Stage.KEYS, _ -> {});
        KeyProofHandler proofs = new KeyProofHandler(
                node,
                node.gate().handshake(node.self(), proven, session),
                () -> admitted(context, proven, session),
                why -> exclude(context, why));
        context.pipeline().addBefore(context.name(), null, proofs);
    }

    /** Continues with a peer that has proved any required realm key. Only such a peer can be penalised, so strangers take no room in the table of penalties. */
    private void admitted(ChannelHandlerContext context, NodeId proven, Bytes32 session) {
        if (stage == Stage.CLOSED) {
            return;
        }
        peer = proven;
        if (opening.isCheck()) {
            end(context, LinkEnd.UNUSED);
        } else {
            greet(context, proven, new IdentityHandshake(node.identity(), proven, session));
        }
    }

    /** A link stops sending at once, because its socket may stay open while the peer does not read. */
    private void exclude(ChannelHandlerContext context, LinkEnd reason) {
        node.gate().note(reason);
        if (link != null) {
            link.markDown();
        }
        refuse(context, reason);
    }

    private void greet(ChannelHandlerContext context, NodeId proven, IdentityHandshake handshake) {
        expect(
                context,
                Stage.HELLO,
                frame -> readHello(context, frame).ifPresent(hello -> {
                    Optional<LinkEnd> refusal = handshake.checkOffer(hello.keyOffer());
                    if (refusal.isPresent()) {
                        write(context, LinkMessage.GOODBYE, new byte[0]);
                        refuse(context, refusal.get());
                        return;
                    }

                    hello(context, proven, hello, handshake);
                }));
        write(
                context,
                LinkMessage.HELLO,
                node.hello()
                        .with(opening.dialSequence(), share, handshake.offer())
                        .encode());
    }

    static void write(ChannelHandlerContext context, LinkMessage message, byte[] payload) {
        context.writeAndFlush(FrameBytes.of(context.alloc(), gatewayFrame(message, payload)));
    }

    private boolean isGreeting() {
        return stage == Stage.HELLO || stage == Stage.PROOF;
    }

    private void expect(ChannelHandlerContext context, Stage next, Consumer<Frame> handler) {
        stage = next;
        expected = handler;
        context.executor()
                .schedule(
                        () -> {
                            if (stage == next) {
                                refuse(context, LinkEnd.HELLO_TIMEOUT);
                            }
                        },
                        opening.patienceMillis(limits.helloTimeoutMillis()),
                        TimeUnit.MILLISECONDS);
    }

    private @Nullable LinkEnd judge(NodeId proven) {
        if (proven.equals(node.self())) {
            return LinkEnd.OWN_NODE;
        }
        if (opening.expected() != null && !proven.equals(opening.expected())) {
            return LinkEnd.OTHER_NODE_ANSWERED;
        }
        return node.admission().isBanned(proven) ? LinkEnd.BANNED : null;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (cells.isEmpty()) {
            heardAtMillis = node.now();
        }
        switch (message) {
            case byte[] cell -> cell(context, cell, cell.length);
            case Frame frame
            when isShortCell(frame) -> cell(context, Arrays.copyOf(frame.payload(), Cell.CELL_BYTES), ShortCells.BYTES);
            case Frame frame when link == null && tellsOfBan(frame) -> end(context, LinkEnd.BANNED_BY_PEER);
            case Frame frame -> frame(frame);
            default -> throw new IllegalStateException("the decoder makes nothing else");
        }
    }

    static boolean tellsOfBan(Frame frame) {
        return is(frame, LinkMessage.GOODBYE) && Goodbye.in(frame.payload()) == Goodbye.BANNED;
    }

    private static boolean isShortCell(Frame frame) {
        return is(frame, LinkMessage.SHORT_CELL) && frame.payload().length == ShortCells.BYTES;
    }

    private void cell(ChannelHandlerContext context, byte[] cell, int wireBytes) {
        NettyLink standing = link;
        if (isGreeting()) {
            refuse(context, LinkEnd.NO_HELLO);
        } else if (stage == Stage.UP && standing != null && standing.isUp() && !referral) {
            count(standing, wireBytes, cell.length);
            cells.add(cell);
            if (cells.size() >= MOST_CELLS_TOGETHER) {
                passCells();
            }
            return;
        }
        node.arena().give(cell);
    }

    /** @param workBytes what counts against the peer: a short cell costs as much work as a whole one */
    private void count(NettyLink standing, int payloadBytes, int workBytes) {
        int size = payloadBytes + FrameBytes.HEAD_BYTES;
        standing.countIn(size);
        long debtMillis = bytes.takeInDebt(workBytes + FrameBytes.HEAD_BYTES, heardAtMillis);
        if (debtMillis > 0) {
            node.refused("byte-rate");
        }
        long pauseMillis = Math.max(debtMillis, node.receiving().charge(size));
        if (pauseMillis > 0) {
            standing.pauseReading(pauseMillis);
        }
    }

    /** What one read brought goes on together. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        passCells();
        context.fireChannelReadComplete();
    }

    private void passCells() {
        NettyLink standing = link;
        if (standing != null && !cells.isEmpty()) {
            List<byte[]> batch = List.copyOf(cells);
            cells.clear();
            standing.cellsArrived(batch.size());
            node.listener().cells(standing, batch);
        }
    }

    private void frame(Frame frame) {
        long now = heardAtMillis;
        NettyLink standing = link;
        if (isGreeting() && is(frame, LinkMessage.KEY_PROOF) && node.gate().isClosed()) {
            // The peer's keys have changed during the greeting, and its new proofs have been checked.
            return;
        }
        if (isGreeting()) {
            expected.accept(frame);
        } else if (stage == Stage.UP && standing != null && standing.isUp()) {
            count(standing, frame.payload().length, frame.payload().length);
            if (!frames.take(1, now)) {
                node.refused("frame-rate");
                table.penalise(standing.peer(), "frame-rate", 1);
            } else {
                dispatch(standing, frame);
            }
        }
    }

    static boolean is(Frame frame, LinkMessage message) {
        return frame.layer() == Layer.GATEWAY.wireNumber() && frame.message() == message.wireNumber();
    }

    /** Ends the connection if the frame is none. */
    private Optional<Hello> readHello(ChannelHandlerContext context, Frame frame) {
        if (is(frame, LinkMessage.KEY_PROOF)) {
            exclude(context, LinkEnd.REALM_KEY_NEEDED);
            return Optional.empty();
        }
        if (!is(frame, LinkMessage.HELLO)) {
            refuse(context, LinkEnd.NO_HELLO);
            return Optional.empty();
        }
        Decoded<Hello> hello = Hello.decode(frame.payload());
        if (!hello.isOk()) {
            node.refused(hello.refusalCode());
            LinkEnd named = LinkEnd.ofCode(hello.refusalCode());
            end(context, named == LinkEnd.OTHER ? LinkEnd.BAD_HELLO : named);
        }
        return hello.asOptional();
    }

    private void hello(ChannelHandlerContext context, NodeId proven, Hello hello, IdentityHandshake handshake) {
        if (stage != Stage.HELLO) {
            return;
        }
        if (!node.hello().sharesRealmWith(hello)) {
            refuse(context, LinkEnd.OTHER_REALM);
            return;
        }
        context.pipeline().get(FrameDecoder.class).allowFullFrames();
        Hello.KeyOffer offer = hello.keyOffer();
        expect(context, Stage.PROOF, frame -> {
            Optional<LinkEnd> refusal = is(frame, LinkMessage.IDENTITY)
                    ? handshake.checkProof(offer, frame.payload(), opening.inbound())
                    : Optional.of(LinkEnd.POST_QUANTUM_PROOF);
            refusal.ifPresentOrElse(why -> refuse(context, why), () -> up(context, proven, hello));
        });
        write(context, LinkMessage.IDENTITY, handshake.prove(offer));
    }

    private void up(ChannelHandlerContext context, NodeId proven, Hello hello) {
        boolean inbound = opening.inbound();
        boolean weAreLower = node.self().compareTo(proven) < 0;
        LinkClaim claim = new LinkClaim(
                inbound != weAreLower, hello.bootId(), inbound ? hello.dialSequence() : opening.dialSequence());
        byte[] secret = inbound ? Hello.linkSecret(hello.share(), share) : Hello.linkSecret(share, hello.share());
        NettyLink standing = new NettyLink(
                node,
                context.channel(),
                proven,
                claim,
                opening,
                opening.carrier().map(Carrier::remoteAddress).orElseGet(() -> remote(context)),
                hello.endpoints(),
                secret,
                node.now());
        link = standing;
        stage = Stage.UP;
        boolean stands = table.register(standing);
        // Not before: between the end of the dial and the entry in the table, a second dial could begin.
        dialer.reached(proven);
        if (stands) {
            standing.startPinging(() -> heardAtMillis);
            // A change of keys during the greeting has not found this link in the table.
            standing.keysChanged();
            if (referral) {
                context.executor()
                        .schedule(
                                () -> standing.close(LinkEnd.TOO_MANY_LINKS),
                                ReferralBudget.LINK_MILLIS,
                                TimeUnit.MILLISECONDS);
            }
        } else {
            standing.close(LinkEnd.DUPLICATE_LINK);
        }
    }

    private void dispatch(NettyLink standing, Frame frame) {
        if (frame.layer() == Layer.GATEWAY.wireNumber()) {
            own(standing, frame);
        } else if (Layer.ofWireNumber(frame.layer()).isPresent()) {
            node.listener().frame(standing, frame);
        } else {
            node.refused("unknown-layer");
        }
    }

    private void own(NettyLink standing, Frame frame) {
        LinkMessage message = LinkMessage.ofWireNumber(frame.message()).orElse(null);
        switch (message) {
            case null -> node.refused("unknown-message");
            case PING -> {
                if (frame.payload().length == Long.BYTES) {
                    standing.send(gatewayFrame(LinkMessage.PONG, frame.payload()));
                } else {
                    node.refused("bad-ping");
                }
            }
            case PONG -> standing.pong(new ByteReader(frame.payload()).i64());
            case GOODBYE -> {
                closeReason = LinkEnd.PEER_SAID_GOODBYE;
                standing.peerSaid(Goodbye.in(frame.payload()));
                standing.channelClose();
            }
            case CLOCK_ASK -> standing.tellTime();
            case CLOCK -> standing.clock().answered(frame.payload());
            case PROBE_ASK -> standing.serveProbe();
            case PROBE -> standing.probeArrived(frame.payload());
            case PROBE_RESULT -> standing.probeReported(frame.payload());
            case RESTS -> standing.peerRests(frame.payload());
            case SHORT_CELL -> node.refused("bad-short-cell");
            case EVENTS -> node.listener().events(standing, frame.payload());
            case KEY_PROOF -> {
                // In a closed mesh, KeyProofHandler has checked it.
            }
            case ROSTER -> node.listener().roster(standing, frame.payload());
            case ABOUT -> node.listener().about(standing, frame.payload());
            case INVITED -> node.listener().invited(standing, frame.payload());
            case HELLO, IDENTITY -> node.refused("second-hello");
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        NettyLink standing = link;
        if (stage == Stage.TLS) {
            node.refused("closed-in-tls");
        }
        passCells();
        boolean wasUp = stage == Stage.UP;
        if (!wasUp) {
            LinkEnd reason = stage == Stage.CLOSED ? closeReason : LinkEnd.CLOSED_BEFORE_HELLO;
            opening.failed().accept(losesLargePackets ? LinkEnd.LARGE_PACKETS_LOST : reason);
        }
        stage = Stage.CLOSED;
        if (wasUp && standing != null) {
            table.unregister(standing, standing.reasonOr(closeReason));
        }
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LinkEnd reason = switch (cause) {
            case FrameDecoder.RefusedFrame refused -> LinkEnd.ofCode(refused.code());
            case DecoderException decoding -> handshakeRefusal(decoding);
            default -> LinkEnd.CONNECTION_LOST;
        };
        NodeId proven = peer;
        if (cause instanceof FrameDecoder.RefusedFrame && proven != null) {
            table.penalise(proven, reason.code(), 50);
        }
        if (stage == Stage.CLOSED) {
            context.close();
        } else {
            refuse(context, reason);
        }
    }

    Opening opening() {
        return opening;
    }

    private void refuse(ChannelHandlerContext context, LinkEnd reason) {
        node.refused(reason.code());
        end(context, reason);
    }

    private void end(ChannelHandlerContext context, LinkEnd reason) {
        closeReason = reason;
        NettyLink standing = link;
        if (standing != null) {
            standing.noteReason(reason);
        } else {
            stage = Stage.CLOSED;
        }
        context.close();
    }

    private static Frame gatewayFrame(LinkMessage message, byte[] payload) {
        return new Frame(Layer.GATEWAY, message.wireNumber(), payload);
    }

    private static Certificate[] shownCertificates(ChannelHandlerContext context) {
        try {
            return context.pipeline()
                    .get(SslHandler.class)
                    .engine()
                    .getSession()
                    .getPeerCertificates();
        } catch (SSLPeerUnverifiedException e) {
            return new Certificate[0];
        }
    }

    private static LinkEnd handshakeRefusal(Throwable cause) {
        Throwable at = cause;
        for (int depth = 0; at != null && depth < 16; depth++) {
            if (at instanceof PeerTrustManager.RefusedPeer refused) {
                return LinkEnd.ofCode(refused.code());
            }
            if (at instanceof SslHandshakeTimeoutException) {
                return LinkEnd.HANDSHAKE_TIMEOUT;
            }
            at = at.getCause();
        }
        return LinkEnd.TLS_HANDSHAKE;
    }

    private static String remote(ChannelHandlerContext context) {
        return context.channel().remoteAddress() instanceof InetSocketAddress address
                ? Endpoints.format(address)
                : "unknown";
    }
}
