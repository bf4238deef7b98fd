package org.nonos.mesh.apps.releases.service.web.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.rollout.ReleaseFileJson;
import org.nonos.mesh.apps.releases.file.FileImport;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.service.web.zone.owner.RequestBodies;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.SlowUploads;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.rollout.file.FileRecords;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Stores a [release file](../spec/release-files.md), and has the follows of this node and of its neighbours read its label."
                        + " The body is streamed and may have any length.")
record ReceiveReleaseFile(FileImport files) {

    @PostMapping(path = "/release-files", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    Mono<ReleaseFileJson> receiveReleaseFile(
            @RequestParam(required = false) @Nullable Boolean listed, ServerHttpRequest request) {
        SlowUploads.allow(request);
        return Mono.fromFuture(() ->
                        CompletableFuture.supplyAsync(() -> describe(receive(request, listed)), ZoneCalls.OWN_THREAD))
                .onErrorMap(ZoneFailure.class, ZoneCalls::failure);
    }

    private FileImport.Received receive(ServerHttpRequest request, @Nullable Boolean listed) {
        Optional<Long> length =
                Optional.of(request.getHeaders().getContentLength()).filter(it -> it >= 0);
        try (InputStream body = RequestBodies.open(request.getBody())) {
            try {
                return files.receive(body, length, Optional.ofNullable(listed));
            } finally {
                // Most clients read a refusal only after they have sent everything.
                body.transferTo(OutputStream.nullOutputStream());
            }
        } catch (IOException _) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "The upload broke off, so nothing was changed.");
        }
    }

    private static ReleaseFileJson describe(FileImport.Received received) {
        FileRecords records = received.records();
        CapsuleDescription capsule = records.release().manifest().description();
        return new ReleaseFileJson(
                records.label().map(it -> it.name().text()).orElse(null),
                records.release().id().hex(),
                capsule.name(),
                capsule.version(),
                capsule.length(),
                records.approvals().isPresent(),
                received.listed(),
                received.repeated(),
                received.follows());
    }
}
