package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage.OfferRecords;
import org.nonos.mesh.state.message.StreamMessage.Offered;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.RecordsReply;
import org.nonos.mesh.state.serve.OfferIntake;

/** Sixteen storers, eight in each half of the key space, and two nodes without a place and without links. */
class AskingByPlaceTest {

    private static final int GET_MANIFESTS = 2;
    private static final int OFFER = 6;

    private final SimulatedMesh mesh = new SimulatedMesh(71, 18);
    private final List<Node> listed = mesh.nodes.subList(0, 16);
    private final Node publisher = mesh.nodes.get(16);
    private final Node reader = mesh.nodes.get(17);
    private final List<Reply<TransferInfo>> answers = new ArrayList<>();

    private Storers storers = Storers.NONE;

    AskingByPlaceTest() {
        listed.forEach(one -> listed.stream().filter(other -> other != one).forEach(other -> mesh.link(one, other)));
    }

    @Test
    void atRadiusZeroNothingIsOfferedAndWhoMissedAManifestFindsIt() {
        radius(0);
        Bytes32 capsule = published(listed.getFirst());

        fetch(capsule);

        assertThat(reader.holds(capsule)).isTrue();
        assertThat(reader.requests(GET_MANIFESTS)).isEqualTo(2);
        assertThat(mesh.nodes).allMatch(node -> node.requests(OFFER) == 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLookupUsesTheSameKindOfCircuitsAsItsFetch(boolean unlisted) {
        radius(0);
        Bytes32 capsule = published(listed.getFirst());

        reader.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, unlisted, answers::add));
        mesh.run(5_000);

        assertThat(reader.requests(GET_MANIFESTS)).isPositive();
        assertThat(reader.seen)
                .filteredOn(StateEffect.OpenLegs.class::isInstance)
                .map(effect -> ((StateEffect.OpenLegs) effect).secrecy() == Secrecy.ANNOUNCED)
                .containsOnly(!unlisted);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDirectFetchDialsNoHolderThatOnlyAnUnlistedLookupHasNamed(boolean lookedUpUnlisted) {
        radius(0);
        Bytes32 capsule = published(listed.getFirst());
        listed.getLast().step(SimulatedMesh.fetch(capsule));
        mesh.run(5_000);
        if (lookedUpUnlisted) {
            reader.step(new StateInput.FindCapsule(capsule, _ -> true));
            mesh.run(5_000);
        }

        reader.step(SimulatedMesh.fetch(capsule, FetchOptions.DEFAULT.withDirect(true)));
        mesh.run(5_000);

        assertThat(reader.holds(capsule)).isTrue();
        assertThat(reader.transfer().legs().stream()
                        .anyMatch(leg -> leg.holder().equals(listed.getLast().id())))
                .isEqualTo(!lookedUpUnlisted);
    }

    @Test
    void aPublicationReachesItsStorersAloneAndIsFoundThere() {
        radius(1);
        Bytes32 capsule = published(publisher);

        assertThat(knowing(capsule)).hasSize(8).isEqualTo(storersOf(capsule));
        assertThat(publisher.requests(OFFER))
                .as("manifest and receipt, each to three and two")
                .isEqualTo(10);
        fetch(capsule);
        assertThat(reader.holds(capsule)).isTrue();
        assertThat(storersOf(capsule))
                .allMatch(storer -> storer.known(capsule).holders().contains(reader.id()));
    }

    @Test
    void offersGoOnUntilStorersHaveIt() {
        radius(1);
        listed.forEach(storer -> storer.lastRequestType = OFFER - 1);
        Bytes32 capsule = published(publisher);
        assertThat(knowing(capsule)).isEmpty();

        listed.forEach(storer -> storer.lastRequestType = Integer.MAX_VALUE);
        mesh.run(120_000);

        assertThat(knowing(capsule)).hasSize(8);
    }

    @Test
    void oneHonestStorerAmongSilentDenyingAndLyingOnesIsEnoughAndNobodyIsBlamed() {
        radius(1);
        Bytes32 capsule = published(publisher);
        byte[] another =
                publisher.manifest("another", 1, List.of(List.of(Bytes32.ZERO))).encode();
        List<Node> asked = storersOf(capsule);
        asked.subList(0, 2).forEach(storer -> storer.silent = true);
        asked.subList(2, 5).forEach(storer -> storer.liar = _ -> manifests(List.of()));
        asked.subList(5, 7).forEach(storer -> storer.liar = _ -> manifests(List.of(another)));

        fetch(capsule);

        assertThat(reader.holds(capsule)).isTrue();
        assertThat(reader.seen)
                .contains(new StateEffect.Refused("false-reply"))
                .noneMatch(StateEffect.Observe.class::isInstance);
    }

    @Test
    void aLookupThatOutlastsItsFetchDoesNotBlockTheCapsulesRemoval() {
        radius(1);
        Bytes32 capsule = published(publisher);
        storersOf(capsule).stream().skip(1).forEach(storer -> storer.silent = true);
        reader.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, false, answers::add));
        for (int step = 0; step < 200 && !reader.holds(capsule); step++) {
            mesh.run(50);
        }
        assertThat(reader.holds(capsule)).isTrue();

        reader.step(new StateInput.Remove(capsule, false, _ -> true));

        assertThat(reader.holds(capsule)).isFalse();
    }

    @Test
    void aCapsuleIsUnknownOnceFourStorersSaySo() {
        radius(0);

        fetch(Bytes32.ZERO);

        assertThat(refusals()).containsExactly(Reply.Why.NOT_FOUND);
        assertThat(reader.requests(GET_MANIFESTS)).isEqualTo(4);
    }

    @Test
    void lookupsAreLimitedAndEndThoughAllStorersAreSilent() {
        radius(0);
        listed.forEach(storer -> storer.silent = true);

        for (byte i = 0; i <= Lookups.MOST; i++) {
            reader.step(new StateInput.Fetch(Hashes.sha256(new byte[] {i}), FetchOptions.DEFAULT, answers::add));
        }
        assertThat(refusals()).containsExactly(Reply.Why.BUSY);
        mesh.run(Lookup.PATIENCE_MILLIS);

        assertThat(refusals()).hasSize(Lookups.MOST + 1).endsWith(Reply.Why.NOT_FOUND);
        assertThat(reader.requests(GET_MANIFESTS)).isEqualTo((long) Lookups.MOST * Lookup.MOST_ASKED);
    }

    @Test
    void afterAnUnansweredLookupTheNextOfItsKindAsksFewerNodes() {
        radius(0);
        listed.forEach(storer -> storer.silent = true);

        assertThat(nodesAskedInVain(1, true)).isEqualTo(Lookup.MOST_ASKED);
        assertThat(nodesAskedInVain(2, true)).isEqualTo(6);
        assertThat(nodesAskedInVain(3, false)).as("a public lookup").isEqualTo(Lookup.MOST_ASKED);
    }

    private long nodesAskedInVain(int capsule, boolean unlisted) {
        long before = reader.requests(GET_MANIFESTS);
        Bytes32 id = Hashes.sha256(new byte[] {(byte) capsule});
        reader.step(new StateInput.Fetch(id, FetchOptions.DEFAULT, unlisted, answers::add));
        mesh.run(Lookup.PATIENCE_MILLIS + 1_000);
        return reader.requests(GET_MANIFESTS) - before;
    }

    @Test
    void neighboursAgreeWhenTheRadiusRisesAndAllWhenItFallsAgain() {
        radius(0);
        List<Bytes32> capsules =
                listed.stream().map(node -> node.publish("own", new byte[] {1})).toList();
        mesh.run(5_000);

        radius(1);
        mesh.run(60_000);
        assertThat(roots(listed.subList(0, 8))).hasSize(1);
        assertThat(roots(listed)).hasSize(2);
        assertThat(listed).allMatch(node -> node.holds(capsules.get(listed.indexOf(node))));

        radius(0);
        mesh.run(300_000);
        assertThat(roots(listed)).hasSize(1);
        assertThat(capsules).allMatch(capsule -> knowing(capsule).equals(listed));
    }

    @Test
    void aStorerPassesOnOnlyWhatItVerifiedAndNoMoreThanItsBudget() {
        for (int i = 0; i <= OfferIntake.BURST; i++) {
            byte[] manifest = publisher
                    .manifest("capsule " + i, 1, List.of(List.of(Bytes32.ZERO)))
                    .encode();
            manifest[manifest.length - 1] ^= (byte) (i % 2);
            reader.step(new StateInput.ServeRequest(
                    1, StreamCodec.encode(new OfferRecords(i, List.of(new Offered(Records.MANIFESTS, manifest))))));
        }

        assertThat(reader.seen).filteredOn(StateEffect.Gossip.class::isInstance).hasSize(OfferIntake.BURST / 2);
        assertThat(reader.seen).containsOnlyOnce(new StateEffect.Refused("offers-too-often"));
    }

    private void radius(int radius) {
        storers = new Storers(
                radius,
                IntStream.range(0, 16)
                        .mapToObj(i -> new Storers.Storer(listed.get(i).id(), (long) i << 60, "net " + i))
                        .toList());
        mesh.nodes.forEach(node -> node.step(new StateInput.StorersChanged(storers)));
    }

    private Bytes32 published(Node by) {
        Bytes32 capsule = by.publish("wanted", new byte[] {1, 2, 3});
        mesh.run(60_000);
        return capsule;
    }

    private void fetch(Bytes32 capsule) {
        reader.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, answers::add));
        mesh.run(10_000);
    }

    private List<Reply.Why> refusals() {
        return answers.stream()
                .map(answer -> ((Reply.Refused<TransferInfo>) answer).why())
                .toList();
    }

    private List<Node> storersOf(Bytes32 capsule) {
        return listed.stream().filter(node -> storers.keeps(node.id(), capsule)).toList();
    }

    private List<Node> knowing(Bytes32 capsule) {
        return listed.stream()
                .filter(node -> node.capsule(capsule) instanceof Reply.Given<?>)
                .toList();
    }

    private static List<Bytes32> roots(List<Node> nodes) {
        return nodes.stream()
                .map(node -> node.roots().roots().root())
                .distinct()
                .toList();
    }

    private static byte[] manifests(List<byte[]> encoded) {
        return StreamCodec.encode(new RecordsReply(1, Records.MANIFESTS, encoded));
    }
}
