package org.nonos.mesh.ctl.demo;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.ExitCode;
import org.nonos.mesh.ctl.client.CtlFailure;
import tools.jackson.databind.JsonNode;

/**
 * Fetches that compete for the only link of a holder whose bandwidth is capped: one of a payer, and two free ones of each
 * rival. Precedence acts within the queue of one link, which is why the holder may have no other.
 */
public final class NarrowLink {

    public static final int BYTES_PER_SECOND = 600_000;
    public static final int CAPSULE_BYTES = 2_500_000;

    /** What the holder is started with. */
    public static final String CAP = "--mesh.gateway.bandwidth-cap-bytes=" + BYTES_PER_SECOND;

    /** So much larger than the payer's that no rival is done before it. */
    private static final int RIVAL_BYTES = 2 * CAPSULE_BYTES;

    /** Until then circuits are still being built, the cap lets its burst through, and no circuit pays yet. */
    private static final int SETTLED_BYTES = CAPSULE_BYTES / 4;

    private static final long PATIENCE_MILLIS = 120_000;
    private static final long POLL_MILLIS = 100;

    private final DemoNode holder;
    private final DemoNode payer;
    private final List<DemoNode> rivals;
    private final String payersCapsule;
    private final List<String> rivalsCapsules;

    /**
     * How the payer's fetch went.
     *
     * @param transfer as it ended
     * @param freeShare of all bytes on the link during the last three quarters of it, those that were not its content
     */
    public record Race(JsonNode transfer, double freeShare) {

        public long millis() {
            return transfer.path("endedAtMillis").asLong(0)
                    - transfer.path("startedAtMillis").asLong(0);
        }
    }

    private record Fetch(DemoNode node, String capsule, String transfer) {

        /** Any fare that is named, 0 too, gets fresh circuits, so that none is ahead for having been quiet. */
        static Fetch start(DemoNode node, String capsule, int fare) {
            JsonNode started = node.client()
                    .postRepeatable("capsules/" + capsule + "/fetch?legs=1&unlisted=true&fare=" + fare, "{}");
            return new Fetch(node, capsule, started.path("transferId").asString(""));
        }

        JsonNode look() {
            JsonNode now = node.client().get("transfers/" + transfer);
            if (now.path("state").asString("").equals("failed")) {
                throw new CtlFailure(
                        ExitCode.FAILED,
                        "a fetch of node " + node.number() + " failed: "
                                + now.path("failure").asString(""));
            }
            return now;
        }

        void cancel() {
            if (look().path("state").asString("").equals("running")) {
                node.client().delete("capsules/" + capsule + "/fetch");
            }
        }

        /** For a moment after a fetch has ended, its node still checks what came, and refuses. */
        void forget() throws InterruptedException {
            for (long waitedMillis = 0; ; waitedMillis += POLL_MILLIS) {
                try {
                    node.client().delete("capsules/" + capsule);
                    return;
                } catch (CtlFailure refusal) {
                    if (refusal.exitCode() != ExitCode.FAILED || waitedMillis >= PATIENCE_MILLIS / 4) {
                        throw refusal;
                    }
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    /** Has the holder publish what is to be fetched. */
    public NarrowLink(DemoNode holder, DemoNode payer, List<DemoNode> rivals) {
        this.holder = holder;
        this.payer = payer;
        this.rivals = rivals;
        this.payersCapsule = publish(holder, "race-1", CAPSULE_BYTES);
        this.rivalsCapsules = List.of(publish(holder, "race-2", RIVAL_BYTES), publish(holder, "race-3", RIVAL_BYTES));
    }

    private static String publish(DemoNode holder, String name, int length) {
        byte[] bytes = new byte[length];
        new Random(name.hashCode()).nextBytes(bytes);
        return holder.client()
                .publish(new ByteArrayInputStream(bytes), length, name, "1", 4)
                .path("capsule")
                .path("capsuleId")
                .asString("");
    }

    /** Whether all who are to fetch have heard of their capsules. */
    public boolean isKnown() {
        return knows(payer, List.of(payersCapsule)) && rivals.stream().allMatch(rival -> knows(rival, rivalsCapsules));
    }

    private static boolean knows(DemoNode node, List<String> capsules) {
        return node.client()
                .get("capsules?limit=200")
                .path("items")
                .valueStream()
                .filter(capsule -> !capsule.path("holders").isEmpty())
                .map(capsule -> capsule.path("capsuleId").asString(""))
                .toList()
                .containsAll(capsules);
    }

    /** All start together. When the payer is done, the rivals give up, and all delete what they have got. */
    public Race race(int fare) throws InterruptedException {
        List<Fetch> free = new ArrayList<>();
        rivals.forEach(rival -> rivalsCapsules.forEach(capsule -> free.add(Fetch.start(rival, capsule, 0))));
        Fetch paid = Fetch.start(payer, payersCapsule, fare);
        Race race = watch(paid);
        free.forEach(Fetch::cancel);
        for (Fetch fetch : free) {
            fetch.forget();
        }
        paid.forget();
        return race;
    }

    private record Progress(long paidBytes, long linkBytes) {}

    private Race watch(Fetch paid) throws InterruptedException {
        @Nullable Progress first = null;
        @Nullable Progress last = null;
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < PATIENCE_MILLIS * 1_000_000) {
            JsonNode transfer = paid.look();
            if (transfer.path("state").asString("").equals("done")) {
                return new Race(transfer, freeShare(first, last));
            }
            // A fetch counts whole chunks, so it is compared with the link just after one has come.
            long paidBytes = transfer.path("doneBytes").asLong(0);
            if (paidBytes >= SETTLED_BYTES && (last == null || paidBytes > last.paidBytes())) {
                last = new Progress(paidBytes, linkBytes());
                first = first == null ? last : first;
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw new CtlFailure(ExitCode.FAILED, "the fetch over the narrow link does not end: " + paid.look());
    }

    private long linkBytes() {
        return holder.client()
                .get("peers")
                .path("items")
                .valueStream()
                .mapToLong(peer -> peer.path("bytesOut").asLong(0))
                .sum();
    }

    private static double freeShare(@Nullable Progress first, @Nullable Progress last) {
        if (first == null || last == null || last.linkBytes() == first.linkBytes()) {
            throw new CtlFailure(ExitCode.FAILED, "the fetch was over before it could be watched: no link was narrow");
        }
        return 1 - (double) (last.paidBytes() - first.paidBytes()) / (double) (last.linkBytes() - first.linkBytes());
    }
}
