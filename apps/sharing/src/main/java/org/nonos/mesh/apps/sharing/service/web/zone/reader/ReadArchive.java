package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import java.util.BitSet;
import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.archive.TarSink;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns the files as a tar archive. It needs the admin token.", adminOnly = true)
record ReadArchive(ReaderService reader) {

    @GetMapping("/reads/{id}/archive")
    Mono<Void> readArchive(
            @PathVariable String id,
            @RequestParam(defaultValue = "0") int from,
            @RequestParam(defaultValue = "0") long offset,
            ServerHttpResponse response) {
        return send(reader.reads(), id, Optional.empty(), from, offset, response);
    }

    static Mono<Void> send(
            ReadTable reads, String id, Optional<BitSet> only, int from, long offset, ServerHttpResponse response) {
        if (from < 0 || offset < 0) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "from and offset must be 0 or more.");
        }
        return Downloads.begin(reads, id)
                .flatMap(read -> Downloads.send(reads, read, only.isEmpty(), response, (files, out) -> {
                    TarSink tar = new TarSink(out, read.zone().head().signedAtMillis());
                    read.selection().orElseThrow().copy(files, only, from, offset, tar);
                    tar.finish();
                }));
    }
}
