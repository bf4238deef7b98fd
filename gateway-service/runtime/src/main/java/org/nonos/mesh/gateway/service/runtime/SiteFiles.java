package org.nonos.mesh.gateway.service.runtime;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.Set;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.MediaTypeFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** Answers a request for a site's file, piece by piece as the browser takes them. */
record SiteFiles(SandboxPool sandboxes, Bytes32 site) {

    Mono<Void> serve(HttpServerRequest request, HttpServerResponse response) {
        if (!Set.of("GET", "HEAD").contains(request.method().name())) {
            return response.status(405).header("Allow", "GET, HEAD").send();
        }
        QueryStringDecoder target = new QueryStringDecoder(request.uri());
        String path = target.path().replaceFirst("/$", "/index.html").replaceFirst("^/", "");
        return read(path, 0)
                .map(first -> send(path, first, response))
                .switchIfEmpty(read(path + "/index.html", 0)
                        .map(_ -> response.status(301)
                                .header("Location", target.rawPath() + "/")
                                .send()))
                .switchIfEmpty(
                        Mono.error(() -> CallFailure.notFound(ErrorCodes.NOT_FOUND, "This site has no such page.")))
                .flatMap(sent -> sent);
    }

    private Mono<Void> send(String path, SandboxMessage.Piece first, HttpServerResponse response) {
        String type = MediaTypeFactory.getMediaType(path).map(Object::toString).orElse("application/octet-stream");
        Flux<byte[]> pieces = Flux.range(1, Math.max(0, first.fileBytes() - 1) / SandboxMessage.PIECE_BYTES)
                .concatMap(number -> read(path, number * SandboxMessage.PIECE_BYTES))
                .startWith(first)
                .map(SandboxMessage.Piece::bytes);
        response.header("Content-Type", type.startsWith("text/") ? type + "; charset=utf-8" : type)
                .header("Content-Length", String.valueOf(first.fileBytes()));
        return response.sendHeaders()
                .then()
                .thenMany(pieces)
                // One by one, or many would be read ahead; hidden, or each would be taken for a whole answer.
                .concatMap(piece -> response.sendByteArray(Flux.just(piece).hide()))
                .then();
    }

    /** Empty where there is no such file. */
    private Mono<SandboxMessage.Piece> read(String path, int offset) {
        return sandboxes
                .ask(site, new SandboxMessage.Read(path, offset), CapsuleServer.PATIENCE)
                .flatMap(answer -> switch (answer) {
                    case SandboxMessage.Piece piece -> Mono.just(piece);
                    case SandboxMessage.NoFile _ -> Mono.empty();
                    default -> Mono.error(CallFailure.away(SandboxPool.failure(answer)));
                });
    }
}
