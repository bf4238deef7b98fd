package org.nonos.mesh.rendezvous;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.onionservice.ClientKey;
import org.nonos.mesh.protocol.onionservice.DescriptorRing;
import org.nonos.mesh.rendezvous.RendezvousMesh.Node;
import org.nonos.mesh.rendezvous.RendezvousMesh.Sent;
import org.nonos.mesh.rendezvous.ServiceRequest.Await;
import org.nonos.mesh.rendezvous.ServiceRequest.Establish;
import org.nonos.mesh.rendezvous.ServiceRequest.Fetch;
import org.nonos.mesh.rendezvous.ServiceRequest.Introduce;
import org.nonos.mesh.rendezvous.ServiceRequest.Join;
import org.nonos.mesh.rendezvous.ServiceRequest.Publish;

/** Visits where nodes are dead but still listed, and where many come at once. */
class ChurnAndLoadTest {

    private static final long SEED = 38;
    private static final long TIMEOUT_MILLIS = 30_000;
    private static final ExposedService SERVICE = new ExposedService("0123456789abcdef", false, 80, 8080, List.of());

    private final RendezvousMesh mesh = new RendezvousMesh(SEED, 2);
    private final Node host = mesh.nodes.getFirst();
    private final Node visitor = mesh.nodes.getLast();
    private final IdentityKey key = ServiceKeys.ofService(host.identity, SERVICE);
    private final List<ConnectResult> results = new ArrayList<>();

    private void exposeAmong(int nodes) {
        mesh.grow(nodes - mesh.nodes.size());
        host.host.loop.tell(new HostInput.Expose(SERVICE, key));
        mesh.time.passMillis(4_000);
    }

    private void visit(int count, long gapMillis, IntFunction<String> isolation) {
        ServiceAddress address = ServiceKeys.address(key);
        ClientKey own = ServiceKeys.ofClient(visitor.identity, address);
        for (int i = 0; i < count; i++) {
            visitor.client.loop.tell(new ClientInput.Connect(
                    address, own, 80, isolation.apply(i), Set.of(), TIMEOUT_MILLIS, results::add));
            mesh.time.passMillis(gapMillis);
        }
        mesh.time.passMillis(TIMEOUT_MILLIS + RendezvousMesh.TICK_MILLIS);
        assertThat(results).hasSize(count);
        assertThat(visitor.client.streamsHeld()).isZero();
    }

    private void assertAllConnect(int count, long gapMillis, IntFunction<String> isolation) {
        visit(count, gapMillis, isolation);
        assertThat(results.stream()
                        .filter(ConnectResult.Connected.class::isInstance)
                        .count())
                .as("connected, seed " + SEED)
                .isEqualTo(count);
        assertThat(host.served.size()).as("served").isEqualTo(count);
    }

    private List<StreamRoute> circuits(Class<? extends ServiceRequest> kind) {
        return mesh.sent(kind).stream().map(Sent::route).distinct().toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 30})
    @Tag("slow")
    void twoHundredSimultaneousConnectionsShareOneSearchAndTheirCircuits(int nodes) {
        exposeAmong(nodes);
        assertAllConnect(200, 0, _ -> "browser");
        assertThat(mesh.sent(Fetch.class)).hasSize(2);
        assertThat(circuits(Await.class)).hasSize(1);
        assertThat(circuits(Introduce.class)).hasSize(1);
        assertThat(circuits(Join.class)).hasSize(1);
    }

    @Test
    void connectionsThatWaitForASearchShareItsFailure() {
        visit(200, 0, _ -> "browser");
        assertThat(results).allMatch(RequestFailure.class::isInstance);
        assertThat(mesh.sent(Fetch.class).size()).isEqualTo(2);
    }

    @Test
    @Tag("slow")
    void sixHundredVisitsAMinuteAreServedForOverFiveMinutes() {
        exposeAmong(3);
        assertAllConnect(3_100, 100, i -> "visitor" + i / 10);
    }

    @Test
    @Tag("slow")
    void visitsSucceedWithAThirdOfTheNodesDead() {
        exposeAmong(30);
        mesh.nodes.subList(20, 30).forEach(node -> node.machine.kill());
        assertAllConnect(100, 500, i -> "visitor" + i);
    }

    @Test
    void oneIntroductionPointThatAnswersIsEnough() {
        exposeAmong(10);
        NodeId alive = circuits(Establish.class).getFirst().node();
        mesh.lost = sent ->
                sent.request() instanceof Introduce && !sent.route().node().equals(alive);
        assertAllConnect(10, 500, i -> "visitor" + i);
    }

    @Test
    void anIntroductionThatIsAcknowledgedAndDroppedIsRepeatedElsewhere() {
        exposeAmong(10);
        mesh.passedOn = frame -> mesh.sent(Introduce.class).size() == 1 ? List.of() : List.of(frame);
        assertAllConnect(1, 0, _ -> "visitor");
        assertThat(circuits(Introduce.class)).hasSize(2);
        assertThat(mesh.sent(Await.class)).hasSize(1);
    }

    @Test
    void aRendezvousPointThatTheServiceCannotReachIsReplaced() {
        exposeAmong(10);
        mesh.lost = sent -> sent.request() instanceof Join
                && sent.route().node().equals(circuits(Await.class).getFirst().node());
        assertAllConnect(1, 0, _ -> "visitor");
        assertThat(mesh.sent(Introduce.class).size()).isGreaterThan(2);
        assertThat(mesh.sent(Join.class).size()).as("one for each cookie").isEqualTo(2);
    }

    @Test
    void deadDirectoriesHaveSubstitutesAndAreRarelyTriedAgain() {
        mesh.lost = sent -> (sent.request() instanceof Publish || sent.request() instanceof Fetch)
                && circuits(Publish.class).stream()
                        .limit(DescriptorRing.DIRECTORIES)
                        .anyMatch(route -> route.node().equals(sent.route().node()));
        exposeAmong(30);
        mesh.time.passMillis(1_200_000);
        assertAllConnect(1, 0, _ -> "visitor");
        assertThat(mesh.sent(Publish.class).size()).isLessThan(20 * DescriptorRing.DIRECTORIES);
    }

    @Test
    void aSilentNodeDelaysANewServiceByFourSeconds() {
        mesh.lost = sent -> sent.request() instanceof Establish
                && mesh.sent(Establish.class).size() == 1;
        exposeAmong(10);
        mesh.time.passMillis(4_000);
        assertThat(host.reachability.getLast())
                .isEqualTo(new HostEffect.Reachability(SERVICE.id(), 3, DescriptorRing.DIRECTORIES));
        assertThat(host.host.streamsHeld()).isEqualTo(3);
    }

    @Test
    void slowRelaysAreRarelyRendezvousPoints() {
        exposeAmong(20);
        Map<NodeId, Double> slow =
                mesh.nodes.stream().limit(10).collect(Collectors.toMap(node -> node.id, _ -> 1.0 / 16));
        visitor.client.loop.tell(new ClientInput.SlowRelays(slow));

        assertAllConnect(40, 500, i -> "visitor" + i);

        assertThat(circuits(Await.class))
                .filteredOn(route -> slow.containsKey(route.node()))
                .hasSizeLessThan(8);
    }

    @Test
    void aNonRelayIsNoRendezvousPoint() {
        exposeAmong(10);
        Set<NodeId> nonRelays =
                mesh.nodes.stream().limit(8).map(node -> node.id).collect(Collectors.toSet());
        visitor.client.loop.tell(new ClientInput.NonRelays(nonRelays));
        assertAllConnect(20, 500, i -> "visitor" + i);
        assertThat(circuits(Await.class)).noneMatch(route -> nonRelays.contains(route.node()));
    }
}
