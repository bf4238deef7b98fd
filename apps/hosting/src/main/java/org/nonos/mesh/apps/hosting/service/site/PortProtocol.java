package org.nonos.mesh.apps.hosting.service.site;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.nonos.mesh.kit.http.AllowedHosts;

/** Applies HTTP's rules for an origin server to one connection. It refuses malformed requests and foreign host names, dates all answers, and ends an idle connection. */
final class PortProtocol extends ChannelDuplexHandler {

    private final Optional<AllowedHosts> hosts;
    private int owedAnswers;
    private Optional<HttpResponseStatus> refusal = Optional.empty();

    /** @param hosts is empty if the port answers to every host name */
    PortProtocol(Optional<AllowedHosts> hosts) {
        this.hosts = hosts;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (refusal.isEmpty() && message instanceof HttpRequest request) {
            refusal = RequestSyntax.fault(request).or(() -> hostFault(request));
            if (refusal.isEmpty()) {
                owedAnswers++;
                if (request.protocolVersion().minorVersion() > 1) {
                    // Reactor Netty would claim the same version in its answer.
                    request.setProtocolVersion(HttpVersion.HTTP_1_1);
                }
            }
            refuseIfDue(context);
        }
        if (refusal.isPresent()) {
            ReferenceCountUtil.release(message);
        } else if (message instanceof HttpContent piece && piece.decoderResult().isFailure()) {
            // The answer to this request may have begun, so no other status can follow.
            piece.release();
            context.close();
        } else {
            context.fireChannelRead(message);
        }
    }

    private Optional<HttpResponseStatus> hostFault(HttpRequest request) {
        return hosts.filter(it -> !it.admits(request.headers().get(HttpHeaderNames.HOST)))
                .map(_ -> HttpResponseStatus.MISDIRECTED_REQUEST);
    }

    /** The answers to earlier requests of the connection come first. */
    private void refuseIfDue(ChannelHandlerContext context) {
        if (refusal.isPresent() && owedAnswers == 0) {
            FullHttpResponse answer = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, refusal.get());
            if (refusal.get().equals(HttpResponseStatus.MISDIRECTED_REQUEST)) {
                answer.content().writeCharSequence(AllowedHosts.REFUSAL, StandardCharsets.US_ASCII);
                answer.headers().set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.TEXT_PLAIN);
            }
            answer.headers()
                    .set(HttpHeaderNames.DATE, HttpDate.now())
                    .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE)
                    .setInt(HttpHeaderNames.CONTENT_LENGTH, answer.content().readableBytes());
            context.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof HttpResponse head && !head.headers().contains(HttpHeaderNames.DATE)) {
            head.headers().set(HttpHeaderNames.DATE, HttpDate.now());
        }
        boolean ends = CachedAnswers.endsAnswer(message);
        context.write(message, promise);
        if (ends) {
            owedAnswers--;
            refuseIfDue(context);
        }
    }

    /** Netty sends the first event even if the visitor is still reading an answer. It sends the second one only if she has not read any more. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof IdleStateEvent idle)) {
            context.fireUserEventTriggered(event);
        } else if (!idle.isFirst()) {
            context.close();
        }
    }
}
