package org.nonos.mesh.ctl.command.share;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Objects;
import java.util.function.Consumer;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.get.SlowNotice;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.publish.ShareSource;
import org.nonos.mesh.ctl.publish.SharedFiles;
import org.nonos.mesh.ctl.view.ProgressBar;

/** Brings one version to the node, and waits until its mirrors have been asked. Ctrl-C cancels it until its last chunk is sent. */
record ShareUpload(NodeOptions node, NodeClient client) {
    SourceJson remembered(String name) {
        return client.send(ZoneApi.source(name));
    }

    /** @param stored is given the node's first answer, which says what has changed */
    Answer<ZoneJson> run(SharedFiles files, ShareSource source, ShareOptions options, Consumer<ZoneJson> stored) {
        try (Cancellation cancellation = new Cancellation(node)) {
            if (options.name() != null) {
                client.send(ZoneApi.describe(cancellation.id, source.toJson()));
            }
            Answer<ZoneJson> answer;
            try (ProgressBar bar = ProgressBar.logging(node.showsBars(), "encrypting")) {
                bar.expect(files.preview("").length());
                answer = files.share(
                        client,
                        options,
                        call -> call.header(ZoneApi.SHARE_HEADER, cancellation.id)
                                .header(ZoneApi.FOLDER_NAME_HEADER, URLEncoder.encode(folderName(source), UTF_8)),
                        bar);
            }
            stored.accept(answer.value());
            return awaitPlacement(answer, cancellation);
        }
    }

    /** A file, several paths and the root of a file system have no folder name. */
    private static String folderName(ShareSource source) {
        return source.paths().size() != 1 || source.isSingleFile()
                ? ""
                : Objects.toString(
                        source.paths().getFirst().toAbsolutePath().normalize().getFileName(), "");
    }

    private Answer<ZoneJson> awaitPlacement(Answer<ZoneJson> stored, Cancellation cancellation) {
        Answer<ZoneJson> zone = stored;
        Polling polling = new Polling();
        try (ProgressBar bar = ProgressBar.logging(node.showsBars(), "mirroring")) {
            new SlowNotice()
                    .watch(bar, () -> client.send(ZoneApi.route(stored.value().zoneId())));
            while (zone.value().knownState() == ZoneJson.State.PLACING) {
                if (zone.value().totalBytes() > 0) {
                    bar.expect(zone.value().totalBytes());
                    bar.accept(zone.value().sentBytes());
                }
                polling.pause();
                zone = client.exchange(ZoneApi.show(stored.value().zoneId()));
            }
        } catch (CtlFailure e) {
            if (!cancellation.isRequested()) {
                System.err.println("the node has stored the files; mesh zone show "
                        + stored.value().zoneId() + " prints their link and state");
            }
            throw e;
        }
        return zone;
    }
}
