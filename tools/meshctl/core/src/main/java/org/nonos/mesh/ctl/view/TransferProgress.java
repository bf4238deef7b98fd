package org.nonos.mesh.ctl.view;

import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.LegJson;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.LayerUnavailable;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.protocol.text.Plurals;

/** Watches a transfer until it ends, drawing a bar. */
public final class TransferProgress {

    private static final long POLL_MILLIS = 100;
    /** At first, since a small capsule arrives soon. */
    private static final long EARLY_POLL_MILLIS = 25;

    private static final Duration LAYER_TIMEOUT = Duration.ofSeconds(30);
    private static final Set<LegJson.State> STANDING = Set.of(LegJson.State.OPEN, LegJson.State.DRAINING);

    private TransferProgress() {}

    /**
     * @param started the node's answer to a fetch
     * @return the transfer as it was when done
     * @throws CtlFailure when the transfer failed
     */
    public static Answer<TransferJson> follow(NodeClient client, TransferJson started, ProgressBar bar) {
        return follow(client, started, bar, running -> {});
    }

    /** @param watcher sees the transfer each time that it is looked at while it runs */
    public static Answer<TransferJson> follow(
            NodeClient client, TransferJson started, ProgressBar bar, Consumer<TransferJson> watcher) {
        String id = started.transferId();
        Polling polling = new Polling(EARLY_POLL_MILLIS, POLL_MILLIS);
        boolean explained = false;
        while (true) {
            // A layer of a busy machine may be late; the transfer goes on meanwhile.
            Answer<TransferJson> answer = Polling.retry(
                    LAYER_TIMEOUT, LayerUnavailable.class::isInstance, () -> client.exchange(CapsuleApi.transfer(id)));
            TransferJson transfer = answer.value();
            long done = transfer.doneBytes();
            long total = transfer.totalBytes();
            long millis = polling.elapsedMillis();
            String detail = Sizes.bytes(done) + " of " + Sizes.bytes(total) + ", "
                    + activity(transfer, Sizes.rate(Math.max(0, done - transfer.reusedBytes()), millis));
            switch (transfer.knownState()) {
                case DONE -> {
                    bar.end(done, total, detail);
                    return answer;
                }
                case FAILED -> {
                    bar.end(done, total, detail);
                    throw new CtlFailure(ExitCode.FAILED, failure(transfer));
                }
                case RUNNING, UNKNOWN -> {
                    if (transfer.knownWaitingFor() == TransferJson.WaitingFor.PATH && !explained) {
                        explained = true;
                        bar.note("note: the fetch is waiting. " + PeerText.plain(transfer.anonymity()));
                    }
                    bar.update(done, total, detail);
                    watcher.accept(transfer);
                }
            }
            polling.pause();
        }
    }

    private static String activity(TransferJson transfer, String rate) {
        if (transfer.checkedBytes() > 0) {
            return "checking stored data (" + Sizes.bytes(transfer.checkedBytes()) + " read)";
        }
        return switch (transfer.knownWaitingFor()) {
            case SLOT -> "waiting for other fetches";
            case HOLDER -> "looking for a holder";
            case ROOM -> "waiting for room";
            case PATH -> "waiting for relays";
            case UNKNOWN -> rate + legs(transfer) + sources(transfer);
        };
    }

    private static String sources(TransferJson transfer) {
        int holders = transfer.holders().size();
        return (holders == 0 ? "" : ", " + Plurals.count(holders, "source")) + saving(transfer);
    }

    private static String saving(TransferJson transfer) {
        if (transfer.patchBytes() > 0) {
            return ", from a patch of " + Sizes.bytes(transfer.patchBytes());
        }
        return transfer.reusedBytes() == 0 ? "" : ", " + Sizes.bytes(transfer.reusedBytes()) + " reused";
    }

    /** A whole sentence says already what failed. */
    private static String failure(TransferJson transfer) {
        String failure = Objects.requireNonNullElse(transfer.failure(), "no reason given");
        return failure.startsWith("The ") ? failure : "the fetch failed: " + failure;
    }

    /** How many legs serve the transfer now, or have served it. */
    private static String legs(TransferJson transfer) {
        int standing = 0;
        int useful = 0;
        for (LegJson leg : transfer.legs()) {
            standing += STANDING.contains(leg.knownState()) ? 1 : 0;
            useful += leg.shards() > 0 ? 1 : 0;
        }
        int wanted = transfer.legsWanted();
        boolean over = transfer.endedAtMillis() != null;
        int legs = over ? useful : standing;
        if (wanted == 0 || (over || transfer.patchBytes() > 0) && legs == 0) {
            return "";
        }
        return !over && !transfer.direct() && legs < wanted
                ? ", " + legs + " of " + Plurals.count(wanted, "leg")
                : ", " + Plurals.count(legs, "leg");
    }
}
