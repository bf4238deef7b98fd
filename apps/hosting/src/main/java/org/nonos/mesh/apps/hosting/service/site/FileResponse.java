package org.nonos.mesh.apps.hosting.service.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.ByteSource;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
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

    private static final int TAG_CHARS = 32;
    private static final String IMMUTABLE = "max-age=31536000, immutable";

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
        boolean wantsGzip = negotiateCompression();
        String name = site.version() + "/" + file.path();
        Optional<PortFiles> port = exchange.portFiles();
        String tag = (port.isPresent() && file.bytes() <= PortFiles.MAX_HASHED_BYTES
                        ? port.get().digest(name, whole())
                        : Hashes.domain("site-etag", name.getBytes(UTF_8)).hex())
                .substring(0, TAG_CHARS);
        if (port.isEmpty()) {
            if (!sendPartOrNothing(new ETag(tag, wantsGzip))) {
                if (wantsGzip && !exchange.isHead()) {
                    exchange.response().compression(true);
                }
                sendWhole(HttpStatus.OK);
            }
            return;
        }
        if (HashedAssets.isImmutable(file.path())) {
            headers.setCacheControl(IMMUTABLE);
        }
        Optional<ByteBuf> body = port.get().load(tag, wantsGzip, whole());
        try {
            sendOnPort(new ETag(tag, wantsGzip && body.isPresent()), body);
        } finally {
            body.ifPresent(ByteBuf::release);
        }
    }

    /** A weak tag marks a compressed body. A body that is not in memory is sent as it is stored, so its length is always known. */
    private void sendOnPort(ETag tag, Optional<ByteBuf> body) throws IOException {
        if (body.isEmpty()) {
            if (!sendPartOrNothing(tag)) {
                sendWhole(HttpStatus.OK);
            }
            return;
        }
        HttpHeaders repeated = new HttpHeaders();
        repeated.addAll(headers);
        repeated.setETag(tag.formattedTag());
        repeated.set(HttpHeaders.ACCEPT_RANGES, "bytes");
        repeated.set(HttpHeaders.CONTENT_TYPE, contentType());
        repeated.setContentLength(body.get().readableBytes());
        if (tag.weak()) {
            repeated.set(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        exchange.cache().accept(tag, repeated);
        if (!sendPartOrNothing(tag)) {
            exchange.send(HttpStatus.OK, repeated, new ByteBufInputStream(body.get()));
        }
    }

    /** Answers a request whose preconditions or ranges apply, and returns false if the visitor needs the whole file. */
    private boolean sendPartOrNothing(ETag tag) throws IOException {
        Validators validators = new Validators(tag, site.modified());
        headers.setETag(tag.formattedTag());
        validators.modified().ifPresent(headers::setLastModified);
        HttpStatus status = validators.evaluate(exchange);
        if (status != HttpStatus.OK) {
            sendEmpty(status);
            return true;
        }
        headers.set(HttpHeaders.ACCEPT_RANGES, "bytes");
        Optional<List<FileRange>> ranges = FileRange.requested(exchange.header(HttpHeaders.RANGE), file.bytes())
                .filter(_ -> !exchange.isHead() && validators.allowsRange(exchange));
        if (ranges.isPresent()) {
            sendRanges(ranges.get());
        }
        return ranges.isPresent();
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
        sendBody(status, contentType(), whole());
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
        if (status.isError()) {
            // A cache must not keep a refusal for as long as it may keep the file.
            headers.setCacheControl("no-cache");
        }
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

    private ByteSource whole() {
        return part(0, file.bytes());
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
