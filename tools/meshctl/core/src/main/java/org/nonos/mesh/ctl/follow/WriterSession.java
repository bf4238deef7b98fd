package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.WriterMessageJson;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.writer.WriterCodec;
import org.nonos.mesh.rollout.writer.WriterReply;
import org.nonos.mesh.rollout.writer.WriterRequest;

/** Carries a folder's requests to its node over REST, shows the node that the command is alive, and tells it when the command ends. */
public final class WriterSession {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(3);
    /** The node itself gives a fetch up when it makes no progress. */
    private static final Duration FETCH_TIMEOUT = Duration.ofDays(7);

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Updates the folder, once or until a failure ends the command. */
    @FunctionalInterface
    public interface Rounds {
        void run() throws IOException, InterruptedException;
    }

    private record Open(NodeClient client, String id) {
        WriterReply ask(WriterRequest request) {
            WriterMessageJson reply = client.send(
                    FollowApi.askAsWriter(id, new WriterMessageJson(WriterCodec.VERSION, WriterCodec.write(request)))
                            .timeout(request instanceof WriterRequest.Fetch ? FETCH_TIMEOUT : TIMEOUT));
            return WriterCodec.read(reply.message(), WriterReply.class)
                    .orElseThrow(
                            () -> new CtlFailure(
                                    ExitCode.FAILED,
                                    "the node's reply cannot be read; restart the node and the command if mesh has been upgraded"));
        }
    }

    private final Supplier<NodeClient> clients;
    private volatile Optional<Open> open = Optional.empty();

    /** @param clients returns a new client of the node, whose address and token may have changed with a restart */
    public WriterSession(Supplier<NodeClient> clients) {
        this.clients = clients;
    }

    public WriterReply ask(WriterRequest request) {
        if (request instanceof WriterRequest.Attach) {
            close();
            open = Optional.of(new Open(clients.get(), UUID.randomUUID().toString()));
        }
        return open.orElseThrow(() -> new CtlFailure(ExitCode.TRY_LATER, "the node does not follow this folder"))
                .ask(request);
    }

    /**
     * Keeps the session alive while the rounds run, and returns why its last report has not arrived.
     *
     * @param silentAfter says how long after this run the publisher takes the folder for silent
     * @param onSignal runs after the last report if a signal ends the process
     */
    public Optional<String> during(Rounds rounds, Duration silentAfter, Runnable onSignal)
            throws IOException, InterruptedException {
        Thread heartbeat = Thread.startVirtualThread(this::beat);
        Thread hook = new Thread(() -> {
            detachBriefly(Duration.ZERO);
            onSignal.run();
        });
        Runtime.getRuntime().addShutdownHook(hook);
        Optional<String> diskFailure = Optional.empty();
        Optional<String> unsent = Optional.empty();
        try {
            rounds.run();
        } catch (IOException e) {
            diskFailure = Optional.of(FileTrouble.sentence(e));
            throw e;
        } finally {
            heartbeat.interrupt();
            // An interrupt stops a kept job, whose successor is waiting for the folder.
            if (Thread.interrupted()) {
                detachBriefly(silentAfter);
                Thread.currentThread().interrupt();
            } else {
                unsent = tell(new WriterRequest.Detach(silentAfter.toMillis(), diskFailure));
            }
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
                close();
            } catch (IllegalStateException _) {
                // The process is exiting, and the hook may still need the client.
            }
        }
        return unsent;
    }

    private void beat() {
        try {
            while (true) {
                Thread.sleep(JobApi.REPORT_INTERVAL);
                tell(new WriterRequest.Heartbeat());
            }
        } catch (InterruptedException _) {
            // The rounds have ended.
        }
    }

    private void detachBriefly(Duration silentAfter) {
        try {
            Thread.startVirtualThread(() -> tell(new WriterRequest.Detach(silentAfter.toMillis(), Optional.empty())))
                    .join(EXIT_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the cause if the request has failed. */
    private Optional<String> tell(WriterRequest request) {
        try {
            return ask(request).failure().map(RolloutFailure::sentence);
        } catch (CtlFailure e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void close() {
        open.ifPresent(it -> it.client().close());
        open = Optional.empty();
    }
}
