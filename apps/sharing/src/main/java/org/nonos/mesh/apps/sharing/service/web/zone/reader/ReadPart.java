package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import java.util.BitSet;
import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.WholeBody;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Works like GET, but returns only the entries whose bits are set in the body. Entry n is"
                + " bit n % 8 of byte n / 8, and `from` counts only the selected entries.")
record ReadPart(ReaderService reader) {

    /** A bit for each entry of the largest zone. */
    private static final int MAX_BYTES = 1 << 17;

    @PostMapping(path = "/reads/{id}/archive", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    Mono<Void> readPart(
            @PathVariable String id,
            @RequestParam(defaultValue = "0") int from,
            @RequestParam(defaultValue = "0") long offset,
            ServerHttpRequest request,
            ServerHttpResponse response) {
        return WholeBody.read(
                        request,
                        MAX_BYTES,
                        "The body must have one bit for each entry, and so at most " + MAX_BYTES + " bytes.")
                .onErrorMap(
                        CallFailure.class,
                        failure -> failure.kind() == CallFailure.Kind.TOO_LARGE
                                ? CallFailure.badRequest(ErrorCodes.BAD_REQUEST, failure.detail())
                                : failure)
                .map(BitSet::valueOf)
                .defaultIfEmpty(new BitSet())
                .flatMap(only -> ReadArchive.send(reader.reads(), id, Optional.of(only), from, offset, response));
    }
}
