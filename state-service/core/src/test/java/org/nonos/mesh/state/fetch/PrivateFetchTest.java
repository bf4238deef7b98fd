package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.WithdrawalName;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.catalogue.CatalogueTables;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;

/** A publisher releases a private capsule. Two nodes may get the zone's key, and a stranger knows only the capsule's id. */
@Tag("slow")
class PrivateFetchTest {

    private static final AccessKey KEY = key(1);
    private static final AccessKey OTHER_KEY = key(2);

    private final SimulatedMesh mesh = new SimulatedMesh(103, 4);
    private final Node publisher = mesh.nodes.get(0);
    private final Node seed = mesh.nodes.get(1);
    private final Node follower = mesh.nodes.get(2);
    private final Node stranger = mesh.nodes.get(3);
    private final byte[] content = new byte[6_000_000];
    private Bytes32 release;

    private static AccessKey key(int number) {
        return new AccessKey(Hashes.sha256(new byte[] {(byte) number}));
    }

    @BeforeEach
    void publish() {
        mesh.linkAll();
        new Random(1).nextBytes(content);
        publisher.publishesPrivately = true;
        release = publisher.publish("app", content);
        publisher.publishesPrivately = false;
        publisher.step(new StateInput.Grant(release, KEY, _ -> true));
        mesh.run(5_000);
    }

    private void begin(Node node, AccessKey key, Node source, boolean unlisted) {
        node.step(new StateInput.Hint(key, Map.of(release, source.id()), _ -> true));
        node.step(new StateInput.Fetch(release, FetchOptions.DEFAULT, unlisted, _ -> true));
    }

    private boolean fetches(Node node, AccessKey key, Node source, boolean unlisted) {
        begin(node, key, source, unlisted);
        mesh.run(60_000);
        return node.holds(release);
    }

    /** Returns whether any kind of request under this name gets more from the holder than it would for an unknown capsule. */
    private boolean answers(Node holder, Bytes32 name) {
        List<byte[]> replies = new ArrayList<>();
        holder.onReply = replies::add;
        Stream.of(
                        new StreamMessage.GetRecords(1, StreamMessage.Records.MANIFESTS, List.of(name)),
                        new StreamMessage.GetAbout(2, StreamMessage.Records.RECEIPTS, name),
                        new StreamMessage.GetAbout(3, StreamMessage.Records.HOLDERS, name),
                        new StreamMessage.GetShard(4, name, 0, 0),
                        new StreamMessage.GetIndex(5, name, 0),
                        new StreamMessage.GetPadding(6, name),
                        new StreamMessage.GetHave(7, name, 1, StreamMessage.Need.UNAWARE, 0, new byte[0]))
                .forEach(request -> holder.step(new StateInput.ServeRequest(1_000_000, StreamCodec.encode(request))));
        return replies.stream()
                        .map(it -> StreamCodec.decode(it).asOptional().orElseThrow())
                        .filter(it -> it instanceof StreamMessage.Refused
                                || (it instanceof StreamMessage.RecordsReply reply
                                        && reply.encoded().isEmpty()))
                        .count()
                != 7;
    }

    @Test
    void thePublisherGossipsNothingAndTheRootsStayEmpty() {
        assertThat(fetches(follower, KEY, publisher, true)).isTrue();
        mesh.run(180_000);

        assertThat(follower.content(release)).isEqualTo(content);
        assertThat(follower.stored(Tables.PRIVATE_RECEIPT)).hasSize(1);
        assertThat(mesh.nodes)
                .allSatisfy(node -> assertThat(node.seen).noneMatch(StateEffect.Gossip.class::isInstance));
        assertThat(mesh.agree()).isTrue();
        assertThat(stranger.roots().manifests()).isZero();
    }

    @Test
    void onlyATokenForThisHolderOpensTheCapsule() {
        fetches(seed, KEY, publisher, false);

        for (Node holder : List.of(publisher, seed)) {
            holder.restart();
            assertThat(answers(holder, KEY.token(release, holder.id()))).isTrue();
            assertThat(answers(holder, release)).isFalse();
            assertThat(answers(holder, KEY.token(release, stranger.id()))).isFalse();
            assertThat(answers(holder, OTHER_KEY.token(release, holder.id()))).isFalse();
        }
        assertThat(fetches(stranger, OTHER_KEY, publisher, false)).isFalse();
    }

    @Test
    void aHiddenFollowerAnswersNoToken() {
        assertThat(fetches(follower, KEY, publisher, true)).isTrue();

        assertThat(answers(follower, KEY.token(release, follower.id()))).isFalse();
    }

    @Test
    void aSeedIsFoundUnderTheAliasWhileThePublisherIsAway() {
        fetches(seed, KEY, publisher, false);
        publisher.silent = true;

        assertThat(fetches(follower, KEY, publisher, true)).isTrue();
        assertThat(stranger.storedRecords(CatalogueTables.HOLDERS))
                .singleElement()
                .matches(it ->
                        Holder.decode(it).asOptional().orElseThrow().capsuleId().equals(KEY.alias(release)));
    }

    @ParameterizedTest
    @CsvSource({"true, BUSY", "false, NOT_FOUND"})
    void aSourceThatHasNotAnsweredInTimeIsWorthAnotherTry(boolean silent, Reply.Why why) {
        publisher.silent = silent;
        List<Reply<TransferInfo>> replies = new ArrayList<>();

        follower.step(new StateInput.Hint(silent ? KEY : OTHER_KEY, Map.of(release, publisher.id()), _ -> true));
        follower.step(new StateInput.Fetch(release, FetchOptions.DEFAULT, true, replies::add));
        mesh.run(10_000);

        assertThat(replies).singleElement().extracting("why").isEqualTo(why);
    }

    @Test
    void aSwarmNeverSendsTheId() {
        publisher.uplink = new SharedLine(mesh.time, 103, 10, 50);
        begin(seed, KEY, publisher, false);
        begin(follower, KEY, publisher, false);
        mesh.run(30_000);

        for (Node member : List.of(seed, follower)) {
            assertThat(member.content(release)).isEqualTo(content);
            assertThat(member.complaints()).isEmpty();
            assertThat(member.transfer().servedBytes()).isPositive();
            assertThat(member.seen.stream().map(PrivateFetchTest::sentBytes).map(HexFormat.of()::formatHex))
                    .noneMatch(it -> it.contains(release.hex()));
        }
    }

    private static byte[] sentBytes(StateEffect effect) {
        return switch (effect) {
            case StateEffect.SendRequest it -> it.message();
            case StateEffect.SendFrame it -> it.payload();
            case StateEffect.Gossip it -> it.payload();
            default -> new byte[0];
        };
    }

    @Test
    void aStrangersLabelWithTheIdOpensNothing() {
        seed.step(new StateInput.Hint(OTHER_KEY, Map.of(release, stranger.id()), _ -> true));
        assertThat(fetches(seed, KEY, publisher, false)).isTrue();

        for (Node holder : List.of(publisher, seed)) {
            fetches(holder, OTHER_KEY, stranger, false);
            assertThat(answers(holder, OTHER_KEY.token(release, holder.id()))).isFalse();
            assertThat(answers(holder, KEY.token(release, holder.id()))).isTrue();
        }
    }

    @Test
    void aRevokedKeyEndsTheServingAndTheOffer() {
        fetches(seed, KEY, publisher, false);

        seed.step(new StateInput.Revoke(KEY, _ -> true));
        seed.restart();
        mesh.run(5_000);

        assertThat(answers(seed, KEY.token(release, seed.id()))).isFalse();
        assertThat(stranger.storedRecords(CatalogueTables.HOLDERS))
                .singleElement()
                .matches(it -> Holder.decode(it).asOptional().orElseThrow().isWithdrawal());
    }

    @Test
    void aCopyStaysPrivateWhenItsRecordsAreLost() {
        fetches(seed, KEY, publisher, false);

        seed.loseRecords();
        mesh.run(30_000);

        assertThat(seed.holds(release)).isTrue();
        assertThat(answers(seed, release)).isFalse();
        assertThat(stranger.roots().manifests()).isZero();
        fetches(seed, KEY, publisher, false);
        assertThat(answers(seed, KEY.token(release, seed.id()))).isTrue();
    }

    @Test
    void aPrivateManifestThatSomebodyGossipsIsNotKept() {
        stranger.step(new StateInput.Gossiped(
                GossipKind.MANIFEST, publisher.known(release).manifest().encode(), Optional.of(seed.id()), true));

        assertThat(stranger.roots().manifests()).isZero();
    }

    @Test
    void aHolderThatWasOfflineObeysOnlyThePublishersWithdrawal() {
        Bytes32 open = publisher.publish("notes", new byte[100]);
        mesh.run(1_000);
        seed.step(SimulatedMesh.fetch(open));
        stranger.version = open.hex();
        stranger.publish(WithdrawalName.NAME, new byte[1]);
        mesh.run(10_000);
        assertThat(seed.known(open).offered()).isTrue();

        mesh.gossip = false;
        publisher.version = open.hex();
        publisher.publish(WithdrawalName.NAME, new byte[1]);
        mesh.run(60_000);
        seed.restart();

        assertThat(seed.known(open).offered()).isFalse();
        assertThat(publisher.known(open).offered()).isFalse();
    }
}
