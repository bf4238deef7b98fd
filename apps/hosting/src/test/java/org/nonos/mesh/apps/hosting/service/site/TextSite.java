package org.nonos.mesh.apps.hosting.service.site;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Serves texts from memory as a site, and counts the bytes that a port reads. */
final class TextSite implements Site {

    final AtomicLong readBytes = new AtomicLong();
    private final Function<String, Optional<String>> textAtPath;
    private volatile String version = "1";

    TextSite(Function<String, Optional<String>> textAtPath) {
        this.textAtPath = textAtPath;
    }

    void release(String newVersion) {
        version = newVersion;
    }

    Bytes32 id() {
        return Hashes.sha256(version.getBytes(ISO_8859_1));
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public Optional<Instant> modified() {
        return Optional.empty();
    }

    @Override
    public Optional<Entry> find(String path) {
        return textAtPath.apply(path).map(text -> new Entry(path, false, text.length()));
    }

    @Override
    public InputStream open(Entry file, long offset, long length) {
        readBytes.addAndGet(length);
        byte[] bytes = textAtPath.apply(file.path()).orElseThrow().getBytes(ISO_8859_1);
        return new ByteArrayInputStream(bytes, (int) offset, (int) length);
    }
}
