package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.api.TransferShape;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetHave;
import org.nonos.mesh.state.message.StreamMessage.Have;
import org.nonos.mesh.state.message.StreamMessage.Need;
import org.nonos.mesh.state.message.StreamMessage.Role;
import org.nonos.mesh.state.message.SwarmCodec;
import org.nonos.mesh.state.message.SwarmOffer;

/** Eight nodes fetch 10 MB from a publisher whose uplink needs 8.5 s for one copy. All time is virtual. */
@Tag("slow")
class SwarmTest {

    private static final long SEED = Long.getLong("mesh.seed", 65);
    private static final int GENERATIONS = 40;
    private static final int BYTES = GENERATIONS * 4 * ShardLayout.CHUNK_BYTES;

    private final SimulatedMesh mesh = new SimulatedMesh(SEED, 10);
    private final Node publisher = mesh.nodes.getFirst();
    private final List<Node> crowd = mesh.nodes.subList(1, 9);
    private final Node bystander = mesh.nodes.getLast();
    private final SharedLine line = new SharedLine(mesh.time, SEED, 10, 50);
    private final byte[] content = new byte[BYTES];
    private Bytes32 capsule;

    SwarmTest() {
        System.out.println("SwarmTest runs with -Dmesh.seed=" + SEED);
        mesh.random.nextBytes(content);
        mesh.linkAll();
        capsule = publisher.publish("release", content);
        mesh.run(5_000);
        publisher.uplink = line;
    }

    @Test
    void thePublisherSendsAboutOneCopyAndIsAvoidedAsARelay() {
        fetch(crowd);
        assertCompleteWithin(crowd, 14_000);

        assertThat(copies()).isBetween(1.0, 1.3);
        assertThat(crowd).allSatisfy(node -> {
            assertThat(node.transfer().servedBytes()).isPositive();
            assertThat(effects(node, StateEffect.OpenLegs.class)
                            .skip(1)
                            .findFirst()
                            .orElseThrow()
                            .avoid())
                    .contains(publisher.id());
            assertThat(effects(node, StateEffect.Observe.class)).isEmpty();
        });
    }

    @Test
    void aProvedCapsuleAlsoCostsAboutOneCopy() {
        publishProved(Hashes.sha256(content));
        fetch(crowd);

        assertCompleteWithin(crowd, 14_000);
        assertThat(copies()).isBetween(1.0, 1.3);
    }

    @Test
    void aProofOfOtherBytesEndsTheOffersAndIsBlamedOnThePublisherAlone() {
        publishProved(Bytes32.ZERO);
        fetch(crowd.subList(1, 8));
        for (int tick = 0; tick < 300; tick++) {
            if (tick == 40) {
                // This node is still asking the others when they find out.
                fetch(crowd.subList(0, 1));
                crowd.forEach(node -> node.uplink = new SharedLine(mesh.time, SEED, 10, 50));
            }
            mesh.run(200);
            assertThat(crowd).allMatch(node -> node.known(capsule).readableBytes() == 0 && !node.holds(capsule));
        }

        assertThat(crowd.getLast().transfer().servedBytes()).isPositive();
        assertThat(bystander.known(capsule).holders()).containsExactly(publisher.id());
        assertThat(crowd).allSatisfy(node -> {
            assertThat(node.transfer().failure()).contains("proof is about other bytes");
            assertThat(node.disk).isEmpty();
            assertThat(probe(node)).isEqualTo(probe(bystander));
            assertThat(effects(node, StateEffect.Observe.class).map(StateEffect.Observe::peer))
                    .containsExactly(publisher.id());
            assertThat(node.complaints()).isEmpty();
        });
    }

    @Test
    void onlyANodeThatFoundTheMismatchInPublicStopsServingThatPublisherEarly() {
        publishProved(Bytes32.ZERO);
        Node listed = crowd.get(0);
        Node unlisted = crowd.get(1);
        fetch(List.of(listed));
        unlisted.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, true, _ -> true));
        mesh.run(60_000);
        assertThat(List.of(listed, unlisted)).allMatch(node -> node.observed("proof-unbound") == 1);
        listed.restart();
        listed.seen.clear();

        publishProved(Hashes.sha256(content));
        fetch(crowd.subList(0, 3));

        assertCompleteWithin(crowd.subList(0, 3), 30_000);
        assertThat(questions(listed)).isNotEmpty().allMatch(asked -> asked.offer().length == 0);
        assertThat(listed.transfer().servedBytes()).isZero();
        assertThat(unlisted.transfer().servedBytes()).isPositive();
    }

    private void publishProved(Bytes32 contentHash) {
        publisher.attaches = Optional.of(TrapdoorKey.fromSeed(1, 14).prove(contentHash));
        capsule = publisher.publish("proved", content);
        mesh.run(5_000);
    }

    @Test
    void theCrowdFinishesWithoutAPublisherThatHasSentEveryPartOnce() {
        fetch(crowd);
        for (int tick = 0; tick < 100 && storedAnywhere() < GENERATIONS; tick++) {
            mesh.run(200);
        }
        assertThat(crowd).noneMatch(node -> node.holds(capsule));
        crowd.forEach(node -> mesh.cut(node, publisher));

        assertCompleteWithin(crowd, 8_000);
    }

    @Test
    void theFetchesFailAndSayWhyIfThePublisherLeavesTooEarly() {
        fetch(crowd);
        mesh.run(4_000);
        crowd.forEach(node -> mesh.cut(node, publisher));
        mesh.run(240_000);

        assertThat(crowd)
                .allSatisfy(node -> assertThat(node.transfer().failure()).contains("could not be fetched"));
    }

    @Test
    void aLatecomerAndARestartedMemberCatchUpFromTheOthers() {
        fetch(crowd.subList(1, 8));
        mesh.run(5_000);
        fetch(crowd.subList(0, 1));
        crowd.getLast().restart();

        assertCompleteWithin(crowd, 16_000);
        assertThat(copies()).isLessThan(1.6);
    }

    @Test
    void aCrowdSharesTheChangedPartOfAnUpdate() {
        fetch(crowd);
        assertCompleteWithin(crowd, 14_000);
        Arrays.fill(content, BYTES / 2, 3 * BYTES / 4, (byte) 7);
        capsule = publisher.publish("release", content);
        mesh.run(5_000);
        double before = copies();
        fetch(crowd);

        assertCompleteWithin(crowd, 10_000);
        assertThat(copies() - before).isBetween(0.25, 0.5);
    }

    @Test
    void slowMembersDoNotHoldBackTheFetchesFromAFastPublisher() {
        publisher.uplink = new SharedLine(mesh.time, SEED, 200, 20);
        List<Node> homes = crowd.subList(0, 2);
        // Each home would need 21 s to send its half to the other.
        homes.forEach(home -> home.uplink = new SharedLine(mesh.time, SEED, 2, 20));
        fetch(homes);

        assertCompleteWithin(homes, 7_000);
    }

    @Test
    void aLoneFetchNeverNamesItsNode() {
        fetch(crowd.subList(0, 1));
        assertCompleteWithin(crowd.subList(0, 1), 10_000);

        assertThat(questions(crowd.getFirst())).hasSize(3).allMatch(asked -> asked.offer().length == 0);
    }

    /** These are the reasons for which a node reads from a swarm without joining it. */
    enum Reader {
        UNLISTED,
        UNLISTED_AT_FIRST,
        SETTING_OFF,
        NOT_SEEDING
    }

    @ParameterizedTest
    @EnumSource
    void aReaderUsesPartialHoldersButAnswersLikeABystander(Reader kind) {
        Node reader = crowd.getFirst();
        if (kind == Reader.SETTING_OFF) {
            reader.timing =
                    new Timing(1_000, 5_000, 30_000, 1_500, 2_000, 30_000, 15_000, 1_000, 6, 1_440, true, false);
            reader.restart();
        }
        reader.step(new StateInput.Seeding(kind != Reader.NOT_SEEDING));
        fetch(crowd.subList(1, 8));
        reader.step(new StateInput.Fetch(
                capsule, FetchOptions.DEFAULT, kind == Reader.UNLISTED || kind == Reader.UNLISTED_AT_FIRST, _ -> true));
        if (kind == Reader.UNLISTED_AT_FIRST) {
            fetch(List.of(reader));
        }
        mesh.run(7_000);

        assertThat(reader.transfer().holders())
                .anyMatch(holder -> !mesh.node(holder).holds(capsule));
        assertThat(probe(reader)).isEqualTo(probe(bystander)).isNotEqualTo(probe(crowd.getLast()));
        assertCompleteWithin(crowd, 10_000);
        assertThat(questions(reader)).isNotEmpty().allMatch(asked -> asked.offer().length == 0);
        assertThat(reader.transfer().servedBytes()).isZero();
    }

    @Test
    void aCancelledFetchServesNothingMore() {
        fetch(crowd);
        mesh.run(6_000);
        crowd.getFirst().step(new StateInput.CancelFetch(capsule, _ -> true));

        assertThat(probe(crowd.getFirst())).isEqualTo(probe(bystander));
        assertCompleteWithin(crowd.subList(1, 8), 14_000);
    }

    enum Lie {
        CLAIMS_EVERYTHING,
        OFFERS_NOTHING,
        CLAIMS_TO_BE_BUSY,
        DECLINES_EVERYTHING,
        FORGES_REFERRALS,
        REFERS_TO_ANOTHER_CAPSULE,
        REPLAYS_EXPIRED_REFERRALS,
        STALLS
    }

    @ParameterizedTest
    @EnumSource
    void twoLiarsCauseABoundedDelayAndNothingElse(Lie lie) {
        crowd.subList(0, 2).forEach(node -> makeLiar(node, lie));
        List<Node> honest = crowd.subList(2, 8);
        fetch(crowd);

        assertCompleteWithin(honest, 24_000);
        assertThat(copies()).isLessThan(2.5);
        assertThat(honest).allSatisfy(node -> {
            assertThat(effects(node, StateEffect.OpenLegs.class).flatMap(open -> open.legs().stream()))
                    .noneMatch(leg -> leg.holder().equals(bystander.id()));
            assertThat(effects(node, StateEffect.Observe.class))
                    .allMatch(seen -> crowd.subList(0, 2).contains(mesh.node(seen.peer())));
            assertThat(node.complaints()).isEmpty();
        });
    }

    @Test
    void theOnlyHonestNodeAmongTakersGetsEverythingFromThePublisher() {
        crowd.subList(1, 8).forEach(node -> makeLiar(node, Lie.OFFERS_NOTHING));
        fetch(crowd);

        // Without a swarm, eight copies take 68 s.
        assertCompleteWithin(crowd.subList(0, 1), 80_000);
    }

    private void makeLiar(Node node, Lie lie) {
        if (lie == Lie.STALLS) {
            node.uplink = (_, bytes, sent) -> {
                if (bytes < TransferShape.ANSWER_BYTES) {
                    sent.run();
                }
            };
        }
        node.liar = bytes -> switch (decode(bytes)) {
            case Have have -> StreamCodec.encode(falsify(have, lie, node));
            case StreamMessage.Shard shard
            when lie == Lie.DECLINES_EVERYTHING ->
                StreamCodec.encode(new StreamMessage.Refused(shard.request(), StreamMessage.Refusal.BUSY));
            default -> bytes;
        };
    }

    private Have falsify(Have have, Lie lie, Node liar) {
        BitSet all = new BitSet();
        all.set(0, SwarmCodec.BITMAP_GENERATIONS);
        long soon = mesh.now() + 60_000;
        return switch (lie) {
            case CLAIMS_EVERYTHING, DECLINES_EVERYTHING, STALLS ->
                new Have(have.request(), Role.MEMBER, true, 0, all, List.of());
            case OFFERS_NOTHING -> new Have(have.request(), Role.MEMBER, true, 0, new BitSet(), List.of());
            case CLAIMS_TO_BE_BUSY -> new Have(have.request(), Role.BUSY_HOLDER, true, 65_535, new BitSet(), List.of());
            case REFERS_TO_ANOTHER_CAPSULE ->
                referring(
                        have, SwarmOffer.sign(Bytes32.ZERO, soon, bystander.key).encode());
            case REPLAYS_EXPIRED_REFERRALS ->
                referring(
                        have,
                        SwarmOffer.sign(capsule, mesh.now() - 1, bystander.key).encode());
            case FORGES_REFERRALS -> {
                byte[] forged = SwarmOffer.sign(capsule, soon, liar.key).encode();
                System.arraycopy(bystander.id().toArray(), 0, forged, 0, Bytes32.LENGTH);
                yield referring(have, forged);
            }
        };
    }

    private static Have referring(Have have, byte[] offer) {
        return new Have(have.request(), have.role(), true, 0, have.generations(), List.of(offer));
    }

    private void fetch(List<Node> nodes) {
        nodes.forEach(node -> node.step(SimulatedMesh.fetch(capsule)));
    }

    private void assertCompleteWithin(List<Node> nodes, long millis) {
        long passed = 0;
        for (; passed < millis && !nodes.stream().allMatch(node -> node.holds(capsule)); passed += 200) {
            mesh.run(200);
        }
        System.out.printf(
                "The fetches took %d of %d ms, and the publisher sent %.2f copies.%n", passed, millis, copies());
        assertThat(nodes).allMatch(node -> node.holds(capsule) && Arrays.equals(node.content(capsule, BYTES), content));
    }

    private double copies() {
        return (double) line.sentBytes() / BYTES;
    }

    private long storedAnywhere() {
        return crowd.stream()
                .flatMap(node -> node.disk.keySet().stream())
                .distinct()
                .count();
    }

    /** Asks a node for everything that a swarm can ask, and returns what the node would do in reply. */
    private List<Object> probe(Node node) {
        List<Object> reactions = new ArrayList<>();
        Stream.<StreamMessage>concat(
                        Stream.of(
                                new GetHave(1, capsule, 1, Need.UNSENT, 0, new byte[0]),
                                new StreamMessage.GetPadding(2, capsule)),
                        IntStream.range(0, GENERATIONS)
                                .mapToObj(generation -> new StreamMessage.GetShard(3, capsule, generation, 0)))
                .forEach(request -> node.core.step(
                        new StateInput.ServeRequest(-1, StreamCodec.encode(request)),
                        node.host.clocks(),
                        effect -> reactions.add(
                                effect instanceof StateEffect.ServeReply reply ? decode(reply.message()) : effect)));
        return reactions;
    }

    private static Stream<GetHave> questions(Node node) {
        return effects(node, StateEffect.SendRequest.class)
                .map(sent -> decode(sent.message()))
                .filter(GetHave.class::isInstance)
                .map(GetHave.class::cast);
    }

    private static <E> Stream<E> effects(Node node, Class<E> type) {
        return node.seen.stream().filter(type::isInstance).map(type::cast);
    }

    private static StreamMessage decode(byte[] bytes) {
        return StreamCodec.decode(bytes).asOptional().orElseThrow();
    }
}
