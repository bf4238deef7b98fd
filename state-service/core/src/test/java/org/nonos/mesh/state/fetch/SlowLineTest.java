package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;

/** What one fetch from one holder costs in bytes and in virtual time. The figures are in docs/internals/performance.md. */
@Tag("slow")
class SlowLineTest {

    /** What happens to the first of the three legs. */
    enum Trouble {
        NONE,
        /** Its relay has a twenty-fifth of the holder's rate. */
        SLOW_RELAY,
        /** It falls silent after a third of the capsule. */
        STALL,
        /** It falls silent after nine tenths of the capsule. */
        LATE_STALL,
        /** Its circuit breaks after a third of the capsule. */
        KILL
    }

    /** @param copies the bytes of all answers, padding included, divided by the capsule's size */
    private record Cost(double copies, long millis) {}

    /**
     * Padding and proofs alone make 1.046 copies of 76 generations. The last column is the mean time of release 0.3.0
     * with the same seeds, which judges lateness by the age of a request.
     */
    @ParameterizedTest
    @CsvSource({
        // Mbit/s, round trip, generations, trouble, most copies, most milliseconds
        "10, 130, 76, NONE, 1.05, 22002",
        "10, 130, 76, SLOW_RELAY, 1.10, 18174",
        "10, 130, 76, STALL, 1.06, 18070",
        "10, 130, 76, LATE_STALL, 1.06, 20568",
        "10, 130, 76, KILL, 1.06, 22016",
        "2, 130, 76, NONE, 1.05, 190250",
        "2, 130, 76, STALL, 1.06, 182744",
        "10, 130, 8, NONE, 1.02, 1954",
        "10, 130, 8, STALL, 1.08, 2885",
        "100, 130, 76, NONE, 1.05, 1860",
        "100, 130, 76, SLOW_RELAY, 1.07, 2235",
        "100, 130, 76, STALL, 1.08, 2122",
        "100, 130, 76, KILL, 1.09, 1912",
        "100, 130, 10, LATE_STALL, 1.20, 580",
        "50, 1500, 76, NONE, 1.05, 11549",
        "50, 1500, 76, STALL, 1.10, 14795"
    })
    void aFetchAsksForLittleTwiceAndLosesNoTimeByIt(
            int megabits, long delayMillis, int generations, Trouble trouble, double maxCopies, long maxMillis) {
        List<Cost> costs = LongStream.rangeClosed(1, 3)
                .mapToObj(seed -> fetch(seed, megabits, delayMillis, generations, trouble))
                .toList();
        long millis = Math.round(costs.stream().collect(Collectors.averagingLong(Cost::millis)));
        System.out.printf(
                "%d Mbit/s, %d ms, %d generations, %s, seeds 1 to 3: %.3f copies, %d ms%n",
                megabits,
                delayMillis,
                generations,
                trouble,
                costs.stream().collect(Collectors.averagingDouble(Cost::copies)),
                millis);

        assertThat(costs).allSatisfy(cost -> assertThat(cost.copies()).isBetween(1.0, maxCopies));
        assertThat(millis).isLessThanOrEqualTo(maxMillis);
    }

    private static Cost fetch(long seed, int megabits, long delayMillis, int generations, Trouble trouble) {
        SimulatedMesh mesh = new SimulatedMesh(seed, 2);
        mesh.jitterMillis = 20;
        Node holder = mesh.nodes.get(0);
        Node fetcher = mesh.nodes.get(1);
        mesh.linkAll();
        Bytes32 capsule = holder.publishZeros(generations);
        mesh.run(5_000);
        long bytes = 4L * generations * ShardLayout.CHUNK_BYTES;
        SharedLine line = new SharedLine(mesh.time, seed, megabits, delayMillis);
        holder.uplink = line;
        switch (trouble) {
            case NONE -> {}
            case SLOW_RELAY -> line.slowRelay(0, megabits / 25.0);
            case STALL -> line.onceDelivered(bytes / 3, () -> line.stall(0));
            case LATE_STALL -> line.onceDelivered(bytes * 9 / 10, () -> line.stall(0));
            case KILL ->
                line.onceDelivered(bytes / 3, () -> {
                    line.stall(0);
                    fetcher.breakLeg(mesh.sessionOf(line.streamOf(0)));
                });
        }

        // An unlisted fetch is padded, as were those from which the limits come.
        fetcher.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, true, _ -> true));
        mesh.run(300_000);

        TransferInfo info = fetcher.transfer();
        assertThat(info.state()).isEqualTo(TransferState.DONE);
        return new Cost((double) line.sentBytes() / bytes, info.endedAtMillis() - info.startedAtMillis());
    }
}
