package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.onion.handshake.OnionKeyPeriod;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;

/** Node 0 builds circuits while a {@link Forger} answers in the place of other nodes. */
class ForgedRelayTest {

    private static final int NODES = 6;
    private static final int DESTINATION = 5;

    private final MiniMesh mesh = new MiniMesh(NODES, 81);
    private final Forger forger = new Forger(mesh);
    private long requests;

    private void certifyAll() {
        IntStream.range(0, NODES).forEach(mesh::certify);
        mesh.pass(2_000);
    }

    private Optional<LentCircuit> circuit() {
        mesh.give(0, new RoutingInput.Acquire(MiniMesh.asker(++requests), id(DESTINATION), Set.of()));
        mesh.pass(MiniMesh.LIMITS.acquireMillis() + 250);
        return mesh.lentTo(requests);
    }

    private List<Boolean> verifiedHops(LentCircuit circuit) {
        mesh.give(0, new RoutingInput.Describe(MiniMesh.asker(0)));
        return mesh.described(0).circuits().stream()
                .filter(it -> it.handle() == circuit.handle())
                .findFirst()
                .orElseThrow()
                .postQuantum();
    }

    private void forgeAll() {
        IntStream.range(1, NODES).forEach(forger::poseAs);
        IntStream.range(1, NODES).forEach(forger::certifyAs);
        mesh.pass(2_000);
    }

    private void assertForgerIsNoHop() {
        assertThat(circuit()).isEmpty();
        assertThat(mesh.effects(0, RoutingEffect.InstallHop.class)).isEmpty();
    }

    private List<String> refused() {
        return mesh.effects(0, RoutingEffect.Refused.class).stream()
                .map(RoutingEffect.Refused::reason)
                .toList();
    }

    @Test
    void withoutCertificatesTheForgerIsEveryHop() {
        IntStream.range(1, NODES).forEach(forger::poseAs);

        LentCircuit circuit = circuit().orElseThrow();

        mesh.assertKeysAgree(circuit.handle());
        assertThat(verifiedHops(circuit)).containsExactly(false, false, false);
    }

    @Test
    void theForgerBecomesNoHopAmongNodesThatHaveHeardOfEachOther() {
        certifyAll();
        forgeAll();

        assertThat(refused()).contains("certificate-other-key");
        assertForgerIsNoHop();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void theForgerTakesNoPositionEvenAfterItHasMadeTheTrueRecordVanish(int position) {
        certifyAll();
        NodeId victim = circuit().orElseThrow().path().hops().get(position);
        int number =
                IntStream.range(1, NODES).filter(it -> id(it).equals(victim)).sum();
        mesh.give(0, new RoutingInput.CircuitLineDown());
        mesh.give(0, new RoutingInput.RecordGone(victim));
        forger.poseAs(number);
        forger.certifyAs(number);
        mesh.forgetSeen();
        mesh.give(0, new RoutingInput.CircuitLineUp());

        for (int attempt = 0; attempt < 8; attempt++) {
            assertThat(circuit().isPresent()).isEqualTo(number != DESTINATION);
        }

        assertThat(mesh.effects(number, RoutingEffect.InstallRelay.class)).isEmpty();
        assertThat(mesh.lent(0)).noneMatch(circuit -> circuit.path().hops().contains(victim));
    }

    @Test
    void forgedRecordsAloneDoNotDisturbCircuits() {
        certifyAll();
        IntStream.range(1, NODES)
                .forEach(node -> mesh.give(
                        0,
                        new RoutingInput.RecordSeen(
                                id(node), forger.onionKeys(node).publicKey(), List.of())));

        assertThat(verifiedHops(circuit().orElseThrow())).containsExactly(true, true, true);
    }

    @Test
    void aHopWhoseRecordIsForgedIsReachedWithTheRecordThatItGivesItself() {
        certifyAll();
        NodeId last = id(DESTINATION);
        mesh.give(0, new RoutingInput.RecordGone(last));
        mesh.give(
                0,
                new RoutingInput.RecordSeen(last, forger.onionKeys(DESTINATION).publicKey(), List.of()));
        mesh.dialledRecords.put(
                last, forger.record(DESTINATION, mesh.keys.get(DESTINATION).publicKey()));

        assertThat(verifiedHops(circuit().orElseThrow())).containsExactly(true, true, true);
    }

    @Test
    void pinsOutlastARestartAndTheirCertificates() {
        certifyAll();
        mesh.setClocks(20 * OnionKeyPeriod.PERIOD_MILLIS);
        mesh.restart(0);
        mesh.certify(0);
        forgeAll();
        mesh.pass(MiniMesh.LIMITS.linkStateMillis());

        assertThat(refused()).contains("certificate-other-key");
        assertForgerIsNoHop();
    }

    @Test
    void aFirstCertificateMustHaveTheKeyThatALinkHasPinned() {
        mesh.linkPins.put(
                id(DESTINATION),
                new PostQuantumSigner(MiniMesh.key(DESTINATION), new Random(1))
                        .publicKey()
                        .hash());
        forger.certifyAs(DESTINATION);
        IntStream.range(0, DESTINATION).forEach(mesh::certify);
        mesh.pass(2_000);
        mesh.certify(DESTINATION);
        mesh.pass(2_000);

        assertThat(verifiedHops(circuit().orElseThrow())).containsExactly(true, true, true);
    }

    @Test
    void aCircuitThatWasBuiltBeforeTheFirstCertificateIsJudgedWhenThatArrives() {
        LentCircuit honest = circuit().orElseThrow();
        forger.poseAs(DESTINATION);
        mesh.give(0, new RoutingInput.Acquire(MiniMesh.asker(++requests), id(DESTINATION), Set.of()));
        LentCircuit forged = circuit().orElseThrow();
        mesh.assertKeysAgree(forged.handle());

        certifyAll();

        assertThat(mesh.destroyed()).contains(forged.handle()).doesNotContain(honest.handle());
        assertThat(verifiedHops(honest)).containsExactly(true, true, true);
    }

    @Test
    void onlyTheOperatorRemovesAPin() {
        certifyAll();
        mesh.sends = (_, _) -> false;
        mesh.give(0, new RoutingInput.Unpin(MiniMesh.asker(0), id(DESTINATION)));
        mesh.restart(0);
        mesh.pass(2_000);

        assertThat(verifiedHops(circuit().orElseThrow())).containsExactly(true, true, false);
    }
}
