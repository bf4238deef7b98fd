package org.nonos.mesh.ctl;

import java.io.PrintStream;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.ctl.view.TransferProgress;
import tools.jackson.databind.JsonNode;

/**
 * Brings a capsule to a node. One that was published a moment ago is waited for, and one that the node holds already is
 * as good as fetched.
 */
final class CapsuleFetch {

    private static final long POLL_MILLIS = 250;

    private final NodeClient client;
    private final String capsuleId;
    private final PrintStream err;

    CapsuleFetch(NodeClient client, String capsuleId, PrintStream err) {
        this.client = client;
        this.capsuleId = capsuleId;
        this.err = err;
    }

    /**
     * @param query of the call that starts it
     * @param waitSeconds how long the capsule's manifest may be on its way
     * @return the transfer when it is done
     */
    JsonNode run(String query, int waitSeconds, ProgressBar bar) {
        JsonNode started = start(query, waitSeconds);
        return isHeld(started) ? started : TransferProgress.follow(client, started, bar);
    }

    /** For a capsule that is to be run: the copy is offered to nobody. Answers its id. */
    static String unlisted(NodeClient client, String typed) {
        String id = CapsuleCommand.id(typed);
        new CapsuleFetch(client, id, System.err)
                .run("?unlisted=true", 15, new ProgressBar(System.err, Terminal.isInteractive(), "fetching "));
        return id;
    }

    /** Whether there was nothing to fetch. */
    static boolean isHeld(JsonNode transfer) {
        return transfer.path("held").asBoolean(false);
    }

    private JsonNode start(String query, int waitSeconds) {
        long begun = System.nanoTime();
        boolean told = false;
        while (true) {
            try {
                return client.postRepeatable("capsules/" + capsuleId + "/fetch" + query, "{}");
            } catch (CtlFailure refusal) {
                if (refusal.exitCode() == ExitCode.FAILED) {
                    return held(refusal);
                }
                if (refusal.exitCode() != ExitCode.NOT_FOUND
                        || System.nanoTime() - begun >= waitSeconds * 1_000_000_000L) {
                    throw refusal;
                }
            }
            if (!told) {
                err.println("this node does not know the capsule yet; waiting up to " + waitSeconds
                        + " s for word of it to arrive");
                told = true;
            }
            pause();
        }
    }

    /** A transfer that had nothing to do, if the node refused because it holds the capsule. */
    private JsonNode held(CtlFailure refusal) {
        JsonNode capsule;
        try {
            capsule = client.get("capsules/" + capsuleId);
        } catch (CtlFailure e) {
            throw refusal;
        }
        if (!capsule.path("held").asBoolean(false)) {
            throw refusal;
        }
        long length = capsule.path("length").asLong(0);
        return client.json()
                .put("capsuleId", capsuleId)
                .put("state", "done")
                .put("held", true)
                .put("doneBytes", length)
                .put("totalBytes", length)
                .put("readableBytes", length)
                .put("verifiedChunks", 0)
                .put("rebuiltChunks", 0)
                .put("refusedShards", 0);
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CtlFailure(ExitCode.FAILED, "interrupted");
        }
    }
}
