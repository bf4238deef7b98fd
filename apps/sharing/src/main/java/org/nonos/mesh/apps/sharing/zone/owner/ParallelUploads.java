package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneExecutor;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient;
import org.nonos.mesh.protocol.identity.NodeId;

/** Uploads to several mirrors at once, and reports the progress of the one that is furthest behind. */
final class ParallelUploads {

    private record Sent(long bytes, long totalBytes) {}

    private final ZoneExecutor executor;
    private final MirrorClient.Progress progress;
    private final Map<NodeId, Sent> running = new HashMap<>();

    ParallelUploads(ZoneExecutor executor, MirrorClient.Progress progress) {
        this.executor = executor;
        this.progress = progress;
    }

    /** Returns or throws only when all have ended. */
    Map<NodeId, MirrorClient.Result> run(
            List<NodeId> mirrors, BiFunction<NodeId, MirrorClient.Progress, MirrorClient.Result> upload) {
        Map<NodeId, MirrorClient.Result> results = new ConcurrentHashMap<>();
        Mailbox<Optional<RuntimeException>> ends = executor.newMailbox();
        for (NodeId mirror : mirrors) {
            executor.execute(() -> {
                Optional<RuntimeException> failure = Optional.empty();
                try {
                    results.put(mirror, upload.apply(mirror, (bytes, total) -> report(mirror, new Sent(bytes, total))));
                } catch (RuntimeException e) {
                    failure = Optional.of(e);
                } finally {
                    forget(mirror);
                    ends.put(failure);
                }
            });
        }
        List<RuntimeException> failures = new ArrayList<>();
        mirrors.forEach(_ -> ends.take().ifPresent(failures::add));
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return results;
    }

    private synchronized void report(NodeId mirror, Sent sent) {
        running.put(mirror, sent);
        Sent shown = Collections.max(running.values(), Comparator.comparingLong(it -> it.totalBytes() - it.bytes()));
        progress.sent(shown.bytes(), shown.totalBytes());
    }

    private synchronized void forget(NodeId mirror) {
        running.remove(mirror);
    }
}
