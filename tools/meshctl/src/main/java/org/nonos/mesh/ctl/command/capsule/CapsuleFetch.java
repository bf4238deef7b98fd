package org.nonos.mesh.ctl.command.capsule;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.capsule.AttachedProofJson;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.option.CapsuleIds;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.ctl.view.TransferProgress;
import tools.jackson.databind.JsonNode;

/**
 * Brings a capsule to a node. One that was published a moment ago is waited for, and one that the node holds already is
 * as good as fetched.
 */
public final class CapsuleFetch {

    private static final Duration SILENCE_BEFORE_NOTE = Duration.ofSeconds(20);
    private static final long POLL_MILLIS = 250;

    /** A field of {@code --json} that no node sends. */
    private static final String HELD = "held";

    private final NodeClient client;
    private final String capsuleId;
    private final PrintStream err;
    private final RequireOption required;

    public CapsuleFetch(NodeClient client, String capsuleId, PrintStream err) {
        this(client, capsuleId, err, new RequireOption());
    }

    /** Fetches nothing unless the capsule's proof meets the requirement. */
    public CapsuleFetch(NodeClient client, String capsuleId, PrintStream err, RequireOption required) {
        this.required = required;
        this.client = client;
        this.capsuleId = capsuleId;
        this.err = err;
    }

    /**
     * @param waitSeconds how long the capsule's manifest may be on its way
     * @return the transfer when it is done
     */
    public Answer<TransferJson> run(FetchOptions options, int waitSeconds, ProgressBar bar) {
        return run(options, waitSeconds, bar, () -> {});
    }

    /** @param onTransfer runs once it is known that there is something to fetch */
    public Answer<TransferJson> run(FetchOptions options, int waitSeconds, ProgressBar bar, Runnable onTransfer) {
        return run(CapsuleApi.fetch(capsuleId, options), waitSeconds, bar, started -> {
            onTransfer.run();
            if (started.direct() != options.direct()) {
                err.println(
                        started.direct()
                                ? "note: this node is already fetching the capsule directly and in public, so this command waits for that copy"
                                : "note: this node is already fetching the capsule through relays; to change that, run mesh capsule cancel and fetch again");
            }
        });
    }

    /** Shows the progress of a fetch that the node's follow makes, and then describes the capsule's proof. */
    public void watch(Runnable fetch, ProgressBar bar) {
        CountDownLatch ended = new CountDownLatch(1);
        Thread watcher = Thread.startVirtualThread(() -> showProgress(ended, bar));
        try {
            fetch.run();
            ended.countDown();
            watcher.join(4 * POLL_MILLIS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            watcher.interrupt();
        }
        proof().ifPresent(proof -> required.report(proof, err));
    }

    private void showProgress(CountDownLatch ended, ProgressBar bar) {
        long noteAtNanos = System.nanoTime() + SILENCE_BEFORE_NOTE.toNanos();
        AtomicBoolean noted = new AtomicBoolean();
        Consumer<TransferJson> explainSilence = transfer -> {
            if (transfer.doneBytes() == 0 && System.nanoTime() - noteAtNanos > 0 && !noted.getAndSet(true)) {
                err.println(
                        "note: nothing of this release has arrived yet, so check that its publisher or a seed is online."
                                + " This round gives up after five minutes without progress, and --keep then still keeps the job");
            }
        };
        try {
            while (!ended.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                client.list(CapsuleApi.transfers())
                        .filter(it -> it.capsuleId().equals(capsuleId) && it.knownState() == TransferJson.State.RUNNING)
                        .findFirst()
                        .ifPresent(it -> TransferProgress.follow(client, it, bar, explainSilence));
            }
        } catch (CtlFailure | InterruptedException _) {
            // The fetch itself reports its failure.
        }
    }

    private Answer<TransferJson> run(
            Call<TransferJson> fetch, int waitSeconds, ProgressBar bar, Consumer<TransferJson> onTransfer) {
        Answer<TransferJson> transfer = start(fetch, waitSeconds);
        if (!isHeld(transfer)) {
            onTransfer.accept(transfer.value());
            transfer = follow(transfer.value(), bar);
        }
        proof().ifPresent(proof -> required.report(proof, err));
        return transfer;
    }

    /** Without a requirement, a fetch that has succeeded does not fail because its proof cannot be described. */
    private Optional<AttachedProofJson> proof() {
        try {
            return Optional.ofNullable(show().proof());
        } catch (CtlFailure failure) {
            if (required.isGiven()) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    private Answer<TransferJson> follow(TransferJson started, ProgressBar bar) {
        try {
            return TransferProgress.follow(client, started, bar);
        } catch (CtlFailure failure) {
            if (required.isGiven()) {
                // If the content has turned out not to match the proof, this fails with the status of an unmet
                // requirement.
                show();
            }
            throw failure;
        }
    }

    private CapsuleJson show() {
        return client.send(required.on(CapsuleApi.show(capsuleId)));
    }

    /** For a capsule that is to be run: the copy is offered to nobody. Answers its id. */
    public static String unlisted(NodeClient client, String typed) {
        return unlisted(client, typed, new RequireOption());
    }

    static String unlisted(NodeClient client, String typed, RequireOption required) {
        String id = CapsuleIds.resolve(client, typed);
        new CapsuleFetch(client, id, System.err, required)
                .run(FetchOptions.UNLISTED, 15, new ProgressBar(System.err, Terminal.isInteractive(), "fetching "));
        return id;
    }

    /** Whether there was nothing to fetch. */
    static boolean isHeld(Answer<TransferJson> transfer) {
        return transfer.json().has(HELD);
    }

    private Answer<TransferJson> start(Call<TransferJson> fetch, int waitSeconds) {
        Polling polling = Polling.every(POLL_MILLIS);
        boolean told = false;
        while (true) {
            try {
                return client.exchange(required.on(fetch));
            } catch (CtlFailure refusal) {
                if (refusal.exitCode() == ExitCode.FAILED) {
                    return held(refusal);
                }
                if (refusal.exitCode() != ExitCode.NOT_FOUND) {
                    throw refusal;
                }
                if (polling.hasLasted(Duration.ofSeconds(waitSeconds))) {
                    throw RealmText.lockedOut(client)
                            .map(it -> new CtlFailure(refusal.exitCode(), "this node hears of no capsule. " + it))
                            .orElse(refusal);
                }
            }
            if (!told) {
                err.println("this node does not know the capsule yet; waiting up to " + waitSeconds
                        + " s for its announcement to arrive");
                told = true;
            }
            polling.pause();
        }
    }

    /** A transfer that had nothing to do, if the node refused because it holds the capsule. */
    private Answer<TransferJson> held(CtlFailure refusal) {
        CapsuleJson capsule;
        try {
            capsule = client.send(CapsuleApi.show(capsuleId));
        } catch (CtlFailure e) {
            throw refusal;
        }
        if (!capsule.held()) {
            throw refusal;
        }
        long length = capsule.length();
        JsonNode done = client.json()
                .put("capsuleId", capsuleId)
                .put("state", JsonEnums.text(TransferJson.State.DONE))
                .put(HELD, true)
                .put("doneBytes", length)
                .put("totalBytes", length)
                .put("readableBytes", length)
                .put("verifiedChunks", 0)
                .put("rebuiltChunks", 0)
                .put("refusedShards", 0);
        return Answer.read(done, TransferJson.class);
    }
}
