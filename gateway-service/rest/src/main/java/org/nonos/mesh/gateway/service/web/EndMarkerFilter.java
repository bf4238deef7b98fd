package org.nonos.mesh.gateway.service.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Checks and removes the trailer of the page's uploads. Firefox announces the length that a file had when it was chosen, and sends
 * what it holds now (github.com/w3c/FileAPI/issues/47), so the marker at the end is cut off, or comes early and the rest never does.
 */
public final class EndMarkerFilter implements WebFilter {
    static final String HEADER = "Mesh-End-Marker";

    private static final Pattern FIELDS = Pattern.compile("(\\d{1,18}) (\\d{1,18}) ([0-9a-f]{32})");

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        String header = exchange.getRequest().getHeaders().getFirst(HEADER);
        if (header == null) {
            return chain.filter(exchange);
        }
        Matcher fields = FIELDS.matcher(header);
        if (!fields.matches()
                || Long.parseLong(fields.group(1)) + fields.group(3).length() > Long.parseLong(fields.group(2))) {
            return Mono.error(CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    HEADER + " must contain the length of the content, the length of the whole body, and the 32"
                            + " hexadecimal digits that end the body."));
        }
        // After a body that fell short, Firefox would send its next request in place of the missing bytes.
        exchange.getResponse().getHeaders().setConnection("close");
        return chain.filter(exchange.mutate()
                .request(new MarkedRequest(exchange.getRequest(), fields))
                .build());
    }

    private static final class MarkedRequest extends ServerHttpRequestDecorator {
        private final HttpHeaders headers;
        private final long contentBytes;
        private final long totalBytes;
        private final byte[] marker;
        private final byte[] tail;
        private long receivedBytes;

        MarkedRequest(ServerHttpRequest request, Matcher fields) {
            super(request);
            contentBytes = Long.parseLong(fields.group(1));
            totalBytes = Long.parseLong(fields.group(2));
            marker = fields.group(3).getBytes(UTF_8);
            tail = new byte[marker.length];
            headers = HttpHeaders.copyOf(request.getHeaders());
            headers.setContentLength(contentBytes);
        }

        @Override
        public HttpHeaders getHeaders() {
            return headers;
        }

        @Override
        public Flux<DataBuffer> getBody() {
            return super.getBody()
                    .map(this::content)
                    .concatWith(Mono.defer(() -> Arrays.equals(tail, marker) ? Mono.empty() : Mono.error(changed())));
        }

        private DataBuffer content(DataBuffer buffer) {
            int count = buffer.readableByteCount();
            int fresh = Math.min(count, tail.length);
            System.arraycopy(tail, fresh, tail, 0, tail.length - fresh);
            for (int back = 1; back <= fresh; back++) {
                tail[tail.length - back] = buffer.getByte(buffer.writePosition() - back);
            }
            int kept = Math.clamp(contentBytes - receivedBytes, 0, count);
            receivedBytes += count;
            if (receivedBytes != totalBytes && Arrays.equals(tail, marker)) {
                DataBufferUtils.release(buffer);
                throw changed();
            }
            return buffer.writePosition(buffer.readPosition() + kept);
        }

        private static CallFailure changed() {
            return CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "A file has changed since it was chosen, so the upload was discarded. Choose the files again.");
        }
    }
}
