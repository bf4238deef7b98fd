package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.mirror.MirrorResponder;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.reader.LookupMode;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.LegInfo;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.RootsInfo;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;
import org.nonos.mesh.zone.ZoneId;
import org.nonos.mesh.zone.ZoneLink;

/** Whole nodes: one reads a zone, or a capsule without listing it, from a hostile holder, and is compared with those that read nothing. */
@Tag("slow")
class ReaderPrivacyTest {

    private static final int ZONE_BYTES = 2_500_000;
    /** The read must outlast the 5 s after which circuits report their use. */
    private static final int CAPSULE_BYTES = 24 << 20;

    private TappedMesh mesh;
    private VirtualTime time;
    private Population population;
    private SimulatedNode publisher;
    private SimulatedNode liar;
    private SimulatedNode reader;

    @ParameterizedTest
    @ValueSource(ints = {6, 26})
    void aReaderLooksLikeAnyOtherNodeAndStillAvoidsTheLiarAfterARestart(int nodes) {
        inMesh(nodes, PlantedFault.NONE, capsule -> {
            assertThat(read(capsule, true).progress().refusedShards()).isPositive();
            assertThat(traitsOfTheReaderAlone(capsule)).isEmpty();

            population.stopFor(reader, 1_000);
            time.passMillis(120_000);
            assertThat(read(publish(200_000), true).legs())
                    .extracting(LegInfo::holder)
                    .containsOnly(publisher.id());
        });
    }

    @Test
    void aPlantedLeakOfTheTallyIsCaught() {
        inMesh(6, PlantedFault.PUBLIC_TALLY, capsule -> {
            read(capsule, true);
            assertThat(traitsOfTheReaderAlone(capsule))
                    .contains("complains of PROOF", "vouches for RELAY", "gossip tier of the liar 7");

            RunResult result = new RunResult(reader.network().gossip());
            new Inspection(population, time, result).compareViews();
            assertThat(result.broken()).contains(Invariant.DISCREET);
        });
    }

    @Test
    void aPlantedPenaltyAndAnOfferAreCaught() {
        inMesh(6, PlantedFault.NONE, capsule -> {
            read(capsule, false);
            reader.penalise(liar.id(), "planted", 20);

            assertThat(traitsOfTheReaderAlone(capsule))
                    .containsOnly("offers true", "lacks: offers false", "penalises planted of a hostile peer");
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 26})
    void aZonesReaderLooksLikeAnyOtherNodeUntilItServesWhatItHasRead(int nodes) {
        withLiar(nodes, PlantedFault.NONE, () -> {
            OwnedZone zone = readZone();
            assertThat(traitsOfTheReaderAlone(node -> traits(node, zone))).isEmpty();

            mesh.call(reader, roles -> roles.seed(ZoneLink.to(zone.address()), Optional.empty()));
            reader.program().zones().run(reader.program().zones().roles()::tick);
            time.passMillis(60_000);
            assertThat(traitsOfTheReaderAlone(node -> traits(node, zone))).contains("serves a chunk true");
        });
    }

    @Test
    void aPlantedDirectCircuitGivesAZonesReaderAway() {
        withLiar(6, PlantedFault.NONE, () -> {
            mesh.purposeOf = (_, request) ->
                    request.purpose() == CircuitPurpose.MIRROR ? CircuitPurpose.DIRECT : request.purpose();
            OwnedZone zone = readZone();

            assertThat(traitsOfTheReaderAlone(node -> traits(node, zone))).contains("brings all requests true");
        });
    }

    /** The liar is its mirror. Several reads, so that no relay is on all their circuits by chance. */
    private OwnedZone readZone() {
        OwnedZone zone = mesh.share(publisher, liar, ZONE_BYTES);
        for (int i = 0; i < 3; i++) {
            assertThat(mesh.read(reader, zone, LookupMode.SINGLE)).isEqualTo(ZONE_BYTES);
        }
        time.passMillis(300_000);
        return zone;
    }

    private void inMesh(int nodes, PlantedFault fault, Consumer<Bytes32> test) {
        withLiar(nodes, fault, () -> test.accept(publish(CAPSULE_BYTES)));
    }

    private void withLiar(int nodes, PlantedFault fault, Runnable test) {
        TappedMesh.run(nodes - 1, 0, fault, started -> {
            mesh = started;
            time = mesh.time;
            population = mesh.population;
            liar = population.join(Conduct.LYING);
            time.passMillis(300_000);
            publisher = population.all().getFirst();
            reader = population.honest(0).stream()
                    .filter(node -> node != publisher && node.isLinked(liar.id()))
                    .findFirst()
                    .orElseThrow();
            test.run();
        });
    }

    /** The liar becomes its second holder. */
    private Bytes32 publish(int bytes) {
        Reply<CapsuleInfo> reply =
                await(answer -> publisher.program().state().publish("bait", new byte[bytes], answer));
        Bytes32 capsule = given(reply).manifest().capsuleId();
        time.passMillis(20_000);
        liar.program().state().fetch(capsule, _ -> {});
        time.passMillis(60_000);
        assertThat(holders(reader, capsule)).contains(liar.id());
        return capsule;
    }

    private TransferInfo read(Bytes32 capsule, boolean unlisted) {
        reader.program().state().tell(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, unlisted, _ -> true));
        time.passMillis(300_000);
        List<TransferInfo> all = await(answer -> reader.program().state().ask(StateInput.AskTransfers::new, answer));
        assertThat(all.getFirst().state()).isEqualTo(TransferState.DONE);
        return all.getFirst();
    }

    private Set<String> traitsOfTheReaderAlone(Bytes32 capsule) {
        return traitsOfTheReaderAlone(node -> {
            Set<String> traits = traits(node);
            traits.add("offers " + holders(liar, capsule).contains(node.id()));
            return traits;
        });
    }

    /** What no bystander has, and what it lacks that all of them have. */
    private Set<String> traitsOfTheReaderAlone(Function<SimulatedNode, Set<String>> traits) {
        Set<String> own = traits.apply(reader);
        List<Set<String>> others = population.honest(0).stream()
                .filter(node -> node != reader && node != publisher)
                .map(traits)
                .toList();
        return Stream.concat(
                        own.stream().filter(trait -> others.stream().noneMatch(it -> it.contains(trait))),
                        others.getFirst().stream()
                                .filter(trait ->
                                        !own.contains(trait) && others.stream().allMatch(it -> it.contains(trait)))
                                .map(trait -> "lacks: " + trait))
                .collect(Collectors.toSet());
    }

    /** The mirror also asks each node for the zone, and notes over which links the reader's requests come. */
    private Set<String> traits(SimulatedNode node, OwnedZone zone) {
        ZoneId id = zone.head().zone();
        MirrorResponder responder = node.program().zones().roles().responder();
        Set<String> traits = traits(node);
        traits.add("has the head without being a directory "
                + (responder.answer(new ZoneRequest.GetHead(id, Bytes32.ZERO)) instanceof ZoneReply.Head
                        && !publisher.program().zones().ring().directories(id).contains(node.id())));
        traits.add("serves a chunk "
                + (responder.answer(new ZoneRequest.GetChunk(
                                id, new ChunkId(zone.head().packs().getFirst(), 0)))
                        instanceof ZoneReply.Chunk));
        traits.add("brings all requests "
                + mesh.circuits.stream()
                        .filter(it -> it.origin() == reader && it.purpose() == CircuitPurpose.MIRROR)
                        .map(it -> it.hops().size() == 1
                                ? reader.id()
                                : it.hops().get(it.hops().size() - 2))
                        .allMatch(node.id()::equals));
        return traits;
    }

    /** What the liar can see of a node, or measure. */
    private Set<String> traits(SimulatedNode node) {
        Set<String> traits = new TreeSet<>();
        node.stated()
                .forEach((key, statement) -> traits.add(
                        (statement.negatives() > 0 ? "complains of " : "vouches for ") + key.evidenceClass()));
        node.penalties().keySet().forEach(reason -> traits.add("penalises " + reason));
        traits.add("admits the liar " + node.admits(liar));
        traits.add(
                "gossip tier of the liar " + node.program().scoreOf(liar.id()).tier());
        traits.add("rings " + new TreeSet<>(node.program().prover().rings()));

        RootsInfo roots = await(answer -> node.program().state().ask(StateInput.AskRoots::new, answer));
        traits.add("state root " + roots.roots().root());
        return traits;
    }

    private List<NodeId> holders(SimulatedNode at, Bytes32 capsule) {
        Reply<CapsuleInfo> reply = await(answer -> at.program().state().ask(capsule, answer));
        return given(reply).holders();
    }

    private static <A> A given(Reply<A> reply) {
        return ((Reply.Given<A>) reply).answer();
    }

    private <A> A await(Consumer<Consumer<A>> question) {
        List<A> answers = new ArrayList<>();
        question.accept(answers::add);
        time.passMillis(20);
        return answers.getFirst();
    }
}
