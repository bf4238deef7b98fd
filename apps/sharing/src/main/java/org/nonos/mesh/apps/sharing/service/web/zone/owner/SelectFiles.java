package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.zone.SelectionJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.archive.TarSelection;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns which of up to 4,096 entries of a tar archive `mesh share` would leave out, and"
                + " stores nothing. The first 64 KiB of each file are enough. The .meshignore and .gitignore files must"
                + " be complete and come first, those of outer folders before those of inner ones. If a"
                + " folder is left out, so is everything in it. The form-encoded header `Mesh-Title` names"
                + " the folder that contains the entries.")
record SelectFiles() {
    @PostMapping(path = "/selections", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    Mono<SelectionJson> selectFiles(
            @RequestParam(defaultValue = "false") boolean includeSecrets,
            @RequestParam(defaultValue = "false") boolean release,
            ServerHttpRequest request) {
        return ZoneCalls.call(() -> select(request, includeSecrets, release));
    }

    private static SelectionJson select(ServerHttpRequest request, boolean includeSecrets, boolean release) {
        String title = Objects.requireNonNullElse(request.getHeaders().getFirst(ZoneApi.TITLE_HEADER), "");
        try (InputStream body = RequestBodies.open(request.getBody())) {
            Map<String, String> reasons = new LinkedHashMap<>();
            TarSelection.leftOut(body, URLDecoder.decode(title, UTF_8), includeSecrets, release)
                    .forEach((path, why) -> reasons.put(path, why.code()));
            return new SelectionJson(reasons);
        } catch (IOException | IllegalArgumentException e) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "Send a complete, uncompressed tar archive, and a form-encoded Mesh-Title.");
        }
    }
}
