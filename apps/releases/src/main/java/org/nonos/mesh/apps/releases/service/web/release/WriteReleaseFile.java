package org.nonos.mesh.apps.releases.service.web.release;

import java.io.IOException;
import org.nonos.mesh.apps.releases.file.FileExport;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

@ApiEndpoint(
        summary =
                "Returns a label's release, or a capsule of any size, as a [release file](../spec/release-files.md). It needs the admin token.",
        adminOnly = true)
record WriteReleaseFile(FileExport export) {

    private static final int SEGMENTS_AHEAD = 4;

    @GetMapping("/release-files/{what}")
    Mono<Void> writeReleaseFile(@PathVariable String what, ServerHttpResponse response) {
        return ZoneCalls.call(() -> export.open(what)).flatMap(file -> {
            response.getHeaders().setContentType(MediaType.APPLICATION_OCTET_STREAM);
            response.getHeaders().setContentLength(file.header().fileBytes());
            return response.writeWith(Flux.<byte[]>generate(sink -> {
                        try {
                            file.next().ifPresentOrElse(sink::next, sink::complete);
                        } catch (IOException e) {
                            sink.error(e);
                        }
                    })
                    .subscribeOn(Schedulers.boundedElastic())
                    .limitRate(SEGMENTS_AHEAD)
                    .map(response.bufferFactory()::wrap));
        });
    }
}
