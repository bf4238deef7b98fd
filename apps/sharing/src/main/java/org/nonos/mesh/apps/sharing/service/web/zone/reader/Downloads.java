package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.zone.ZoneReader;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Streams files as fast as the client takes them. A failure after the first bytes breaks the connection. */
final class Downloads {
    private static final int BUFFER_BYTES = 64 * 1024;

    @FunctionalInterface
    interface Body {
        void write(ZoneReader reader, OutputStream out) throws IOException;
    }

    private Downloads() {}

    /** Returns the read for a request of its files. */
    static Mono<ReadTable.Read> begin(ReadTable reads, String id) {
        return ZoneCalls.call(() -> {
            ReadTable.Read read = reads.require(id);
            reads.lookups().begin(read);
            return read;
        });
    }

    /** @param all whether the body has all files of the read */
    static Mono<Void> send(ReadTable reads, ReadTable.Read read, boolean all, ServerHttpResponse response, Body body) {
        response.getHeaders().setContentType(MediaType.APPLICATION_OCTET_STREAM);
        Consumer<OutputStream> writer = out -> {
            ReadTable.Download download = reader -> body.write(reader, out);
            if (all) {
                reads.downloadAll(read, download);
            } else {
                reads.download(read, download);
            }
        };
        return response.writeWith(Flux.from(DataBufferUtils.outputStreamPublisher(
                        writer, response.bufferFactory(), ZoneCalls.OWN_THREAD, BUFFER_BYTES))
                .onErrorMap(ZoneFailure.class, ZoneCalls::failure));
    }
}
