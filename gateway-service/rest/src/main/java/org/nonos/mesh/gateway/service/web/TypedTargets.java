package org.nonos.mesh.gateway.service.web;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpRequest;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Writes a request's target as URLs are written, before anything looks at it. A terminal sends {@code ?name=Käse 100%} as it was typed, and what is no
 * URL would be refused without a word, or read in another encoding than the UTF-8 that it has. An address that ends in a
 * slash, with {@code /api} behind it, makes two: they count as one, here rather than later, so that nobody who guards a path
 * sees another one than who serves it.
 */
final class TypedTargets extends ChannelInboundHandlerAdapter {

    private static final String IN_URLS = "-._~:/?[]@!$&'()*+,;=";
    private static final int ESCAPE_CHARS = 3;
    private static final Pattern SLASHES = Pattern.compile("//+");

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpRequest request) {
            request.setUri(escaped(singleSlashes(request.uri())));
        }
        context.fireChannelRead(message);
    }

    /** Only the path's: a query may hold an address. What begins with a scheme is left alone. */
    static String singleSlashes(String target) {
        if (!target.startsWith("/")) {
            return target;
        }
        int query = target.indexOf('?');
        String path = query < 0 ? target : target.substring(0, query);
        return SLASHES.matcher(path).replaceAll("/") + target.substring(path.length());
    }

    /** @param target one character for each byte that was sent */
    static String escaped(String target) {
        StringBuilder url = new StringBuilder(target.length());
        for (int i = 0; i < target.length(); i++) {
            char c = target.charAt(i);
            if (c == '%' ? isEscape(target, i) : isInUrls(c)) {
                url.append(c);
            } else {
                url.append('%').append(HexFormat.of().withUpperCase().toHexDigits((byte) c));
            }
        }
        return url.toString();
    }

    private static boolean isInUrls(char c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || IN_URLS.indexOf(c) >= 0;
    }

    private static boolean isEscape(String target, int at) {
        return at + ESCAPE_CHARS <= target.length()
                && HexFormat.isHexDigit(target.charAt(at + 1))
                && HexFormat.isHexDigit(target.charAt(at + 2));
    }
}
