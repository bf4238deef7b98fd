package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.handshake.OnionKeyCertificate;
import org.nonos.mesh.onion.handshake.OnionKeyPeriod;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;
import org.nonos.mesh.routing.CertificateMessage.Answer;
import org.nonos.mesh.routing.CertificateMessage.Held;
import org.nonos.mesh.routing.CertificateMessage.Offer;
import org.nonos.mesh.routing.CertificateMessage.Request;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.RelayPins;
import org.nonos.mesh.simulation.SimulatedDisk;

class CertificateExchangeTest {

    private static final int NODES = 6;
    private static final long WEEK = OnionKeyPeriod.PERIOD_MILLIS;

    private final MiniMesh mesh = new MiniMesh(NODES, 81);

    private static void certifyAll(MiniMesh mesh) {
        IntStream.range(0, NODES).forEach(mesh::certify);
        mesh.pass(2_000);
    }

    private static <T> List<T> sent(MiniMesh mesh, int node, Class<T> kind) {
        return mesh.effects(node, RoutingEffect.SendCertificates.class).stream()
                .map(RoutingEffect.SendCertificates::message)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    private long certificatesSent() {
        return IntStream.range(0, NODES)
                .boxed()
                .flatMap(node -> sent(mesh, node, Answer.class).stream())
                .mapToLong(answer -> answer.certificates().size())
                .sum();
    }

    private List<NodeId> askedFor() {
        return sent(mesh, 0, Request.class).stream()
                .flatMap(request -> request.held().stream())
                .map(Held::node)
                .toList();
    }

    private List<Boolean> hopsOfNewCircuit(int destination) {
        mesh.give(0, new RoutingInput.Acquire(MiniMesh.asker(1), id(destination), Set.of()));
        mesh.pass(MiniMesh.LIMITS.acquireMillis());
        long handle = mesh.lentTo(1).orElseThrow().handle();
        mesh.give(0, new RoutingInput.Describe(MiniMesh.asker(2)));
        return mesh.described(0).circuits().stream()
                .filter(it -> it.handle() == handle)
                .findFirst()
                .orElseThrow()
                .postQuantum();
    }

    private void frame(int from, CertificateMessage message) {
        mesh.give(0, new RoutingInput.FrameIn(id(from), message.number(), message.encode()));
    }

    @Test
    void eachNodeGetsEachCertificateOnceInAPeriod() {
        for (int week = 0; week < 2; week++) {
            mesh.forgetSeen();
            certifyAll(mesh);
            mesh.pass(700_000);
            assertThat(certificatesSent()).isEqualTo(NODES * (NODES - 1));
            mesh.setClocks(WEEK);
        }
    }

    @Test
    void aCircuitCostsNoRequestAndNoFurtherRoundTrip() {
        certifyAll(mesh);
        mesh.forgetSeen();

        mesh.acquire(1, 5, Set.of());

        assertThat(mesh.effects(0, RoutingEffect.ExtendOrigin.class)).hasSize(2);
        assertThat(mesh.effects(0, RoutingEffect.DialOrigin.class)).isEmpty();
        assertThat(mesh.effects(0, RoutingEffect.SendCertificates.class)).isEmpty();
    }

    @Test
    void theRequestsAreTheSameWhicheverNodeTheOriginWantsToReach() {
        assertThat(requestsWhileReaching(4)).hasSize(3).isEqualTo(requestsWhileReaching(5));
    }

    /** Only node 1 takes part, so the certificates of all others stay missing. */
    private static List<String> requestsWhileReaching(int destination) {
        MiniMesh mesh = new MiniMesh(NODES, 81);
        mesh.certify(0);
        mesh.certify(1);
        mesh.acquire(1, destination, Set.of());
        return IntStream.range(0, 120)
                .boxed()
                .flatMap(tick -> {
                    mesh.forgetSeen();
                    mesh.pass(250);
                    return sent(mesh, 0, Request.class).stream().map(request -> tick + ": " + request.held());
                })
                .distinct()
                .toList();
    }

    @Test
    void aNodeWithoutACertificateIsAClassicalHopAndIsAskedForEverMoreRarely() {
        IntStream.range(0, 5).forEach(mesh::certify);

        assertThat(hopsOfNewCircuit(5)).containsExactly(true, true, false);
        mesh.pass(1_200_000);
        assertThat(askedFor()).filteredOn(id(5)::equals).hasSizeBetween(5, 7);
    }

    @Test
    void anOriginThatHasSleptForWeeksVerifiesItsHopsAtOnce() {
        certifyAll(mesh);
        mesh.sends = (_, _) -> false;
        mesh.setClocks(6 * WEEK);
        mesh.pass(MiniMesh.LIMITS.linkStateMillis() + 2_000);

        assertThat(hopsOfNewCircuit(5)).containsExactly(true, true, true);
    }

    @Test
    void aRelayWhoseCertificateHasLapsedIsNoHopUntilItHasSignedANewOne() {
        certifyAll(mesh);
        mesh.setClocks(7 * WEEK);
        IntStream.range(0, 5).forEach(mesh::certify);
        mesh.pass(MiniMesh.LIMITS.linkStateMillis() + 2_000);

        for (long request = 10; request < 20; request++) {
            mesh.give(0, new RoutingInput.Acquire(MiniMesh.asker(request), id(4), Set.of()));
        }
        mesh.give(0, new RoutingInput.Acquire(MiniMesh.asker(20), id(5), Set.of()));
        mesh.pass(MiniMesh.LIMITS.acquireMillis() + 250);
        assertThat(mesh.lent(0)).hasSize(10).noneMatch(it -> it.path().hops().contains(id(5)));
        assertThat(mesh.refusals(0)).containsExactly("no-path");

        mesh.certify(5);
        assertThat(hopsOfNewCircuit(5)).containsExactly(true, true, true);
    }

    @Test
    void aPeerThatOffersEverythingAndDeliversNothingKeepsNoCertificateAway() {
        mesh.sends = (node, message) -> node != 1 && !(message instanceof Offer);
        mesh.certify(0);
        List<Held> all = IntStream.range(2, NODES)
                .mapToObj(node -> new Held(id(node), RelayPins.periodOf(id(node), mesh.nowMillis())))
                .toList();
        frame(1, new Offer(all));
        certifyAll(mesh);
        for (int round = 0; round < 40; round++) {
            frame(1, new Answer(List.of()));
            frame(1, new Offer(all));
            mesh.pass(250);
        }

        assertThat(sent(mesh, 0, Offer.class).stream().flatMap(offer -> offer.held().stream()))
                .containsAll(all);
    }

    @Test
    void anOfferReservesACertificateForItsPeerOnlyBriefly() {
        CertificateQueue queue = new CertificateQueue();
        Set<NodeId> peers = Set.of(id(1), id(2));
        queue.offered(id(3), id(1), 0);

        assertThat(queue.take(id(2), peers, 8, 1_999)).isEmpty();
        assertThat(queue.take(id(2), peers, 8, 2_000)).containsExactly(id(3));
    }

    @Test
    void nobodyIsAskedAboutAGuest() {
        certifyAll(mesh);
        mesh.give(
                0,
                new RoutingInput.RecordSeen(
                        id(9), mesh.keys.get(1).publicKey(), List.of(), Capability.bits(Set.of(Capability.GUEST))));
        mesh.give(0, new RoutingInput.RecordSeen(id(10), mesh.keys.get(1).publicKey(), List.of()));
        mesh.pass(700_000);

        assertThat(askedFor()).contains(id(10)).doesNotContain(id(9));
    }

    @Test
    void aPeerGetsNoMoreThanANewcomerNeeds() {
        certifyAll(mesh);
        mesh.pass(5_000);
        mesh.forgetSeen();

        for (int request = 0; request < 2 * CertificateFetcher.BURST; request++) {
            frame(1, new Request(List.of(new Held(id(2), 0))));
        }

        assertThat(certificatesSent()).isEqualTo(CertificateFetcher.BURST);
    }

    @Test
    void aFloodOfCertificatesEvictsNoPinAndLeavesRoomForPeers() {
        Nodes nodes = new Nodes(id(0), 100);
        RelayPins pins = new RelayPins(nodes, new SimulatedDisk(0), 4);
        long now = mesh.nowMillis();
        IntStream.of(4, 5, 6).forEach(peer -> nodes.linkUp(id(peer), "127.0.0.1:" + peer));

        for (int node = 1; node <= 6; node++) {
            OnionKeyCertificate certificate = OnionKeyCertificate.sign(
                    MiniMesh.key(node),
                    new PostQuantumSigner(MiniMesh.key(node), new Random(1)),
                    RelayPins.periodOf(id(node), now),
                    _ -> new byte[1]);
            if (pins.refusal(certificate, now).isEmpty()) {
                pins.add(certificate);
            }
        }
        pins.sweep(Clocks.at(now + 52 * WEEK));
        assertThat(IntStream.rangeClosed(1, 6).filter(node -> pins.isPinned(id(node))))
                .containsExactly(1, 2, 4, 5);

        pins.sweep(Clocks.at(now + 53 * WEEK));
        assertThat(pins.hasRoomFor(id(3))).isTrue();
    }
}
