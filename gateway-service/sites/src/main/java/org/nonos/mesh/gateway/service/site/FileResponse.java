package org.nonos.mesh.gateway.service.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.ByteSource;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.Hashes;
import org.springframework.http.ETag;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.util.MimeTypeUtils;

/** Sends one file: whole, compressed, in ranges, or not at all if the visitor has it. */
final class FileResponse {

    private static final int MIN_COMPRESSED_BYTES = 1_024;

    /** A larger file is a download, which needs its length for progress and a strong tag to resume. */
    private static final int MAX_COMPRESSED_BYTES = 32 << 20;

    private final Site site;
    private final Site.Entry file;
    private final Exchange exchange;
    private final String mediaType;
    private final HttpHeaders headers = new HttpHeaders();

    FileResponse(Site site, Site.Entry file, Exchange exchange) {
        this.site = site;
        this.file = file;
        this.exchange = exchange;
        this.mediaType = MediaTypes.of(file.name());
        headers.setCacheControl("no-cache");
    }

    void send() throws IOException {
        boolean compressed = negotiateCompression();
        String tag = Hashes.domain("site-etag", (site.version() + "/" + file.path()).getBytes(UTF_8))
                .hex()
                .substring(0, 32);
        Validators validators = new Validators(new ETag(tag, compressed), site.modified());
        headers.setETag(validators.tag().formattedTag());
        validators.modified().ifPresent(headers::setLastModified);
        HttpStatus status = validators.evaluate(exchange);
        if (status != HttpStatus.OK) {
            sendEmpty(status);
            return;
        }
        headers.set(HttpHeaders.ACCEPT_RANGES, "bytes");
        Optional<List<FileRange>> ranges = FileRange.requested(exchange.header(HttpHeaders.RANGE), file.bytes())
                .filter(_ -> !exchange.isHead() && validators.allowsRange(exchange));
        if (ranges.isPresent()) {
            sendRanges(ranges.get());
            return;
        }
        if (compressed && !exchange.isHead()) {
            exchange.response().compression(true);
        }
        sendWhole(HttpStatus.OK);
    }

    /** Ranges and {@code If-Match} refer to the stored bytes, so requests with them get those. */
    private boolean negotiateCompression() {
        if (!MediaTypes.isCompressible(mediaType)
                || file.bytes() < MIN_COMPRESSED_BYTES
                || file.bytes() > MAX_COMPRESSED_BYTES) {
            return false;
        }
        headers.setVary(List.of(HttpHeaders.ACCEPT_ENCODING));
        return AcceptEncoding.allowsGzip(exchange.request().requestHeaders())
                && exchange.header(HttpHeaders.RANGE).isEmpty()
                && exchange.header(HttpHeaders.IF_MATCH).isEmpty();
    }

    void sendWhole(HttpStatus status) throws IOException {
        sendBody(status, contentType(), part(0, file.bytes()));
    }

    private void sendRanges(List<FileRange> ranges) throws IOException {
        switch (ranges.size()) {
            case 0 -> {
                headers.set(HttpHeaders.CONTENT_RANGE, "bytes */" + file.bytes());
                sendEmpty(HttpStatus.REQUESTED_RANGE_NOT_SATISFIABLE);
            }
            case 1 -> {
                FileRange range = ranges.getFirst();
                headers.set(HttpHeaders.CONTENT_RANGE, range.contentRange(file.bytes()));
                sendBody(HttpStatus.PARTIAL_CONTENT, contentType(), part(range.offset(), range.length()));
            }
            default -> sendMultipart(ranges);
        }
    }

    /** RFC 9110 §14.6. */
    private void sendMultipart(List<FileRange> ranges) throws IOException {
        String boundary = MimeTypeUtils.generateMultipartBoundaryString();
        String type = contentType();
        List<ByteSource> parts = new ArrayList<>();
        for (FileRange range : ranges) {
            String head = "\r\n--%s\r\nContent-Type: %s\r\nContent-Range: %s\r\n\r\n"
                    .formatted(boundary, type, range.contentRange(file.bytes()));
            parts.add(ByteSource.wrap(head.getBytes(UTF_8)));
            parts.add(part(range.offset(), range.length()));
        }
        parts.add(ByteSource.wrap(("\r\n--" + boundary + "--\r\n").getBytes(UTF_8)));
        sendBody(HttpStatus.PARTIAL_CONTENT, "multipart/byteranges; boundary=" + boundary, ByteSource.concat(parts));
    }

    private void sendEmpty(HttpStatus status) {
        headers.forEach(exchange.response().responseHeaders()::set);
        exchange.sendEmpty(status);
    }

    private void sendBody(HttpStatus status, String type, ByteSource body) throws IOException {
        headers.set(HttpHeaders.CONTENT_TYPE, type);
        headers.setContentLength(body.size());
        try (InputStream in = body.openStream()) {
            exchange.send(status, headers, in);
        }
    }

    private String contentType() throws IOException {
        return MediaTypes.withCharset(mediaType, part(0, Math.min(file.bytes(), MediaTypes.SNIFFED_BYTES)));
    }

    private ByteSource part(long offset, long length) {
        return new ByteSource() {
            @Override
            public InputStream openStream() throws IOException {
                return site.open(file, offset, length);
            }

            @Override
            public long size() {
                return length;
            }
        };
    }
}
