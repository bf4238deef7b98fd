package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.InputStream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.archive.ZipSink;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.apps.sharing.zone.reader.Selection;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.zone.ZoneEntry;
import org.springframework.context.annotation.Import;
import org.springframework.http.ContentDisposition;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerResponse;

@ApiEndpoint(
        summary = "Returns the file, or the folder as a ZIP archive, as an attachment with the given name."
                + " It first repeats the lookup, unless that is less than two seconds old. The status is 409 `version-changed` if the owner has replaced the files since then."
                + " It needs the admin token.",
        adminOnly = true)
@Import(DownloadTable.class)
record StartDownload(ReaderService reader, DownloadTable downloads) {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final String INTERRUPTED = "The browser stopped the download, or lost its connection to the node.";

    @GetMapping("/reads/{id}/download")
    Mono<Void> startDownload(
            @PathVariable String id, @RequestParam(defaultValue = "files") String name, ServerHttpResponse response) {
        String safeName = name.replaceAll("[/\\\\:\\p{Cc}\\p{Cf}]|^[. ]+$", "_");
        return ZoneCalls.call(() -> reader.reads().require(id)).flatMap(read -> send(read, safeName, response));
    }

    private Mono<Void> send(ReadTable.Read read, String name, ServerHttpResponse response) {
        Selection selection = read.selection()
                .orElseThrow(() ->
                        CallFailure.notFound(ErrorCodes.NO_SUCH_FILE, "This zone has only labels; read one of them."));
        DownloadProgress progress = downloads.of(read);
        progress.start();
        return requireCurrent(read)
                .then(Mono.defer(() -> stream(read, selection, name, progress, response)))
                .doOnError(e -> progress.fail(e instanceof CallFailure failure ? failure.detail() : INTERRUPTED))
                .doFinally(_ -> progress.fail(INTERRUPTED))
                .or(progress.whenCancelled().then(disconnect(response)));
    }

    private Mono<Void> requireCurrent(ReadTable.Read read) {
        return ZoneCalls.run(() -> reader.reads().lookups().requireCurrent(read));
    }

    /** Holders delete withdrawn and replaced files, so a download that finds none asks whether that is the cause. */
    private Mono<Void> stream(
            ReadTable.Read read,
            Selection selection,
            String name,
            DownloadProgress progress,
            ServerHttpResponse response) {
        selection.file().ifPresent(file -> response.getHeaders().setContentLength(file.bytes()));
        response.getHeaders()
                .setContentDisposition(ContentDisposition.attachment()
                        .filename(selection.file().isPresent() ? name : name + ".zip", UTF_8)
                        .build());
        Downloads.Body body = selection
                .file()
                .map(file -> file(file, progress))
                .orElseGet(() -> zip(selection, name, read.zone().head().signedAtMillis(), progress));
        return Downloads.send(reader.reads(), read, true, response, body)
                .onErrorResume(
                        CallFailure.class,
                        e -> (e.code().equals(ErrorCodes.LINK_UNREACHABLE) ? requireCurrent(read) : Mono.<Void>empty())
                                .then(Mono.error(e)));
    }

    private static Downloads.Body file(ZoneEntry file, DownloadProgress progress) {
        return (files, out) -> {
            InputStream content = files.read(file, 0, file.bytes());
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
                out.write(buffer, 0, count);
                progress.add(count);
            }
            progress.finish();
        };
    }

    private static Downloads.Body zip(Selection folder, String name, long timeMillis, DownloadProgress progress) {
        return (files, out) -> {
            ZipSink zip = new ZipSink(out, name, timeMillis, progress::add);
            folder.copy(files, 0, 0, zip);
            zip.finish();
            progress.finish();
        };
    }

    /** Never completes: a response that ended normally would be saved as a whole file. */
    private static Mono<Void> disconnect(ServerHttpResponse response) {
        HttpServerResponse http = ServerHttpResponseDecorator.getNativeResponse(response);
        return Mono.create(_ -> http.withConnection(connection -> {
            var _ = connection.channel().close();
        }));
    }
}
