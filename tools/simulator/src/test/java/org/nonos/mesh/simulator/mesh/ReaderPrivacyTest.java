package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;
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

/** Whole nodes: one reads a capsule without listing it, meets a lying holder, and is compared with those that read nothing. */
@Tag("slow")
class ReaderPrivacyTest {

    private static final long SEED = 34;
    /** The read must outlast the 5 s after which circuits report their use. */
    private static final int CAPSULE_BYTES = 24 << 20;

    private final VirtualTime time = new VirtualTime();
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
                    .containsOnly("offers true", "penalises planted of a hostile peer");
        });
    }

    private void inMesh(int nodes, PlantedFault fault, Consumer<Bytes32> test) {
        Cryptography.STAND_IN.within(() -> {
            SplittableRandom random = new SplittableRandom(SEED);
            MeshSettings settings = new MeshSettings(
                    ProofCycles.ofSeconds(60), 0, fault, Cryptography.STAND_IN, RadiusRule.ALWAYS_ZERO, 4_096);
            population = new Population(
                    new RunPlan(nodes, 0, SEED, 0, 0, 0, settings, Scenario.NONE),
                    time,
                    new SimulatedNetwork(time, random.split(), 0),
                    random);
            time.passMillis(population.join(nodes - 1, Conduct.HONEST));
            liar = population.join(Conduct.LYING);
            time.passMillis(300_000);
            publisher = population.all().getFirst();
            reader = population.honest(0).stream()
                    .filter(node -> node != publisher && node.isLinked(liar.id()))
                    .findFirst()
                    .orElseThrow();
            test.accept(publish(CAPSULE_BYTES));
            return true;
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
        Set<String> traits = traits(reader, capsule);
        population.honest(0).stream()
                .filter(node -> node != reader && node != publisher)
                .forEach(node -> traits.removeAll(traits(node, capsule)));
        return traits;
    }

    /** What the liar can see of a node, or measure. */
    private Set<String> traits(SimulatedNode node, Bytes32 capsule) {
        Set<String> traits = new TreeSet<>();
        node.stated()
                .forEach((key, statement) -> traits.add(
                        (statement.negatives() > 0 ? "complains of " : "vouches for ") + key.evidenceClass()));
        node.penalties().keySet().forEach(reason -> traits.add("penalises " + reason));
        traits.add("admits the liar " + node.admits(liar));
        traits.add(
                "gossip tier of the liar " + node.program().scoreOf(liar.id()).tier());
        traits.add("rings " + new TreeSet<>(node.program().prover().rings()));
        traits.add("offers " + holders(liar, capsule).contains(node.id()));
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
