package org.nonos.mesh.apps.hosting.service.site;

import static io.netty.handler.codec.http.HttpResponseStatus.BAD_REQUEST;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks the head of a request against the rules of RFC 9112 that Netty's decoder leaves to the server. */
final class RequestSyntax {

    private static final Pattern HOST = Pattern.compile("(?:\\[[\\w:.%]++]|[\\w.~%!$&'()*+;=-]*+)(?::\\d{0,5})?");
    private static final Pattern ABSOLUTE_TARGET = Pattern.compile("(?i)https?://[^/?@]++(?:[/?].*)?");

    private RequestSyntax() {}

    /** Returns the status with which the request must be refused. */
    static Optional<HttpResponseStatus> fault(HttpRequest request) {
        if (request.decoderResult().isFailure()) {
            return Optional.of(
                    switch (request.decoderResult().cause()) {
                        case TooLongHttpLineException _ -> HttpResponseStatus.REQUEST_URI_TOO_LONG;
                        case TooLongHttpHeaderException _ -> HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE;
                        default -> BAD_REQUEST;
                    });
        }
        if (request.protocolVersion().majorVersion() != 1) {
            return Optional.of(HttpResponseStatus.HTTP_VERSION_NOT_SUPPORTED);
        }
        if (request.method().equals(HttpMethod.CONNECT)) {
            return Optional.of(HttpResponseStatus.NOT_IMPLEMENTED);
        }
        return hasValidHost(request) && hasValidTarget(request) ? framingFault(request) : Optional.of(BAD_REQUEST);
    }

    /** §3.2. */
    private static boolean hasValidHost(HttpRequest request) {
        List<String> hosts = request.headers().getAll(HttpHeaderNames.HOST);
        return hosts.isEmpty()
                ? request.protocolVersion().minorVersion() == 0
                : hosts.size() == 1 && HOST.matcher(hosts.getFirst()).matches();
    }

    private static boolean hasValidTarget(HttpRequest request) {
        return request.uri().startsWith("/")
                || (request.uri().equals("*") && request.method().equals(HttpMethod.OPTIONS))
                || ABSOLUTE_TARGET.matcher(request.uri()).matches();
    }

    /** §6.1 and §6.3. A proxy might find another end of such a body, and take the rest for a request. */
    private static Optional<HttpResponseStatus> framingFault(HttpRequest request) {
        if (!request.headers().contains(HttpHeaderNames.TRANSFER_ENCODING)) {
            return Optional.empty();
        }
        String codings = String.join(",", request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING))
                .toLowerCase(Locale.ROOT);
        if (request.protocolVersion().minorVersion() == 0
                || request.headers().contains(HttpHeaderNames.CONTENT_LENGTH)
                || !codings.substring(codings.lastIndexOf(',') + 1).strip().equals("chunked")) {
            return Optional.of(BAD_REQUEST);
        }
        return codings.equals("chunked") ? Optional.empty() : Optional.of(HttpResponseStatus.NOT_IMPLEMENTED);
    }
}
