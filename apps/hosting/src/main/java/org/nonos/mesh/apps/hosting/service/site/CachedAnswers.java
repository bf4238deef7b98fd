package org.nonos.mesh.apps.hosting.service.site;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.Optional;
import java.util.function.Function;

/**
 * Answers the requests of one connection from the {@link ResponseCache}, before Reactor Netty sees them. Reactor Netty would cost more
 * than the rest of a small answer. While Reactor Netty owes an answer, it gets all requests, so that pipelined answers keep their order.
 */
final class CachedAnswers extends ChannelDuplexHandler {

    private final Function<HttpRequest, Optional<FullHttpResponse>> cache;
    private int owedAnswers;
    private boolean answered;
    private boolean unflushed;
    private boolean closing;

    CachedAnswers(Function<HttpRequest, Optional<FullHttpResponse>> cache) {
        this.cache = cache;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpRequest request && !closing) {
            // A visitor who does not read her answers must not fill the memory with more.
            Optional<FullHttpResponse> answer =
                    owedAnswers == 0 && context.channel().isWritable() ? cache.apply(request) : Optional.empty();
            answered = answer.isPresent();
            if (answered) {
                send(context, request, answer.get());
            } else {
                owedAnswers++;
            }
        }
        if (answered) {
            ReferenceCountUtil.release(message);
        } else {
            context.fireChannelRead(message);
        }
    }

    private void send(ChannelHandlerContext context, HttpRequest request, FullHttpResponse answer) {
        unflushed = true;
        if (request.protocolVersion().isKeepAliveDefault() && HttpUtil.isKeepAlive(request)) {
            context.write(answer);
            return;
        }
        closing = true;
        FullHttpResponse last = answer.replace(answer.content());
        HttpUtil.setKeepAlive(last, false);
        context.write(last).addListener(ChannelFutureListener.CLOSE);
    }

    /** Reactor Netty reads only on demand, and has not seen the requests that were answered here. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (unflushed) {
            unflushed = false;
            context.flush();
            if (!closing) {
                context.read();
            }
        }
        context.fireChannelReadComplete();
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (endsAnswer(message)) {
            owedAnswers--;
        }
        context.write(message, promise);
    }

    static boolean endsAnswer(Object message) {
        return message instanceof LastHttpContent
                && !(message instanceof HttpResponse head
                        && head.status().codeClass() == HttpStatusClass.INFORMATIONAL);
    }
}
