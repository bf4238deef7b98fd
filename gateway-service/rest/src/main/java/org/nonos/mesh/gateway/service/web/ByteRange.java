package org.nonos.mesh.gateway.service.web;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.text.Plurals;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRange;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Mono;

/** The part of a body that a request asks for (RFC 9110 §14). */
public record ByteRange(long offset, long length) {

    /**
     * Sets the status and the headers of length and range. A header that is malformed or has several ranges is ignored.
     *
     * @throws CallFailure if the range lies beyond the end
     */
    public static ByteRange apply(@Nullable String header, long totalBytes, ServerHttpResponse response) {
        HttpHeaders headers = response.getHeaders();
        headers.set(HttpHeaders.ACCEPT_RANGES, "bytes");
        List<HttpRange> ranges = parse(header);
        if (ranges.size() != 1) {
            headers.setContentLength(totalBytes);
            return new ByteRange(0, totalBytes);
        }
        long first = ranges.getFirst().getRangeStart(totalBytes);
        long last = ranges.getFirst().getRangeEnd(totalBytes);
        if (first > last) {
            // Spring clears the content headers of an endpoint that fails.
            response.beforeCommit(
                    () -> Mono.fromRunnable(() -> headers.set(HttpHeaders.CONTENT_RANGE, "bytes */" + totalBytes)));
            throw new CallFailure(
                    CallFailure.Kind.OUT_OF_RANGE,
                    ErrorCodes.BAD_RANGE,
                    "The requested range starts beyond the end of the content, which has "
                            + Plurals.count(totalBytes, "byte") + ".");
        }
        response.setStatusCode(HttpStatus.PARTIAL_CONTENT);
        headers.set(HttpHeaders.CONTENT_RANGE, "bytes " + first + "-" + last + "/" + totalBytes);
        headers.setContentLength(last - first + 1);
        return new ByteRange(first, last - first + 1);
    }

    private static List<HttpRange> parse(@Nullable String header) {
        try {
            return HttpRange.parseRanges(header);
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }
}
