package org.nonos.mesh.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.EvidenceKey;
import org.nonos.mesh.protocol.trust.EvidenceStatement;

/** An older copy of the data folder comes back, a part of it is lost, or the clock was wrong: nobody is blamed for it. */
class RestoredFolderTest {

    private static final TrustSettings SETTINGS = TrustSettings.defaults();
    private static final long MINUTE = 60_000;
    private static final long DAY = 86_400_000;

    private final long seed = System.nanoTime();
    private final Random random = new Random(seed);
    private final SimulatedMesh mesh = new SimulatedMesh(4, seed, SETTINGS, TrustLimits.defaults());
    private final SimulatedMesh.Node restored = mesh.node(0);

    RestoredFolderTest() {
        System.out.println("RestoredFolderTest seed " + seed);
        mesh.link((a, b) -> true);
    }

    /** The restored node sees something new at once, and would state it before its peers have told what it had stated. */
    @Test
    void anOlderCopyOfTheFolderContradictsNothing() {
        restored.observe(mesh.node(1).id(), EvidenceClass.GOSSIP, 30, 0);
        mesh.run(2 * MINUTE);
        List<Write> copy = restored.disk.rows();
        restored.observe(mesh.node(1).id(), EvidenceClass.GOSSIP, 30, 0);
        mesh.run(2 * MINUTE);
        restored.restartWith(copy);
        restored.observe(mesh.node(1).id(), EvidenceClass.GOSSIP, 0, 1);
        mesh.run(2 * MINUTE);

        nobodyIsBlamed("an older copy");
        assertThat(stated(mesh.node(2), EvidenceClass.GOSSIP).positives())
                .as("seed %d: its counts go on from where they were", seed)
                .isEqualTo(60);
        agree();
    }

    @Test
    void aFolderThatIsLostWithinACycleContradictsNothing() {
        long cycle = SETTINGS.cycles().lengthMillis();
        mesh.run(2 * cycle - mesh.nowMillis() % cycle);
        restored.observe(mesh.node(1).id(), EvidenceClass.GOSSIP, 30, 0);
        mesh.run(20_000);
        restored.restartWith(List.of());
        restored.observe(mesh.node(1).id(), EvidenceClass.GOSSIP, 5, 0);
        mesh.run(2 * MINUTE);

        nobodyIsBlamed("lost");
        agree();
    }

    @Test
    @Tag("slow")
    void whatOnlyAPeerKnowsThatComesLateContradictsNothingEither() {
        work(10 * MINUTE);
        List<Write> copy = restored.disk.rows();
        // One peer hears all the rest of the lost time, and is away when the copy comes back.
        mesh.link((a, b) -> a + b == 1);
        work(30 * MINUTE);
        mesh.link((a, b) -> a != 1 && b != 1);
        restored.restartWith(copy);
        work(30 * MINUTE);
        mesh.link((a, b) -> true);
        work(5 * MINUTE);
        nobodyIsBlamed("the witness comes late");
        agree();
    }

    @Test
    @Tag("slow")
    void aNodeAloneGoesOnAndIsBelievedWhenItMeetsOthers() {
        work(10 * MINUTE);
        List<Write> copy = restored.disk.rows();
        work(10 * MINUTE);
        mesh.link((a, b) -> a != 0 && b != 0);
        restored.restartWith(copy);
        restored.effects.clear();
        restored.observe(mesh.node(1).id(), EvidenceClass.PROOF, 0, 1);
        mesh.run(MINUTE + 2_000);
        assertThat(restored.effects).as("seed %d", seed).anyMatch(TrustEffect.Publish.class::isInstance);
        mesh.link((a, b) -> true);
        work(5 * MINUTE);
        nobodyIsBlamed("alone at first");
        agree();
    }

    @Test
    void countsGoOnFromWhereTheyWere() {
        restored.observe(mesh.node(1).id(), EvidenceClass.PROOF, 30, 0);
        mesh.run(MINUTE);
        restored.restartWith(List.of());
        mesh.run(MINUTE);
        restored.observe(mesh.node(1).id(), EvidenceClass.PROOF, 25, 0);
        mesh.run(2 * MINUTE);
        assertThat(stated(mesh.node(2), EvidenceClass.PROOF).positives()).isEqualTo(55);
    }

    @Test
    void aClockThatWasADayAheadAtTheLastRunHoldsNothingBack() {
        restored.setClockAhead(DAY);
        restored.restart();
        restored.observe(mesh.node(1).id(), EvidenceClass.PROOF, 30, 0);
        mesh.run(5 * MINUTE);
        restored.setClockAhead(0);
        restored.restart();
        mesh.run(MINUTE);

        assertThat(stated(mesh.node(2), EvidenceClass.PROOF).positives())
                .as("seed %d: what nobody believed is said again", seed)
                .isEqualTo(30);
        work(5 * MINUTE);
        nobodyIsBlamed("a day ahead before");
        agree();
    }

    @Test
    void clocksOfAllThatWereADayAheadHoldNothingBack() {
        mesh.nodes().forEach(node -> {
            node.setClockAhead(DAY);
            node.restart();
        });
        mesh.tellKeys();
        work(5 * MINUTE);
        mesh.nodes().forEach(node -> node.setClockAhead(0));
        restored.restart();
        mesh.run(5_000);
        mesh.tellKeys();
        restored.observe(mesh.node(1).id(), EvidenceClass.RELAY, 1_000, 0);
        mesh.run(2 * MINUTE);

        long epoch = Nodes.RINGS.cycles().cycleAt(mesh.nowMillis()) / 64;
        assertThat(mesh.nodes()).allSatisfy(node -> {
            assertThat(node.rings())
                    .as("seed %d: a ring of today is proved with", seed)
                    .anySatisfy(ring -> {
                        assertThat(ring.chosen()).isTrue();
                        assertThat(ring.epoch()).isBetween(epoch - 1, epoch + 1);
                    });
        });
        work(5 * MINUTE);
        nobodyIsBlamed("all a day ahead before");
        agree();
    }

    @Test
    @Tag("slow")
    void aClockThatIsADayBehindDoesNoHarmAndNothingLastsWhenItIsSet() {
        work(10 * MINUTE);
        restored.setClockAhead(-DAY);
        restored.restart();
        work(10 * MINUTE);
        nobodyIsBlamed("a day behind");
        restored.setClockAhead(0);
        restored.observe(mesh.node(1).id(), EvidenceClass.RELAY, 1_000, 0);
        mesh.run(2 * MINUTE);
        agree();
        nobodyIsBlamed("set again");
    }

    @Test
    @Tag("slow")
    void aClockThatIsSetWhileTheNodeRunsHoldsNothingBack() {
        for (long off : new long[] {DAY, -DAY}) {
            work(5 * MINUTE);
            restored.setClockAhead(off);
            work(5 * MINUTE);
            restored.setClockAhead(0);
            mesh.run(MINUTE);
            restored.observe(mesh.node(1).id(), EvidenceClass.PROOF, 0, 1);
            long before = stated(mesh.node(2), EvidenceClass.PROOF).negatives();
            mesh.run(2 * MINUTE);
            assertThat(stated(mesh.node(2), EvidenceClass.PROOF).negatives())
                    .as("seed %d, off by %d: others hear of it", seed, off)
                    .isEqualTo(before + 1);
            nobodyIsBlamed("off by " + off);
        }
        agree();
    }

    /** Both started from one folder; gossip brings what one says to the other and to a judge within two seconds. */
    @Test
    void twoCopiesThatRunAtOnceAreFoundByThemselvesAndByOthers() {
        work(5 * MINUTE);
        IdentityKey key = restored.key;
        List<TrustCore> copies =
                List.of(fresh(key.nodeId(), restored.disk.rows()), fresh(key.nodeId(), restored.disk.rows()));
        TrustCore judge = fresh(Nodes.id(5), List.of());
        NavigableMap<Long, List<byte[]>> onTheWay = new TreeMap<>();
        long start = mesh.nowMillis();
        long now = start;
        while (state(judge, now).contradictions() == 0) {
            assertThat(now - start).as("seed %d", seed).isLessThan(10 * MINUTE);
            now += 1_000;
            for (TrustCore copy : copies) {
                NodeId subject = mesh.node(1 + random.nextInt(3)).id();
                // With this much work, both have a statement due when a cycle begins.
                // Quieter copies may take turns, and then contradict nothing.
                int work = 100 + random.nextInt(100);
                copy.step(
                        new TrustInput.Observed(
                                List.of(new Observation(subject, EvidenceClass.GOSSIP, work, 0, "")), kept -> true),
                        now);
                for (TrustEffect effect : copy.step(new TrustInput.Tick(), now)) {
                    if (effect instanceof TrustEffect.Sign(var statement)) {
                        byte[] signature = key.sign(SignatureDomain.EVIDENCE, statement.encode());
                        for (TrustEffect then : copy.step(new TrustInput.Signed(statement, signature), now)) {
                            if (then instanceof TrustEffect.Publish(byte[] evidence)) {
                                onTheWay.computeIfAbsent(now + 1_000 + random.nextInt(1_000), at -> new ArrayList<>())
                                        .add(evidence);
                            }
                        }
                    }
                }
            }
            NavigableMap<Long, List<byte[]>> arrived = onTheWay.headMap(now, true);
            for (byte[] evidence :
                    arrived.values().stream().flatMap(List::stream).toList()) {
                for (TrustCore each : List.of(copies.get(0), copies.get(1), judge)) {
                    each.step(new TrustInput.GossipIn(evidence), now);
                }
            }
            arrived.clear();
        }
        for (TrustCore copy : copies) {
            assertThat(state(copy, now).ownContradicted()).as("seed %d", seed).isTrue();
        }
    }

    private TrustCore fresh(NodeId self, Collection<Write> disk) {
        TrustCore core = new TrustCore(
                SETTINGS,
                TrustLimits.defaults(),
                Nodes.RINGS,
                Nodes.ANY_KEY,
                new Random(random.nextLong()),
                List.copyOf(disk),
                mesh.nowMillis());
        core.step(new TrustInput.Identified(self), mesh.nowMillis());
        return core;
    }

    private static TrustState state(TrustCore core, long nowMillis) {
        return Nodes.answer(TrustInput.AskState::new, question -> core.step(question, nowMillis));
    }

    /** What that node holds of the restored one's word on node 1. */
    private EvidenceStatement stated(SimulatedMesh.Node by, EvidenceClass evidenceClass) {
        EvidenceKey key = new EvidenceKey(restored.id(), mesh.node(1).id(), evidenceClass);
        return by.disk.rows().stream()
                .filter(write -> write.table().equals(TrustTables.EVIDENCE))
                .map(write -> EvidenceSlot.decodeStored(Objects.requireNonNull(write.value()))
                        .asOptional()
                        .orElseThrow())
                .filter(slot -> slot.key().equals(key))
                .map(slot -> slot.newest().statement())
                .findFirst()
                .orElseThrow(() -> new AssertionError("seed " + seed + ": nothing heard of the restored node"));
    }

    /** All nodes see each other at work for so long. */
    private void work(long millis) {
        List<EvidenceClass> classes = List.of(EvidenceClass.PROOF, EvidenceClass.UPTIME, EvidenceClass.GOSSIP);
        long end = mesh.nowMillis() + millis;
        while (mesh.nowMillis() < end) {
            int issuer = random.nextInt(2) == 0 ? 0 : random.nextInt(4);
            int subject = (issuer + 1 + random.nextInt(3)) % 4;
            mesh.node(issuer)
                    .observe(
                            mesh.node(subject).id(),
                            classes.get(random.nextInt(classes.size())),
                            20 + random.nextInt(50),
                            0);
            mesh.run(Math.min(end - mesh.nowMillis(), 500 + random.nextInt(4_000)));
        }
    }

    private void nobodyIsBlamed(String when) {
        assertThat(mesh.nodes()).allSatisfy(node -> {
            assertThat(node.state().contradictions())
                    .as("seed %d, %s: contradictions", seed, when)
                    .isZero();
            assertThat(node.explain(restored.id()).reasons())
                    .as("seed %d, %s", seed, when)
                    .noneMatch(reason -> reason.contains(EvidenceIntake.CONTRADICTORY));
        });
    }

    private void agree() {
        mesh.run((StatementRules.QUIET_CYCLES + 2) * SETTINGS.cycles().lengthMillis());
        assertThat(mesh.roots()).as("seed %d", seed).hasSize(1);
    }
}
