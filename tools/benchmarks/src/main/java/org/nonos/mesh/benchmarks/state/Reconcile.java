package org.nonos.mesh.benchmarks.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.nonos.mesh.benchmarks.Report;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Way;
import org.nonos.mesh.state.message.RootsFrame;

/**
 * What it costs a node to find what it lacks of a peer's many receipts, by sketches and by a walk over the tree. Both run
 * the state layer's own code; requests that are under way together count as one round trip.
 */
public final class Reconcile {

    private static final int GET_TREE = 1;
    private static final int GET_SKETCH = 10;
    private static final int LAST_OF_THE_RELEASE_BEFORE = 9;
    private static final int REFUSED = 255;
    private static final int NOT_UNDERSTOOD = 2;
    private static final int[] DIFFERENCES = {1, 10, 100, 1_000, 10_000};

    /** Longer than a difference must stand; all of them fit into one cycle, since only roots of one are compared. */
    private static final long PAUSE_MILLIS = 5_000;

    private Reconcile() {}

    /** What a search cost, without the records themselves. */
    private record Cost(int requests, int roundTrips, long bytesOut, long bytesIn, double seconds) {}

    /** @param records how many both nodes have */
    public static Report run(int records) throws IOException {
        try (StoreFolder folder = StoreFolder.create();
                Store one = folder.open("full.db");
                Store other = folder.open("lacking.db")) {
            return run(records, new StateNode(1, one), new StateNode(2, other));
        }
    }

    private static Report run(int records, StateNode full, StateNode lacking) {
        Report report = new Report(
                "Finding what is missing among " + records + " receipts",
                "missing",
                "way",
                "requests",
                "round trips",
                "kB sent",
                "kB received",
                "both nodes, ms");

        full.add(IntStream.range(0, records));
        lacking.add(IntStream.range(0, records));
        int next = records;
        for (int missing : DIFFERENCES) {
            for (boolean sketches : new boolean[] {true, false}) {
                full.add(IntStream.range(next, next + missing));
                next += missing;
                Cost cost = reconcile(full, lacking, sketches);
                report.row(
                        Integer.toString(missing),
                        sketches ? "sketches" : "walk",
                        Integer.toString(cost.requests()),
                        Integer.toString(cost.roundTrips()),
                        text(cost.bytesOut() / 1e3),
                        text(cost.bytesIn() / 1e3),
                        text(cost.seconds() * 1e3));
            }
        }
        return report;
    }

    private static String text(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }

    private static Cost reconcile(StateNode full, StateNode lacking, boolean sketches) {
        lacking.step(new StateInput.LinksLost());
        lacking.step(new StateInput.LinkUp(full.id()));
        lacking.step(new StateInput.FrameIn(
                full.id(), RootsFrame.MESSAGE, full.roots().roots().encode()));
        full.tickAfter(PAUSE_MILLIS);
        long session = lacking.tickAfter(PAUSE_MILLIS).stream()
                .filter(StateEffect.OpenSession.class::isInstance)
                .map(effect -> ((StateEffect.OpenSession) effect).session())
                .findFirst()
                .orElseThrow();
        List<byte[]> requests = requests(lacking.step(new StateInput.SessionOpened(session, Way.UNKNOWN)));
        Cost cost = new Cost(0, 0, 0, 0, 0);
        while (!requests.isEmpty()) {
            List<byte[]> further = new ArrayList<>();
            int roundTrips = cost.roundTrips() + 1;
            for (byte[] request : requests) {
                long begun = System.nanoTime();
                List<byte[]> replies = serve(full, request, sketches);
                replies.forEach(
                        reply -> further.addAll(requests(lacking.step(new StateInput.SessionReply(session, reply)))));
                if (request[0] == GET_TREE || request[0] == GET_SKETCH) {
                    cost = new Cost(
                            cost.requests() + 1,
                            roundTrips,
                            cost.bytesOut() + bytes(List.of(request)),
                            cost.bytesIn() + bytes(replies),
                            cost.seconds() + (System.nanoTime() - begun) / 1e9);
                }
            }
            requests = further;
        }
        if (!lacking.roots().roots().receipts().equals(full.roots().roots().receipts())) {
            throw new IllegalStateException("the nodes do not agree");
        }
        return cost;
    }

    private static List<byte[]> requests(List<StateEffect> effects) {
        return effects.stream()
                .filter(StateEffect.SendRequest.class::isInstance)
                .map(effect -> ((StateEffect.SendRequest) effect).message())
                .toList();
    }

    /** The release before refuses what it does not know. */
    private static List<byte[]> serve(StateNode node, byte[] request, boolean sketches) {
        if (!sketches && request[0] > LAST_OF_THE_RELEASE_BEFORE) {
            ByteWriter refusal = new ByteWriter().u8(REFUSED);
            for (int i = 1; i <= 4; i++) {
                refusal.u8(request[i] & 0xff);
            }
            return List.of(refusal.u8(NOT_UNDERSTOOD).toArray());
        }
        return node.step(new StateInput.ServeRequest(1, request)).stream()
                .filter(StateEffect.ServeReply.class::isInstance)
                .map(effect -> ((StateEffect.ServeReply) effect).message())
                .toList();
    }

    private static long bytes(List<byte[]> messages) {
        return messages.stream().mapToLong(message -> 4 + message.length).sum();
    }
}
