package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.apps.sharing.zone.reader.Selection;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.ByteRange;
import org.nonos.mesh.zone.ZoneEntry;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the content of a file. With the `Range` header, only that range is fetched. It"
                + " needs the admin token.",
        adminOnly = true)
record ReadFile(ReaderService reader) {

    @GetMapping("/reads/{id}/content")
    Mono<Void> readFile(
            @PathVariable String id,
            @RequestHeader(name = HttpHeaders.RANGE, required = false) @Nullable String range,
            ServerHttpResponse response) {
        return Downloads.begin(reader.reads(), id).flatMap(read -> {
            ZoneEntry file = read.selection()
                    .flatMap(Selection::file)
                    .orElseThrow(() -> CallFailure.conflict(
                            ErrorCodes.NOT_APPLICABLE,
                            "This read does not refer to a single file; request its archive instead."));
            ByteRange part = ByteRange.apply(range, file.bytes(), response);
            return Downloads.send(
                    reader.reads(),
                    read,
                    range == null,
                    response,
                    (files, out) ->
                            files.read(file, part.offset(), part.length()).transferTo(out));
        });
    }
}
