package org.nonos.mesh.ctl.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;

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

    /** The fetch without a fare is slow, so it gets a smaller capsule to keep the demo short. */
    private static final int UNPAID_BYTES = CAPSULE_BYTES / 2;

    /** Until then circuits are still being built, the cap lets its burst through, and no circuit pays yet. */
    private static final int SETTLED_BYTES = CAPSULE_BYTES / 4;

    private static final long PATIENCE_MILLIS = 120_000;
    private static final long POLL_MILLIS = 100;

    private final DemoNode holder;
    private final DemoNode payer;
    private final List<DemoNode> rivals;
    private final String unpaidCapsule;
    private final String payersCapsule;
    private final List<String> rivalsCapsules;

    /**
     * How the payer's fetch went.
     *
     * @param transfer as it ended
     * @param freeShare is the part of the link's bytes that were not its content, counted after the fetch has settled
     */
    public record Race(TransferJson transfer, double freeShare) {

        double bytesPerMilli() {
            return (double) transfer.totalBytes() / (double) millis();
        }

        public long millis() {
            return Objects.requireNonNull(transfer.endedAtMillis()) - transfer.startedAtMillis();
        }
    }

    private record Fetch(DemoNode node, String capsule, String transfer) {

        /** Any fare that is named, 0 too, gets fresh circuits, so that none is ahead for having been quiet. */
        static Fetch start(DemoNode node, String capsule, int fare) {
            TransferJson started =
                    node.client().send(CapsuleApi.fetch(capsule, new FetchOptions(1, "frugal", true, fare, null)));
            return new Fetch(node, capsule, started.transferId());
        }

        TransferJson look() {
            TransferJson now = node.client().send(CapsuleApi.transfer(transfer));
            if (now.knownState() == TransferJson.State.FAILED) {
                throw new CtlFailure(ExitCode.FAILED, "a fetch of node " + node.number() + " failed: " + now.failure());
            }
            return now;
        }

        void cancel() {
            if (look().knownState() == TransferJson.State.RUNNING) {
                node.client().send(CapsuleApi.cancelFetch(capsule));
            }
        }

        /** For a moment after a fetch has ended, its node still checks what came, and refuses. */
        void forget() throws InterruptedException {
            for (long waitedMillis = 0; ; waitedMillis += POLL_MILLIS) {
                try {
                    node.client().send(CapsuleApi.remove(capsule));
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
        this.unpaidCapsule = publish(holder, "race-0", UNPAID_BYTES);
        this.payersCapsule = publish(holder, "race-1", CAPSULE_BYTES);
        this.rivalsCapsules = List.of(publish(holder, "race-2", RIVAL_BYTES), publish(holder, "race-3", RIVAL_BYTES));
    }

    private static String publish(DemoNode holder, String name, int length) {
        byte[] bytes = new byte[length];
        new Random(name.hashCode()).nextBytes(bytes);
        return holder.client()
                .send(CapsuleApi.publish(bytes, name, "1"))
                .capsule()
                .capsuleId();
    }

    /** Whether all who are to fetch have heard of their capsules. */
    public boolean isKnown() {
        return knows(payer, List.of(unpaidCapsule, payersCapsule))
                && rivals.stream().allMatch(rival -> knows(rival, rivalsCapsules));
    }

    static boolean knows(DemoNode node, List<String> capsules) {
        return node.client()
                .list(CapsuleApi.list())
                .filter(capsule -> !capsule.holders().isEmpty())
                .map(CapsuleJson::capsuleId)
                .toList()
                .containsAll(capsules);
    }

    /** All start together. When the payer is done, the rivals give up, and all delete what they have got. */
    public Race race(int fare) throws InterruptedException {
        List<Fetch> free = new ArrayList<>();
        rivals.forEach(rival -> rivalsCapsules.forEach(capsule -> free.add(Fetch.start(rival, capsule, 0))));
        Fetch paid = Fetch.start(payer, fare == 0 ? unpaidCapsule : payersCapsule, fare);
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
            TransferJson transfer = paid.look();
            if (transfer.knownState() == TransferJson.State.DONE) {
                return new Race(transfer, freeShare(first, last));
            }
            // A fetch counts whole chunks, so it is compared with the link just after one has come.
            long paidBytes = transfer.doneBytes();
            if (paidBytes >= SETTLED_BYTES && (last == null || paidBytes > last.paidBytes())) {
                last = new Progress(paidBytes, sentBytes(holder));
                first = first == null ? last : first;
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw new CtlFailure(ExitCode.FAILED, "the fetch over the narrow link does not end: " + paid.look());
    }

    static long sentBytes(DemoNode holder) {
        return holder.client()
                .list(PeerApi.list())
                .mapToLong(peer -> Objects.requireNonNullElse(peer.bytesOut(), 0L))
                .sum();
    }

    private static double freeShare(@Nullable Progress first, @Nullable Progress last) {
        if (first == null || last == null || last.linkBytes() == first.linkBytes()) {
            throw new CtlFailure(
                    ExitCode.FAILED, "the fetch was over before it could be watched: the link was never congested");
        }
        return 1 - (double) (last.paidBytes() - first.paidBytes()) / (double) (last.linkBytes() - first.linkBytes());
    }
}
