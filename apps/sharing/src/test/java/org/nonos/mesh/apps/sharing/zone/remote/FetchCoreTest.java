package org.nonos.mesh.apps.sharing.zone.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.simulation.VirtualTime;

/** Checks the timing of a fetch from mirrors, to the millisecond. */
class FetchCoreTest {
    private static final long REPLY_MILLIS = 10;
    private static final PackChunk CHUNK = new PackChunk(new byte[PackChunk.BYTES]);

    private enum Conduct {
        SERVES,
        SLOW,
        SILENT,
        REFUSES,
        LIES
    }

    private record Timed(long millis, FetchEffect effect) {}

    private final VirtualTime time = new VirtualTime();
    private final List<Destination> holders = new ArrayList<>();
    private final Map<Long, Integer> holderOfLeg = new HashMap<>();
    private final List<Timed> log = new ArrayList<>();
    private Conduct[] conduct = {};
    private FetchCore core = new FetchCore(new HolderRanking(List.of()));
    private long requests;

    private void fetchFrom(Conduct... each) {
        conduct = each;
        for (int i = 0; i < each.length; i++) {
            holders.add(new Destination.Mirror(
                    new IdentityKey(Hashes.sha256(new byte[] {(byte) i}).toArray()).nodeId()));
        }
        core = new FetchCore(new HolderRanking(holders));
    }

    private void tell(FetchInput input) {
        core.step(input, time.nowMillis(), this::carryOut);
    }

    private void tellAfter(long millis, FetchInput input) {
        time.afterMillis(millis, () -> tell(input));
    }

    private void carryOut(FetchEffect effect) {
        log.add(new Timed(time.nowMillis(), effect));
        switch (effect) {
            case FetchEffect.Open open -> {
                holderOfLeg.put(open.leg(), holders.indexOf(open.holder()));
                tellAfter(0, new FetchInput.Ready(open.leg()));
            }
            case FetchEffect.Resume(long leg) -> tellAfter(0, new FetchInput.Ready(leg));
            case FetchEffect.Exchange exchange -> reply(exchange.leg());
            case FetchEffect.Wake(long dueMillis) ->
                tellAfter(dueMillis - time.nowMillis(), new FetchInput.Tick(dueMillis));
            default -> {}
        }
    }

    private void reply(long leg) {
        switch (conduct[holderOfLeg.get(leg)]) {
            case SERVES -> tellAfter(REPLY_MILLIS, new FetchInput.Received(leg, CHUNK));
            case SLOW -> tellAfter(10 * REPLY_MILLIS, new FetchInput.Received(leg, CHUNK));
            case REFUSES -> tellAfter(0, new FetchInput.Lost(leg, false));
            case LIES -> tellAfter(0, new FetchInput.Lost(leg, true));
            case SILENT -> {}
        }
    }

    private ChunkRequest request(int index) {
        ChunkRequest request = new ChunkRequest(requests++, new ChunkId(Bytes32.ZERO, index));
        tell(new FetchInput.Request(request));
        return request;
    }

    private void await(int index, long thenMillis) {
        tell(new FetchInput.Await(request(index)));
        time.passMillis(thenMillis);
    }

    private List<Long> times(Class<? extends FetchEffect> kind) {
        return timesWhere(kind::isInstance);
    }

    private List<Long> timesWhere(Predicate<FetchEffect> test) {
        return log.stream()
                .filter(it -> test.test(it.effect()))
                .map(Timed::millis)
                .toList();
    }

    private List<Long> deliveries() {
        return timesWhere(
                it -> it instanceof FetchEffect.Complete done && done.chunk().isPresent());
    }

    private List<Long> failures() {
        return timesWhere(
                it -> it instanceof FetchEffect.Complete done && done.chunk().isEmpty());
    }

    private List<List<Integer>> batches() {
        return log.stream()
                .map(it -> it.effect() instanceof FetchEffect.Exchange sent ? sent.batch() : List.<ChunkId>of())
                .filter(it -> !it.isEmpty())
                .map(it -> it.stream().map(ChunkId::index).toList())
                .toList();
    }

    @Test
    void threeLegsKeepTheirWindowsFullAndAskForNothingTwice() {
        fetchFrom(Conduct.SERVES, Conduct.SERVES, Conduct.SERVES, Conduct.SERVES);
        IntStream.range(1, 72).forEach(this::request);
        assertThat(log).as("nobody waits yet").isEmpty();
        await(0, 1_000);
        assertThat(holderOfLeg.values()).containsExactlyInAnyOrder(0, 1, 2);
        assertThat(batches()).map(List::size).startsWith(8, 8, 8, 4, 4, 4);
        assertThat(batches().stream().flatMap(List::stream)).doesNotHaveDuplicates();
        assertThat(batches().getFirst()).as("the awaited chunk is first").startsWith(0, 1);
        assertThat(deliveries()).hasSize(72).endsWith((72 / 3 + 2) * REPLY_MILLIS);
    }

    @Test
    void aSlowLegTakesOnlyItsShareAndEachLegHasACircuitNumberOfItsOwn() {
        fetchFrom(Conduct.SERVES, Conduct.SLOW, Conduct.SERVES);
        IntStream.range(1, 420).forEach(this::request);

        await(0, 10_000);

        // Together they carry 210 chunks a second.
        assertThat(deliveries()).hasSize(420).allMatch(millis -> millis <= 2_200);
        assertThat(log.stream()
                        .map(Timed::effect)
                        .filter(FetchEffect.Open.class::isInstance)
                        .map(it -> ((FetchEffect.Open) it).circuit()))
                .containsExactly(0, 1, 2);
    }

    @Test
    void anIdleLegAsksForAChunkThatIsTwoSecondsLate() {
        fetchFrom(Conduct.SILENT, Conduct.SERVES);
        IntStream.range(1, 17).forEach(this::request);
        await(0, 3_000);
        assertThat(times(FetchEffect.Resume.class)).containsExactly(2_000L);
        assertThat(deliveries()).hasSize(17).containsSequence(5 * REPLY_MILLIS, 2_000 + REPLY_MILLIS);
    }

    @Test
    void silenceOpensALegEveryTwoSecondsAndFailsAllWhoWaitAfterAMinute() {
        fetchFrom(Conduct.SILENT, Conduct.SILENT, Conduct.SILENT);
        await(0, 30_500);
        await(1, 100_000);
        assertThat(times(FetchEffect.Open.class)).containsExactly(0L, 2_000L, 4_000L, 6_000L, 8_000L, 10_000L);
        assertThat(failures()).containsExactly(60_000L, 60_000L);
    }

    @Test
    void anyChunkRestartsTheMinuteAndAHolderGetsThreeLegs() {
        fetchFrom(Conduct.SILENT);
        await(0, 0);
        tellAfter(50_500, new FetchInput.Received(0, CHUNK));
        await(1, 200_000);
        assertThat(failures()).containsExactly(110_500L);
        assertThat(times(FetchEffect.Open.class)).hasSize(3);
    }

    @Test
    void aHolderThatRefusesIsAskedAgainAfterOneTwoAndFourSeconds() {
        fetchFrom(Conduct.REFUSES);
        await(0, 20_000);
        assertThat(times(FetchEffect.Open.class).stream().distinct()).containsExactly(0L, 1_000L, 3_000L, 7_000L);
        assertThat(failures()).containsExactly(7_000L);
        conduct[0] = Conduct.SERVES;
        await(0, 100);
        assertThat(deliveries()).as("a later attempt").containsExactly(20_000 + REPLY_MILLIS);
    }

    @Test
    void aLiarIsNeverAskedAgain() {
        fetchFrom(Conduct.LIES);
        await(0, 20_000);
        await(0, 20_000);
        assertThat(times(FetchEffect.Open.class)).containsExactly(0L);
        assertThat(failures()).containsExactly(0L, 20_000L);
    }

    @Test
    void theNextHolderTakesOverFromALostLegAtOnce() {
        fetchFrom(Conduct.LIES, Conduct.REFUSES, Conduct.SERVES);
        await(0, 100);
        assertThat(deliveries()).containsExactly(REPLY_MILLIS);
    }

    @Test
    void anIdleLegClosesAfterFiveSecondsAndLeavesNoTimer() {
        fetchFrom(Conduct.SERVES);
        await(0, 100_000);
        assertThat(log.getLast()).isEqualTo(new Timed(REPLY_MILLIS + 5_000, new FetchEffect.Close(0)));
        assertThat(times(FetchEffect.Wake.class)).hasSize(2);
    }

    @Test
    void requestsAheadLeaveInBatchesOfEightOrAfter200Millis() {
        fetchFrom(Conduct.SERVES);
        await(0, 1_000);
        IntStream.range(1, 8).forEach(this::request);
        time.passMillis(1_000);
        IntStream.range(8, 16).forEach(this::request);
        time.passMillis(1_000);
        await(16, 100);
        assertThat(times(FetchEffect.Resume.class)).containsExactly(1_200L, 2_000L, 3_000L);
        assertThat(batches()).map(List::size).containsExactly(1, 7, 8, 1);
    }

    @Test
    void aChunkIsAskedForOnceAndOnlyWhileSomebodyWantsIt() {
        fetchFrom(Conduct.SERVES);
        ChunkRequest early = request(0);
        tell(new FetchInput.Cancel(request(0)));
        tell(new FetchInput.Cancel(request(1)));
        await(0, 100);
        tell(new FetchInput.Await(early));
        time.passMillis(100_000);
        assertThat(batches()).containsExactly(List.of(0));
        assertThat(times(FetchEffect.Complete.class)).containsExactly(REPLY_MILLIS, REPLY_MILLIS);
    }

    @Test
    void aCallerThatGivesUpOpensNoMoreLegs() {
        fetchFrom(Conduct.SILENT);
        ChunkRequest request = request(0);
        tell(new FetchInput.Await(request));
        tellAfter(1_999, new FetchInput.Cancel(request));
        time.passMillis(100_000);
        assertThat(times(FetchEffect.Open.class)).hasSize(1);
        assertThat(failures()).isEmpty();
    }
}
