package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.FailureCause;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.LimitsBuilder;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;

class FetchTest {

    private static final long SEED = 4_242;

    private final SimulatedMesh mesh = new SimulatedMesh(SEED, 4);
    private final Node publisher = mesh.nodes.get(0);
    private final Node second = mesh.nodes.get(1);
    private final Node third = mesh.nodes.get(2);
    private final byte[] content = new byte[40 * ShardLayout.CHUNK_BYTES + 17];
    private Bytes32 capsule;

    @BeforeEach
    void publishOneCapsule() {
        new Random(SEED).nextBytes(content);
        mesh.linkAll();
        mesh.run(1_000);
        capsule = publisher.publish("a capsule", content);
        mesh.run(5_000);
    }

    @Test
    void everyChunkIsVerifiedAndTheFetcherBecomesAHolder() {
        second.step(fetch(capsule));
        mesh.run(20_000);
        TransferInfo info = second.transfer();
        assertThat(info.state()).isEqualTo(TransferState.DONE);
        assertThat(info.progress().verifiedChunks()).isEqualTo(41);
        assertThat(info.progress().doneBytes()).isEqualTo(content.length);
        assertThat(info.holders()).containsExactly(publisher.id());
        assertThat(second.holds(capsule)).isTrue();
        assertThat(third.known(capsule).holders()).contains(publisher.id(), second.id());
    }

    @Test
    void aBannedHolderIsNeverAskedEvenIfItIsTheOnlyOne() {
        third.step(new StateInput.BansChanged(Set.of(publisher.id())));
        third.step(fetch(capsule));
        mesh.run(60_000);
        assertThat(third.transfer().failure()).contains("only banned nodes");

        second.step(fetch(capsule));
        mesh.run(20_000);
        third.step(fetch(capsule));
        mesh.run(20_000);
        assertThat(third.holds(capsule)).isTrue();
        assertThat(third.transfer().holders()).containsExactly(second.id());
    }

    @Test
    void whoCannotSignNowOffersTheCapsuleLater() {
        second.gatewayAway = true;
        second.step(fetch(capsule));
        mesh.run(20_000);
        assertThat(second.holds(capsule)).isTrue();
        assertThat(third.known(capsule).holders()).doesNotContain(second.id());

        second.gatewayAway = false;
        mesh.run(11_000);
        assertThat(third.known(capsule).holders()).contains(second.id());
    }

    @Test
    void aFetchOpensItsLegsWithoutWaitingForATick() {
        second.step(fetch(capsule));

        assertThat(second.transfer().legs()).isNotEmpty();
    }

    @Test
    void oneTransferIsFoundByItsIdWhileItRunsAndAfterwards() {
        second.step(fetch(capsule));
        String id = second.transfer().transferId();
        assertThat(transfer(id)).isEqualTo(Reply.given(second.transfer()));

        mesh.run(20_000);

        assertThat(transfer(id)).isEqualTo(Reply.given(second.transfer()));
        assertThat(transfer("another")).isInstanceOf(Reply.Refused.class);
    }

    private Reply<TransferInfo> transfer(String id) {
        return second.ask(ask -> new StateInput.AskTransfer(id, ask));
    }

    @Test
    void fetchingTwiceAtOnceIsOneTransfer() {
        second.step(fetch(capsule));
        second.step(fetch(capsule));
        assertThat(second.answers.stream()
                        .map(answer -> answer instanceof Reply.Given<?>(TransferInfo info) ? info.transferId() : "")
                        .distinct())
                .hasSize(1);
    }

    @Test
    void aWrongChunkIsRefusedBlamedAndFetchedElsewhere() {
        long lies = 0;
        for (long seed = 1; seed <= 6; seed++) {
            lies += fetchFromALiarAndAnHonestHolder(seed);
        }
        assertThat(lies)
                .as("the liar was asked first at least once in six seeds")
                .isPositive();
    }

    /** How often the liar was caught: 0 when the honest holder happened to be asked first. */
    private long fetchFromALiarAndAnHonestHolder(long seed) {
        SimulatedMesh other = new SimulatedMesh(seed, 3);
        other.linkAll();
        other.run(1_000);
        Node liar = other.nodes.get(0);
        Node honest = other.nodes.get(1);
        Node asking = other.nodes.get(2);
        Bytes32 id = liar.publish("a capsule", content);
        other.run(5_000);
        honest.step(fetch(id));
        other.run(20_000);
        liar.liar = message -> {
            // In the shard itself: a bit of the padding would be refused before the shard is looked at.
            if (StreamCodec.decode(message).asOptional().orElseThrow()
                    instanceof StreamMessage.Shard(int request, var others, var path, byte[] shard, int _)) {
                shard[0] ^= 1;
                return StreamCodec.encode(new StreamMessage.Shard(request, others, path, shard, message.length));
            }
            return message;
        };
        asking.step(fetch(id));
        other.run(60_000);
        TransferInfo info = asking.transfer();
        long caught = asking.observed("shard-mismatch");
        assertThat(info.state()).as("seed %d", seed).isEqualTo(TransferState.DONE);
        assertThat(info.holders()).as("seed %d", seed).containsExactly(honest.id());
        assertThat(info.progress().refusedShards()).as("seed %d", seed).isEqualTo((int) caught);
        assertThat(asking.complaints()).isEmpty();
        return caught;
    }

    @Test
    void theOnlyHolderLyingEndsTheFetchInOneSentence() {
        publisher.liar = message -> {
            if (message.length > ShardLayout.CHUNK_BYTES) {
                message[20_000] ^= 1;
            }
            return message;
        };
        second.step(fetch(capsule));
        mesh.run(200_000);
        assertThat(second.transfer().state()).isEqualTo(TransferState.FAILED);
        assertThat(second.transfer().failure()).contains("corrupt content");
        assertThat(second.transfer().progress().refusedShards()).isEqualTo(1);
        assertThat(second.observed("shard-mismatch")).isEqualTo(1);
        assertThat(second.disk).isEmpty();
        assertThat(second.holds(capsule)).isFalse();
    }

    @Test
    void aSilentHolderIsLeftForAnother() {
        second.step(fetch(capsule));
        mesh.run(20_000);
        third.step(fetch(capsule));
        mesh.run(300);
        publisher.silent = true;
        mesh.run(90_000);
        assertThat(third.transfer().state()).isEqualTo(TransferState.DONE);
    }

    @Test
    void aSilentHolderIsBlamedByANodeThatKeptTime() {
        silenceThePublisherMidway();

        mesh.run(16_000);

        assertThat(second.observed("holder-silent")).isPositive();
    }

    @Test
    void aNodeThatWasFrozenItselfBlamesNoHolder() {
        silenceThePublisherMidway();

        List<StateEffect> effects = second.core.step(new StateInput.Tick(), mesh.now() + 16_000);

        assertThat(effects).anyMatch(StateEffect.CloseSession.class::isInstance);
        assertThat(effects).noneMatch(StateEffect.Observe.class::isInstance);
    }

    private void silenceThePublisherMidway() {
        second.limits = narrow();
        second.restart();
        second.step(fetch(capsule));
        while (second.transfer().progress().doneBytes() < 10 * ShardLayout.CHUNK_BYTES) {
            mesh.run(20);
        }
        publisher.silent = true;
        mesh.run(600);
    }

    @Test
    void onlyTheLastGenerationAsksForASync() {
        second.step(fetch(capsule));
        mesh.run(20_000);

        List<Boolean> last = second.seen.stream()
                .filter(StateEffect.StoreGeneration.class::isInstance)
                .map(effect -> ((StateEffect.StoreGeneration) effect).last())
                .toList();
        assertThat(last).hasSizeGreaterThan(1).containsOnlyOnce(true).endsWith(true);
    }

    @Test
    void aRestartGoesOnWithTheGenerationsThatAreThere() {
        second.limits = narrow();
        second.restart();
        second.step(fetch(capsule));
        while (second.transfer().progress().doneBytes() < 10 * ShardLayout.CHUNK_BYTES) {
            mesh.run(20);
        }
        int before = (int) (second.transfer().progress().doneBytes() / ShardLayout.CHUNK_BYTES);
        assertThat(before).isLessThan(41);
        second.restart();
        mesh.run(30_000);
        TransferInfo info = second.transfer();
        assertThat(info.state()).isEqualTo(TransferState.DONE);
        assertThat(info.progress().verifiedChunks()).isLessThanOrEqualTo(41 - before);
        assertThat(second.content(capsule, content.length)).isEqualTo(content);
    }

    @Test
    void whatCameFirstCanBeReadBeforeTheRest() {
        second.limits = narrow();
        second.restart();
        second.step(fetch(capsule));
        long readable = 0;
        while (readable == 0) {
            mesh.run(20);
            readable = second.transfer().progress().readableBytes();
        }
        CapsuleInfo info = second.known(capsule);
        assertThat(info.held()).isFalse();
        assertThat(info.readableBytes()).isEqualTo(readable).isLessThan(content.length);
        assertThat(second.content(capsule, (int) readable)).isEqualTo(java.util.Arrays.copyOf(content, (int) readable));
        mesh.run(20_000);
        info = second.known(capsule);
        assertThat(info.readableBytes()).isEqualTo(content.length);
    }

    /** So that a fetch takes a while in virtual time. */
    static Limits narrow() {
        return new LimitsBuilder().legWindow(1).maxGenerations(2).build();
    }

    @Test
    void aDamagedChunkIsFetchedAgainByItself() {
        second.step(fetch(capsule));
        mesh.run(20_000);
        SimulatedMesh.Place some = new SimulatedMesh.Place(capsule, 3);
        assertThat(second.disk.remove(some)).isNotNull();
        second.step(new StateInput.ChunkDamaged(capsule, 12));
        assertThat(second.holds(capsule)).isFalse();
        mesh.run(20_000);
        assertThat(second.holds(capsule)).isTrue();
        assertThat(second.disk).containsKey(some);
        assertThat(second.transfer().progress().verifiedChunks()).isEqualTo(4);
    }

    @Test
    void aFullDiskEndsTheFetchWithItsSentence() {
        second.step(fetch(capsule));
        mesh.run(200);
        second.step(
                new StateInput.StoringFailed(second.transfer().transferId(), FailureCause.ROOM, "The disk is full."));
        assertThat(second.transfer().state()).isEqualTo(TransferState.FAILED);
        assertThat(second.transfer().failure()).isEqualTo("The disk is full.");
        mesh.run(5_000);
        second.step(fetch(capsule));
        mesh.run(20_000);
        assertThat(second.transfer().state()).isEqualTo(TransferState.DONE);
    }

    @Test
    void capsulesTooLongOrUnknownAreRefused() {
        second.answers.clear();
        second.step(fetch(Bytes32.ZERO));
        assertThat(second.answers.getLast()).isInstanceOf(Reply.Refused.class);
        var huge = publisher.manifest(
                "huge", Limits.defaults().maxCapsuleBytes() + 1, java.util.List.of(java.util.List.of(Bytes32.ZERO)));
        second.step(new StateInput.Gossiped(
                org.nonos.mesh.protocol.layer.GossipKind.MANIFEST, huge.encode(), java.util.Optional.empty(), false));
        second.step(fetch(huge.capsuleId()));
        assertThat(second.answers.getLast())
                .isInstanceOfSatisfying(
                        Reply.Refused.class,
                        refusal -> assertThat(refusal.sentence()).contains("mesh.state.limits.max-capsule-bytes"));
    }

    @Test
    void servingMakesAtMostOneReceiptPerCapsuleAndCycle() {
        second.step(fetch(capsule));
        mesh.run(130_000);
        assertThat(publisher.seen.stream().filter(StateEffect.IssueSeeded.class::isInstance))
                .hasSize(1);
    }

    private static StateInput.Fetch fetch(Bytes32 capsule) {
        return SimulatedMesh.fetch(capsule);
    }

    @Test
    void anUnlistedCopyIsOfferedOnlyOnceItIsAskedForAndNeverByANodeThatDoesNotSeed() {
        third.step(new StateInput.Seeding(false));
        third.step(fetch(capsule));
        second.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, true, reply -> true));
        mesh.run(20_000);
        second.restart();
        third.restart();
        mesh.linkAll();
        mesh.run(20_000);
        assertThat(List.of(second, third)).allMatch(node -> node.holds(capsule));
        assertThat(publisher.known(capsule).holders()).containsExactly(publisher.id());
        second.step(fetch(capsule));
        mesh.run(20_000);
        assertThat(publisher.known(capsule).holders()).containsExactly(publisher.id(), second.id());
    }

    @Test
    void onlyThePublicFetchOfAWholeCapsuleAsksForAnnouncedCircuits() {
        Node reader = mesh.nodes.get(3);
        second.step(fetch(capsule));
        third.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, true, reply -> true));
        reader.step(new StateInput.OpenRange(1, capsule, 0, 0, reply -> true));

        assertThat(List.of(second, third, reader))
                .flatMap(node -> node.seen)
                .filteredOn(StateEffect.OpenLegs.class::isInstance)
                .map(effect -> ((StateEffect.OpenLegs) effect).secrecy() == Secrecy.ANNOUNCED)
                .containsExactly(true, false, false);
    }

    @Test
    void aFetchSitsOutFiveMinutesWithoutLinksUnlessItIsCancelled() {
        for (Node node : List.of(second, third)) {
            mesh.nodes.stream().filter(other -> other != node).forEach(other -> mesh.cut(node, other));
            node.step(fetch(capsule));
        }
        mesh.run(300_000);
        third.step(new StateInput.CancelFetch(capsule, reply -> true));
        assertThat(second.transfer().state()).isEqualTo(TransferState.RUNNING);
        mesh.linkAll();
        mesh.run(20_000);
        assertThat(second.holds(capsule)).isTrue();
        assertThat(third.transfer().failure()).contains("cancelled");
        assertThat(third.transfer().cause()).isEqualTo(FailureCause.CANCELLED);
    }
}
