package org.nonos.mesh.apps.hosting.service.runtime;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.RunProfile;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** A request as a web capsule gets it, and its answer as a browser does (RFC 3875). Only listed headers pass, and only an ordinary port tells a program who visits it. */
final class Cgi {
    /** Of a request's body, and of an answer. */
    static final int MOST_BYTES = 1 << 20;

    private static final long STEPS = 1_000_000_000L;
    private static final int MOST_HEAD_BYTES = 8_192;
    private static final List<String> TOLD =
            List.of("Host", "Accept", "Accept-Language", "Authorization", "If-None-Match");
    private static final Pattern PASSED = Pattern.compile(
            "(?i)(Content-(?:Type|Language|Disposition)|Location|Cache-Control|ETag|WWW-Authenticate):\\h*([!-~][ -~]*)");
    private static final List<String> TOLD_ON_PORT =
            List.of("Origin", "User-Agent", "X-Forwarded-For", "X-Forwarded-Proto");

    /** A browser sends a host's cookies to all its ports. The prefix keeps those of the node's page and of other servers from a program. */
    private static final String OWN_COOKIE = "(?:__Host-|__Secure-)?site-[\\w.-]*=[ -~]*";

    private static final Pattern COOKIE = Pattern.compile(OWN_COOKIE);
    private static final Pattern PASSED_ON_PORT =
            Pattern.compile("((?i:Set-Cookie)(?=:\\h*" + OWN_COOKIE + ")|(?i:Vary|Allow)):\\h*([!-~][ -~]*)");
    private static final Pattern STATUS = Pattern.compile("(?i)Status:\\h*([2-5]\\d\\d)\\b.*");
    private static final Pattern END_OF_HEAD = Pattern.compile("\\r?\\n\\r?\\n");

    private Cgi() {}

    static Invocation invocation(HttpServerRequest request, int bodyBytes, boolean onPort) {
        QueryStringDecoder target = new QueryStringDecoder(request.uri());
        List<String> environment = new ArrayList<>(List.of(
                "GATEWAY_INTERFACE=CGI/1.1",
                "REQUEST_METHOD=" + request.method().name(),
                "PATH_INFO=" + target.path(),
                "QUERY_STRING=" + target.rawQuery(),
                "CONTENT_LENGTH=" + bodyBytes,
                "CONTENT_TYPE=" + request.requestHeaders().get("Content-Type", "")));
        if (onPort) {
            environment.addAll(visitor(request));
        }
        Stream.concat(TOLD.stream(), TOLD_ON_PORT.stream().filter(_ -> onPort))
                .filter(request.requestHeaders()::contains)
                .forEach(name ->
                        environment.add("HTTP_" + name.toUpperCase(Locale.ROOT).replace('-', '_') + "="
                                + request.requestHeaders().get(name)));
        return new Invocation(List.of(), environment, 0, Bytes32.ZERO, STEPS, MOST_BYTES).in(RunProfile.V2);
    }

    private static List<String> visitor(HttpServerRequest request) {
        String cookies = request.requestHeaders().getAll("Cookie").stream()
                .flatMap(line -> Stream.of(line.split(";")))
                .map(String::strip)
                .filter(COOKIE.asMatchPredicate())
                .collect(Collectors.joining("; "));
        String address = Optional.ofNullable(request.remoteAddress())
                .map(InetSocketAddress::getHostString)
                .orElse("");
        return List.of("REMOTE_ADDR=" + address, "HTTP_COOKIE=" + cookies);
    }

    /** Sets status and headers, and answers the body; empty where the output has no head. */
    static Optional<byte[]> answer(byte[] output, HttpServerResponse response, boolean onPort) {
        String start = new String(output, 0, Math.min(output.length, MOST_HEAD_BYTES), StandardCharsets.ISO_8859_1);
        Matcher end = END_OF_HEAD.matcher(start);
        if (!end.find()) {
            return Optional.empty();
        }
        List<String> lines = start.substring(0, end.start()).lines().toList();
        lines.stream()
                .map(PASSED::matcher)
                .filter(Matcher::matches)
                .forEach(it -> response.header(it.group(1), it.group(2)));
        lines.stream()
                .map(PASSED_ON_PORT::matcher)
                .filter(it -> onPort && it.matches())
                .forEach(it -> response.addHeader(it.group(1), it.group(2)));
        response.status(lines.stream()
                .map(STATUS::matcher)
                .filter(Matcher::matches)
                .map(it -> Integer.parseInt(it.group(1)))
                .findFirst()
                .orElse(response.responseHeaders().contains("Location") ? 302 : 200));
        return Optional.of(Arrays.copyOfRange(output, end.end(), output.length));
    }
}
