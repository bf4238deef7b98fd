package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.zone.ChangesJson;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.archive.TarSource;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.owner.ShareAttempt;
import org.nonos.mesh.apps.sharing.zone.owner.ShareRequest;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.key.SecretGuard;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.PausingBody;
import org.nonos.mesh.gateway.service.web.SlowUploads;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Shares a tar archive made by GNU `tar --sort=name`. It responds once mirrors have the files."
                        + " The form-encoded header `Mesh-Title` names the files in this node's list. The form-encoded"
                        + " header `Mesh-Folder-Name` is the folder's name that readers see. An update without it keeps the"
                        + " previous name, unless it is `fresh`. Without a `Content-Length`, give the size of the files in the header `Mesh-Size`, so that later edits upload little.")
record ShareFiles(OwnerService owner, SecretGuard secrets, AttemptTable attempts) {

    /** An update of a large zone holds about 40 MiB. */
    private static final WriterPlaces WRITERS = new WriterPlaces(2);

    private static final Set<ZoneFailure.Reason> EARLY_REFUSALS =
            Set.of(ZoneFailure.Reason.STALE_BASE, ZoneFailure.Reason.CONFLICT, ZoneFailure.Reason.WITHDRAWN);

    @PostMapping(path = "/zones", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    @ResponseStatus(HttpStatus.CREATED)
    Mono<ZoneJson> shareFiles(
            @RequestParam(required = false) @Nullable String name,
            @RequestParam(required = false) @Nullable Long seconds,
            @RequestParam(required = false) @Nullable Integer copies,
            @RequestParam(defaultValue = "false") boolean single,
            @RequestParam(defaultValue = "false") boolean fresh,
            @RequestParam(defaultValue = "false") boolean background,
            @RequestParam(defaultValue = "false") boolean force,
            @RequestParam(defaultValue = "false") boolean overwrite,
            @RequestParam(required = false) @Nullable String base,
            @RequestParam(required = false) @Nullable Boolean direct,
            @RequestParam(required = false) @Nullable String mirrors,
            ServerHttpRequest request) {
        WRITERS.requireShortQueue();
        SlowUploads.allow(request);
        ShareAttempt attempt = Optional.ofNullable(request.getHeaders().getFirst(ZoneApi.SHARE_HEADER))
                .map(attempts::of)
                .orElseGet(ShareAttempt::new)
                .overwriting(overwrite);
        AtomicBoolean answered = new AtomicBoolean();
        return ZoneCalls.call(() -> new ShareRequest(
                        Optional.ofNullable(name).map(owner::name),
                        Optional.ofNullable(seconds).map(TimeUnit.SECONDS::toMillis),
                        Optional.ofNullable(copies),
                        single,
                        fresh,
                        force,
                        DirectChoice.of(direct),
                        Optional.ofNullable(mirrors).map(ShareFiles::invited)))
                .flatMap(options -> Mono.fromFuture(CompletableFuture.supplyAsync(
                        () -> write(options, attempt, base, request), ZoneCalls.OWN_THREAD)))
                .flatMap(written -> ZoneCalls.call(() -> answer(written, attempt, background)))
                .doOnNext(_ -> answered.set(true))
                .doOnCancel(() -> {
                    if (!answered.get()) {
                        ZoneCalls.OWN_THREAD.execute(attempt::cancel);
                    }
                });
    }

    private static Set<NodeId> invited(String mirrors) {
        return Arrays.stream(mirrors.split(",", -1))
                .filter(it -> !it.equals(ShareOptions.OPEN_MIRRORS))
                .map(Params::node)
                .collect(Collectors.toSet());
    }

    private record Written(Bytes32 zone, @Nullable ChangesJson changes) {}

    private ZoneJson answer(Written written, ShareAttempt attempt, boolean background) {
        return ZoneMapper.of(
                owner.shared(written.zone(), attempt, !background), UnaryOperator.identity(), written.changes());
    }

    private Written write(
            ShareRequest options, ShareAttempt attempt, @Nullable String base, ServerHttpRequest request) {
        PausingBody arriving = new PausingBody(request);
        WRITERS.take(arriving);
        try (InputStream body = RequestBodies.open(arriving.bytes())) {
            return share(
                    options,
                    attempt,
                    header(request, ZoneApi.TITLE_HEADER).orElse(""),
                    new Upload(
                            new TarSource(body, secrets::scanner),
                            base,
                            header(request, ZoneApi.FOLDER_NAME_HEADER),
                            expectedBytes(request)),
                    body);
        } catch (ZoneFailure e) {
            throw ZoneCalls.failure(e);
        } catch (ZoneException e) {
            throw ZoneCalls.failure(
                    ZoneFailure.of(e.code(), String.valueOf(e.getMessage()), ZoneFailure.Reason.MALFORMED));
        } catch (IOException e) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "The body is not a complete, uncompressed tar archive, so nothing was shared.");
        } finally {
            WRITERS.leave(arriving);
        }
    }

    private Written share(ShareRequest options, ShareAttempt attempt, String title, Upload upload, InputStream body)
            throws IOException {
        try {
            return new Written(owner.share(options, title, upload, attempt), upload.changes());
        } catch (ZoneFailure e) {
            if (EARLY_REFUSALS.contains(e.reason())) {
                // The client must see this answer, and may read none before it has sent everything.
                body.transferTo(OutputStream.nullOutputStream());
            }
            throw e;
        }
    }

    private static OptionalLong expectedBytes(ServerHttpRequest request) {
        return header(request, ZoneApi.SIZE_HEADER).or(() -> header(request, HttpHeaders.CONTENT_LENGTH)).stream()
                .filter(it -> it.matches("\\d{1,15}"))
                .mapToLong(Long::parseLong)
                .findFirst();
    }

    private static Optional<String> header(ServerHttpRequest request, String name) {
        return Optional.ofNullable(request.getHeaders().getFirst(name)).map(ShareFiles::unescaped);
    }

    private static String unescaped(String sent) {
        try {
            return URLDecoder.decode(sent, UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return sent;
        }
    }
}
