package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.state.reuse.PreviousVersions.inserted;
import static org.nonos.mesh.state.reuse.PreviousVersions.random;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.FailureCause;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferShape;
import org.nonos.mesh.state.api.TransferState;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.Index;

/** A node that has one version of a capsule fetches the next, in which 100 kB were inserted. */
@Tag("slow")
class ReuseTest {
    private static final int CHUNK = ShardLayout.CHUNK_BYTES;
    private static final int GET_CAPSULE_RECEIPTS = 5;
    private static final int GET_SHARD = 8;
    private static final int GET_PADDING = 9;
    private static final int GET_INDEX = 13;

    private final SimulatedMesh mesh = new SimulatedMesh(65, 3);
    private final Node publisher = mesh.nodes.get(0);
    private final Node fetcher = mesh.nodes.get(1);
    private final Node other = mesh.nodes.get(2);
    private byte[] previous = random(1, 1_000_000);
    private byte[] next = inserted(previous, 5 * CHUNK - 100, random(2, 100_000));
    private Bytes32 capsule = Bytes32.ZERO;

    private void havePrevious(Node by, String name, boolean unlisted) {
        mesh.jitterMillis = 20;
        mesh.linkAll();
        Bytes32 first = by.publish(name, previous);
        capsule = publisher.publish("tool", next);
        mesh.run(5_000);
        fetcher.step(new StateInput.Fetch(first, FetchOptions.DEFAULT, unlisted, _ -> true));
        mesh.run(10_000);
        assertThat(fetcher.holds(first)).isTrue();
        fetcher.seen.clear();
    }

    private void havePrevious() {
        havePrevious(publisher, "tool", false);
    }

    private void fetchAt(Node node) {
        node.step(SimulatedMesh.fetch(capsule));
        mesh.run(10_000);
    }

    private long reusedBytes() {
        TransferInfo info = fetcher.transfer();
        assertThat(info.capsuleId()).isEqualTo(capsule);
        assertThat(info.state()).as(info.failure()).isEqualTo(TransferState.DONE);
        assertThat(fetcher.content(capsule, next.length)).isEqualTo(next);
        return info.progress().reusedBytes();
    }

    private void assertOnlyTheChangeWasFetched() {
        assertThat(reusedBytes()).isEqualTo(next.length - 3L * CHUNK);
    }

    private void assertNoReuseWasTried() {
        assertThat(reusedBytes()).isZero();
        assertThat(fetcher.requests(GET_INDEX)).isZero();
    }

    private static UnaryOperator<byte[]> changingTheIndex(UnaryOperator<Index> change) {
        return message -> StreamCodec.decode(message).asOptional().orElseThrow() instanceof Index index
                ? StreamCodec.encode(change.apply(index))
                : message;
    }

    @Test
    void anInsertionIntoTwentyMegabytesCostsUnderTwoHundredthsOfACopy() {
        previous = random(1, 20_000_000);
        next = inserted(previous, 150 * CHUNK - 100, random(2, 100_000));
        havePrevious();
        SharedLine line = new SharedLine(mesh.time, 1, 10, 130);
        publisher.uplink = line;

        fetchAt(fetcher);

        assertOnlyTheChangeWasFetched();
        assertThat(fetcher.transfer().progress().verifiedChunks()).isEqualTo(3);
        // These are one page and three chunks.
        // Each of the three legs also gets a HAVE of 12 bytes.
        assertThat(line.sentBytes())
                .isEqualTo(4L * TransferShape.ANSWER_BYTES + 3 * 12)
                .isLessThan(next.length / 50);
    }

    @Test
    void anIndexOfSeveralPagesComesOverSeveralLegs() {
        previous = new byte[CHUNK];
        mesh.linkAll();
        Bytes32 first = publisher.publish("zeros", previous);
        capsule = publisher.publishZeros(600);
        mesh.run(5_000);
        fetcher.step(SimulatedMesh.fetch(first));
        mesh.run(5_000);
        fetcher.seen.clear();

        fetchAt(fetcher);

        assertThat(fetcher.holds(capsule)).isTrue();
        assertThat(fetcher.requests(GET_INDEX)).isEqualTo(5);
        assertThat(fetcher.requests(GET_SHARD) + fetcher.requests(GET_PADDING)).isZero();
    }

    @Test
    void theNewCopyIsServedWithItsProofsAfterARestart() {
        havePrevious();
        fetchAt(fetcher);
        assertOnlyTheChangeWasFetched();
        fetcher.restart();
        publisher.host.kill();

        other.step(SimulatedMesh.fetch(capsule, new FetchOptions(3, FetchOptions.Profile.FAST)));
        mesh.run(20_000);

        assertThat(other.content(capsule, next.length)).isEqualTo(next);
        assertThat(other.transfer().holders()).containsExactly(fetcher.id());
    }

    @Test
    void anUnlistedFetchReusesNothing() {
        havePrevious();
        fetcher.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, true, _ -> true));
        mesh.run(10_000);
        assertNoReuseWasTried();
    }

    @Test
    void aRangeReusesNothing() {
        havePrevious();
        fetcher.step(new StateInput.OpenRange(1, capsule, 0, 3, _ -> true));
        mesh.run(10_000);

        assertThat(fetcher.requests(GET_SHARD)).isEqualTo(16);
        assertThat(fetcher.requests(GET_INDEX)).isZero();
    }

    @Test
    void anUnlistedCopyIsNotReused() {
        havePrevious(publisher, "tool", true);
        fetchAt(fetcher);
        assertNoReuseWasTried();
    }

    @Test
    void aNodeThatDoesNotSeedReusesWhatItFetchedPublicly() {
        fetcher.step(new StateInput.Seeding(false));
        havePrevious();
        fetchAt(fetcher);
        assertOnlyTheChangeWasFetched();
        assertThat(fetcher.known(capsule).offered()).isFalse();
    }

    private void followWithTrafficLeft(long bytes) {
        fetcher.step(new StateInput.Claim("follow:tool", Set.of(capsule), Set.of(), true, _ -> true));
        fetcher.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, false, true, bytes, _ -> true));
        mesh.run(10_000);
    }

    @Test
    void aFollowIsPostponedOnlyIfWhatRemainsAfterReuseExceedsItsTraffic() {
        havePrevious();
        followWithTrafficLeft(2L * CHUNK);
        assertThat(fetcher.transfer().cause()).isEqualTo(FailureCause.TRAFFIC);
        assertThat(fetcher.transfer().failure()).contains("postponed", "monthly-traffic-bytes");
        assertThat(fetcher.requests(GET_SHARD) + fetcher.requests(GET_PADDING)).isZero();

        followWithTrafficLeft(next.length / 2);
        assertThat(fetcher.content(capsule, next.length)).isEqualTo(next);
    }

    @Test
    void aFetchThatTheOperatorWaitsForIsNotPostponed() {
        havePrevious();
        fetcher.step(SimulatedMesh.fetch(capsule));
        followWithTrafficLeft(0);
        assertOnlyTheChangeWasFetched();
    }

    @Test
    void aCapsuleOfAnotherPublisherIsNotReused() {
        havePrevious(other, "tool", false);
        fetchAt(fetcher);
        assertNoReuseWasTried();
    }

    @Test
    void aCapsuleOfAnotherNameIsNotReused() {
        havePrevious(publisher, "tools", false);
        fetchAt(fetcher);
        assertNoReuseWasTried();
    }

    @Test
    void aHolderThatDoesNotKnowTheIndexIsNamedAsTooOld() {
        havePrevious();
        publisher.lastRequestType = GET_INDEX - 1;

        fetchAt(fetcher);
        mesh.run(600_000);

        assertThat(fetcher.transfer().failure()).contains("too old");
    }

    @Test
    void oneHolderWithAnIndexIsEnough() {
        havePrevious();
        fetchAt(other);
        List<Integer> asked = new ArrayList<>();
        for (Node holder : List.of(publisher, other)) {
            // Whoever is asked first refuses.
            holder.liar = message -> {
                if (!(StreamCodec.decode(message).asOptional().orElseThrow() instanceof Index index)) {
                    return message;
                }
                asked.add(index.request());
                return asked.size() > 1
                        ? message
                        : StreamCodec.encode(
                                new StreamMessage.Refused(index.request(), StreamMessage.Refusal.NOT_UNDERSTOOD));
            };
        }

        fetchAt(fetcher);

        assertOnlyTheChangeWasFetched();
        assertThat(asked).hasSize(2);
    }

    @Test
    void falseChecksumsCostTheSavingAndNothingElse() {
        havePrevious();
        publisher.liar = changingTheIndex(index -> new Index(
                index.request(),
                index.hashes(),
                Stream.concat(index.checksums().stream().skip(1), Stream.of(0L)).toList(),
                index.path(),
                index.messageBytes()));

        fetchAt(fetcher);

        assertThat(reusedBytes()).isZero();
        assertThat(fetcher.requests(GET_SHARD)).isEqualTo(17);
    }

    @Test
    void aHolderWithFalseHashesIsBlamedAndNothingOfItsIndexIsUsed() {
        havePrevious();
        publisher.liar = changingTheIndex(index -> new Index(
                index.request(),
                Collections.nCopies(index.hashes().size(), index.hashes().getFirst()),
                Collections.nCopies(index.checksums().size(), index.checksums().getFirst()),
                index.path(),
                index.messageBytes()));

        fetchAt(fetcher);

        assertThat(fetcher.observed("index-mismatch")).isEqualTo(1);
        assertThat(fetcher.disk.keySet()).noneMatch(place -> place.capsule().equals(capsule));
    }

    @Test
    void aPageThatALegWithholdsIsAskedOfAnother() {
        havePrevious();
        fetcher.step(SimulatedMesh.fetch(capsule));
        while (fetcher.requests(GET_INDEX) == 0) {
            mesh.time.passMillis(1);
        }
        fetcher.seen.stream()
                .filter(StateEffect.SendRequest.class::isInstance)
                .forEach(sent -> fetcher.stalled.add(((StateEffect.SendRequest) sent).session()));
        mesh.run(6_000);

        assertOnlyTheChangeWasFetched();
        assertThat(fetcher.requests(GET_INDEX)).isEqualTo(2);
    }

    @Test
    void legsAreKeptAliveDuringALongSearch() {
        havePrevious();
        fetcher.searchMillis = 35_000;
        fetcher.step(SimulatedMesh.fetch(capsule));
        mesh.run(40_000);

        assertOnlyTheChangeWasFetched();
        assertThat(fetcher.requests(GET_CAPSULE_RECEIPTS)).isEqualTo(3 * 3);
    }

    @Test
    void aRestartDuringTheSearchBeginsItAgain() {
        havePrevious();
        fetcher.searchMillis = 3_000;
        fetcher.step(SimulatedMesh.fetch(capsule));
        mesh.run(2_000);
        fetcher.restart();
        mesh.run(10_000);

        assertOnlyTheChangeWasFetched();
        assertThat(fetcher.requests(GET_INDEX)).isEqualTo(2);
    }
}
