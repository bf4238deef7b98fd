package org.nonos.mesh.apps.sharing.zone.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;

/** A reader fetches from one mirror, whose uplink all legs share. The uplink serves a drawn leg at a time. */
class SlowLineFetchTest {
    private static final int READ_AHEAD = 96;
    private static final long ONE_WAY_MILLIS = 90;
    private static final PackChunk CHUNK = new PackChunk(new byte[PackChunk.BYTES]);

    private static final class Fetch {
        private final VirtualTime time = new VirtualTime();
        private final FetchCore core = new FetchCore(
                new HolderRanking(List.of(new Destination.Mirror(new IdentityKey(new byte[32]).nodeId()))));
        private final Map<Long, Integer> queued = new LinkedHashMap<>();
        private final List<ChunkRequest> requests = new ArrayList<>();
        private final BitSet arrived = new BitSet();
        private final Random random;
        private final long chunkMillis;
        private final int chunks;
        private final int stallAtChunk;
        private boolean busy;
        private int awaited = -1;
        private int sent;
        private long endMillis;

        Fetch(long seed, int megabits, int chunks, int stallAtChunk) {
            this.random = new Random(seed);
            this.chunkMillis = 8L * PackChunk.BYTES / (1_000L * megabits);
            this.chunks = chunks;
            this.stallAtChunk = stallAtChunk;
            read();
            time.passMillis(1_000_000);
            assertThat(arrived.cardinality()).isEqualTo(chunks);
        }

        private void read() {
            int next = arrived.nextClearBit(0);
            while (requests.size() < Math.min(chunks, next + READ_AHEAD)) {
                requests.add(new ChunkRequest(requests.size(), new ChunkId(Bytes32.ZERO, requests.size())));
                tell(new FetchInput.Request(requests.getLast()));
            }
            if (next < chunks && next > awaited) {
                awaited = next;
                tell(new FetchInput.Await(requests.get(next)));
            }
        }

        private void tell(FetchInput input) {
            core.step(input, time.nowMillis(), this::carryOut);
        }

        private void carryOut(FetchEffect effect) {
            switch (effect) {
                case FetchEffect.Open open -> time.afterMillis(0, () -> tell(new FetchInput.Ready(open.leg())));
                case FetchEffect.Resume(long leg) -> time.afterMillis(0, () -> tell(new FetchInput.Ready(leg)));
                case FetchEffect.Exchange exchange ->
                    time.afterMillis(ONE_WAY_MILLIS, () -> {
                        queued.merge(exchange.leg(), exchange.batch().size(), Integer::sum);
                        serve();
                    });
                case FetchEffect.Wake(long dueMillis) ->
                    time.afterMillis(dueMillis - time.nowMillis(), () -> tell(new FetchInput.Tick(dueMillis)));
                case FetchEffect.Complete complete -> {
                    arrived.set(
                            complete.request().id().index(), complete.chunk().isPresent());
                    endMillis = time.nowMillis();
                    time.afterMillis(0, this::read);
                }
                case FetchEffect.Close _ -> {}
            }
        }

        private void serve() {
            List<Long> waiting = queued.keySet().stream()
                    .filter(leg -> queued.get(leg) > 0 && (leg != 0 || sent < stallAtChunk))
                    .toList();
            if (busy || waiting.isEmpty()) {
                return;
            }
            long leg = waiting.get(random.nextInt(waiting.size()));
            queued.merge(leg, -1, Integer::sum);
            busy = true;
            sent++;
            time.afterMillis(chunkMillis + ONE_WAY_MILLIS, () -> tell(new FetchInput.Received(leg, CHUNK)));
            time.afterMillis(chunkMillis, () -> {
                busy = false;
                serve();
            });
        }
    }

    private static List<Fetch> tenSeeds(int megabits, int chunks, int stallAtChunk) {
        return LongStream.rangeClosed(1, 10)
                .mapToObj(seed -> new Fetch(seed, megabits, chunks, stallAtChunk))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"10, 300, 1.02", "2, 300, 1.04", "2, 60, 1.05", "2, 24, 1.01"})
    void aFetchDoesNotMistakeItsOwnQueueForLateness(int megabits, int chunks, double maxCopies) {
        double copies = tenSeeds(megabits, chunks, Integer.MAX_VALUE).stream()
                .collect(Collectors.averagingDouble(fetch -> (double) fetch.sent / chunks));
        System.out.printf("%d chunks at %d Mbit/s, seeds 1 to 10: %.3f copies%n", chunks, megabits, copies);

        assertThat(copies).isLessThan(maxCopies);
    }

    /** The last column is the virtual time that release 0.3.0 takes, which repeats any chunk that is 2 s old. */
    @ParameterizedTest
    @CsvSource({"10, 100, 16661", "10, 280, 16352", "2, 100, 83837", "2, 280, 81736", "100, 100, 3695", "100, 280, 3747"
    })
    void aStalledLegCostsNoMoreTimeThanWithAFixedTimeout(int megabits, int stallAtChunk, long maxMillis) {
        double millis = tenSeeds(megabits, 300, stallAtChunk).stream()
                .collect(Collectors.averagingLong(fetch -> fetch.endMillis));

        assertThat(Math.round(millis)).isLessThanOrEqualTo(maxMillis);
    }
}
