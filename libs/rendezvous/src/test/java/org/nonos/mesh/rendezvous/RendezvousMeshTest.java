package org.nonos.mesh.rendezvous;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.onionservice.ClientKey;
import org.nonos.mesh.protocol.onionservice.DescriptorRing;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.ConnectResult.Connected;
import org.nonos.mesh.rendezvous.HostEffect.Purpose;
import org.nonos.mesh.rendezvous.HostEffect.Reachability;
import org.nonos.mesh.rendezvous.RendezvousMesh.Node;
import org.nonos.mesh.rendezvous.RendezvousMesh.Sent;
import org.nonos.mesh.rendezvous.ServiceRequest.Await;
import org.nonos.mesh.rendezvous.ServiceRequest.Establish;
import org.nonos.mesh.rendezvous.ServiceRequest.Fetch;
import org.nonos.mesh.rendezvous.ServiceRequest.Introduce;
import org.nonos.mesh.rendezvous.ServiceRequest.Join;
import org.nonos.mesh.rendezvous.ServiceRequest.Publish;

/** Service, client and relays together, with real cryptography, in virtual time. */
class RendezvousMeshTest {

    private static final String ID = "0123456789abcdef";
    private static final long MINUTE = 60_000;
    private static final long PATIENCE_MILLIS = 30_000;

    private final RendezvousMesh mesh = new RendezvousMesh(20_261_225, 10);
    private final Node server = mesh.nodes.getFirst();
    private final Node caller = mesh.nodes.getLast();
    private final IdentityKey key = ServiceKeys.ofService(server.identity, service());
    private ServiceAddress address = ServiceKeys.address(key);
    private final ClientKey callerKey = ServiceKeys.ofClient(caller.identity, address);
    private final List<ConnectResult> results = new ArrayList<>();
    private long tookMillis;

    private static ExposedService service(Bytes32... clients) {
        return new ExposedService(ID, false, 80, 8080, List.of(clients));
    }

    private void expose(Bytes32... clients) {
        server.host.loop.tell(new HostInput.Expose(service(clients), key));
        mesh.time.passMillis(4_000);
    }

    private void beginToConnect(int port, String isolation, Set<NodeId> avoid) {
        long fromMillis = mesh.time.nowMillis();
        caller.client.loop.tell(
                new ClientInput.Connect(address, callerKey, port, isolation, avoid, PATIENCE_MILLIS, result -> {
                    tookMillis = mesh.time.nowMillis() - fromMillis;
                    return results.add(result);
                }));
    }

    /** Whatever happens, there is one answer, in time, and no stream is left behind. */
    private ConnectResult connect(int port, String isolation, Set<NodeId> avoid) {
        beginToConnect(port, isolation, avoid);
        mesh.time.passMillis(PATIENCE_MILLIS + RendezvousMesh.TICK_MILLIS);
        assertThat(results).hasSize(1);
        assertThat(caller.client.streamsHeld()).isZero();
        return results.removeFirst();
    }

    private ConnectResult connect() {
        return connect(80, "program", Set.of());
    }

    private void assertConnects() {
        assertThat(connect()).isInstanceOf(Connected.class);
    }

    private void assertFails(EndReason reason, String words) {
        assertThat(connect()).isInstanceOfSatisfying(RequestFailure.class, failure -> {
            assertThat(failure.reason()).isEqualTo(reason);
            assertThat(failure.sentence()).contains(words);
        });
    }

    private List<NodeId> asked(Class<? extends ServiceRequest> kind) {
        return mesh.sent(kind).stream().map(sent -> sent.route().node()).toList();
    }

    @Test
    void aPostQuantumAddressLeadsToItsService() {
        expose();
        address = ServiceKeys.postQuantumAddress(key);

        assertConnects();
    }

    /** Whoever has the service's Ed25519 key but not its seed has another ML-KEM key, and is in the position of this server. */
    @Test
    void aServiceWithoutTheNamedKeyIsNotEvenIntroducedToAlthoughItsPlainAddressHasJustWorked() {
        expose();
        assertConnects();
        int introductions = mesh.sent(Introduce.class).size();
        address = address.boundTo(
                ServiceKeys.postQuantumAddress(caller.identity).postQuantumKey().orElseThrow());

        assertFails(EndReason.FAILED, "lacks the post-quantum key");
        assertThat(mesh.sent(Introduce.class)).hasSize(introductions);
    }

    /** A forged descriptor may pair the true ML-KEM key with the forger's X25519 key. */
    @Test
    void copyingTheNamedKeyIntoADescriptorDoesNotLetAForgerAnswer() {
        OnionKeys forged = ServiceKeys.handshakeKeys(caller.identity);
        byte[] published = ServiceKeys.handshakeKeys(key).publicKey();
        System.arraycopy(forged.publicKey(), 0, published, 0, OnionKeys.POINT_BYTES);
        CircuitHandshake handshake = new CircuitHandshake(new Random(1)::nextBytes);
        byte[] none = new byte[0];
        byte[] request = handshake
                .begin(forged.nodeId(), published, none, none)
                .asOptional()
                .orElseThrow()
                .request();

        assertThat(ServiceKeys.fits(ServiceKeys.postQuantumAddress(key), published))
                .isTrue();
        assertThat(handshake
                        .answer(request, forged, List.of(none), Decoded::ok, 32)
                        .refusalCode())
                .isEqualTo("handshake-authentication");
    }

    private static boolean opens(SealedRecords from, SealedRecords to) {
        byte[] record = from.seal(new byte[] {7}, 0, 1);
        return to.open(Arrays.copyOfRange(record, 2, record.length)).isOk();
    }

    @Test
    void pointsWhoseCircuitsDrainAreRenewedAtOnceWithTheirKeys() {
        expose();
        List<RendezvousMesh.Sent> before = mesh.sent(ServiceRequest.Establish.class);

        before.forEach(
                it -> server.host.loop.tell(new HostInput.Draining(it.stream().number())));
        mesh.time.passMillis(1_000);

        assertThat(mesh.sent(ServiceRequest.Establish.class).stream()
                        .skip(before.size())
                        .map(RendezvousMesh.Sent::request))
                .containsExactlyElementsOf(
                        before.stream().map(RendezvousMesh.Sent::request).toList());
        assertThat(before).hasSize(3).noneMatch(it -> it.stream().isHeld());
        assertConnects();
    }

    @Test
    void clientAndServiceAgreeOnAKeyForEachDirection() {
        expose();
        assertThat(server.reachability.getLast()).isEqualTo(new Reachability(ID, 3, DescriptorRing.DIRECTORIES));
        assertThat(asked(Establish.class)).hasSize(3).doesNotHaveDuplicates();
        assertThat(connect()).isInstanceOfSatisfying(Connected.class, client -> {
            RecordKeys service = server.served.getLast().keys();
            assertThat(opens(client.keys().sending(), service.receiving())).isTrue();
            assertThat(opens(service.sending(), client.keys().receiving())).isTrue();
            assertThat(opens(service.sending(), service.receiving())).isFalse();
        });
    }

    @Test
    void everyNodeBecomesAnIntroductionPointTheHostToo() {
        for (int i = 0; i < 25; i++) {
            expose();
        }

        assertThat(Set.copyOf(asked(Establish.class))).hasSameSizeAs(mesh.nodes);
    }

    @Test
    @Tag("slow")
    void everyOtherNodeBecomesARendezvousPointTheClientToo() {
        for (int i = 0; i < 60; i++) {
            if (i % 10 == 0) {
                expose();
            }
            assertThat(connect(80, "program" + i, Set.of())).isInstanceOf(Connected.class);
        }

        assertThat(asked(Join.class)).contains(caller.id, server.id);
    }

    @Test
    void pointsDrawnAmongFewNodesAreReplacedOneAtATime() {
        expose();
        mesh.grow(10);
        server.reachability.clear();

        mesh.time.passMillis(30 * MINUTE);

        assertThat(mesh.sent(Establish.class).stream().map(Sent::request).distinct())
                .hasSize(6);
        assertThat(server.reachability).allMatch(told -> told.introductionPoints() >= 2);
        assertConnects();
    }

    @Test
    void eachRequestTellsRoutingItsPurpose() {
        expose();
        assertConnects();

        assertThat(mesh.sent.stream().map(Sent::purpose).distinct())
                .containsExactly(
                        CircuitPurpose.SERVICE_INTRODUCTION,
                        CircuitPurpose.DIRECTORY,
                        CircuitPurpose.CLIENT_RENDEZVOUS,
                        CircuitPurpose.CLIENT_INTRODUCTION,
                        CircuitPurpose.SERVICE_RENDEZVOUS);
        assertThat(mesh.sent)
                .allSatisfy(sent -> assertThat(sent.route().hostedService())
                        .isEqualTo(
                                switch (sent.request()) {
                                    case Establish _, Publish _, Join _ -> ID;
                                    default -> "";
                                }));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void aRendezvousIsMultiplexedOnlyIfBothEndsCan(boolean client, boolean service) {
        server.host.loop.tell(new HostInput.Expose(service(), key, service));
        mesh.time.passMillis(4_000);
        caller.client.loop.tell(new ClientInput.Connect(
                address, callerKey, 80, "program", Set.of(), PATIENCE_MILLIS, client, results::add));
        mesh.time.passMillis(4_000);

        assertThat(results).singleElement().hasFieldOrPropertyWithValue("multiplexed", client && service);
        assertThat(server.served.getLast().multiplexed()).isEqualTo(client && service);
    }

    @Test
    void eachCircuitIsBuiltDuringTheStepBeforeItsUse() {
        mesh.grow(90);
        expose();
        assertConnects();

        Sent await = mesh.sent(Await.class).getFirst();
        assertThat(caller.preparedAtMillis)
                .containsEntry(await.route(), mesh.sent(Fetch.class).getFirst().atMillis())
                .containsEntry(mesh.sent(Introduce.class).getFirst().route(), await.atMillis());
    }

    @Test
    void thePortSaysWhatTheClientComesFor() {
        expose();
        List.of(80, ServiceGreeting.JOIN_PORT, 81).forEach(port -> connect(port, "program", Set.of()));
        assertThat(server.served)
                .extracting(HostEffect.Serve::purpose)
                .containsExactly(Purpose.CONNECTION, Purpose.FURTHER_LEG, Purpose.UNKNOWN_PORT);
    }

    @Test
    void whatWasFoundServesOneProgramForFiveMinutes() {
        expose();
        assertConnects();
        mesh.sent.clear();
        assertConnects();
        assertThat(mesh.sent(Fetch.class)).isEmpty();
        assertThat(tookMillis)
                .as("await, introduce, and join with the reply: two ways each")
                .isEqualTo(6 * RendezvousMesh.TRAVEL_MILLIS);
        connect(80, "another", Set.of());
        assertThat(mesh.sent(Fetch.class)).isNotEmpty();
        mesh.time.passMillis(4 * MINUTE);
        mesh.sent.clear();
        assertConnects();
        assertThat(mesh.sent(Fetch.class)).isNotEmpty();
    }

    @Test
    void stagesAndProgramsShareNoCircuitAndNoRendezvousIsAtAnIntroductionPoint() {
        expose();
        for (int i = 0; i < 12; i++) {
            connect(80, "program" + i, Set.of(server.id));
        }
        assertThat(mesh.sent)
                .extracting(sent -> sent.route().node() + sent.route().isolation())
                .doesNotHaveDuplicates();
        assertThat(asked(Await.class)).hasSize(12).doesNotContainAnyElementsOf(asked(Establish.class));
        assertThat(mesh.sent(Await.class)).allMatch(sent -> sent.route().avoid().equals(Set.of(server.id)));
    }

    @Test
    void pointsAreRenewedWithTheirKeysAndWithoutAGap() {
        expose();
        server.reachability.clear();
        mesh.time.passMillis(9 * MINUTE);
        assertThat(mesh.sent(Establish.class)).hasSize(9);
        assertThat(mesh.sent(Establish.class).stream().map(Sent::request).distinct())
                .hasSize(3);
        assertThat(mesh.sent(Publish.class)).hasSize(DescriptorRing.DIRECTORIES);
        assertThat(server.reachability).isEmpty();
        assertThat(server.host.streamsHeld()).isEqualTo(3);
    }

    @Test
    void aPointWhoseRenewalFailsGoesOnServing() {
        expose();
        mesh.lost = sent -> sent.request() instanceof Establish;
        mesh.time.passMillis(6 * MINUTE);
        assertThat(mesh.sent(Establish.class)).hasSizeGreaterThan(6);
        assertConnects();
    }

    @Test
    void lostPointsAreReplacedAndAClientThatKnewThemLooksAgain() {
        expose();
        assertConnects();
        mesh.sent(Establish.class).forEach(sent -> sent.stream().cut());
        assertThat(server.reachability.getLast().introductionPoints()).isZero();
        mesh.time.passMillis(4_000);
        mesh.sent.clear();
        assertConnects();
        assertThat(mesh.sent(Introduce.class))
                .as("three that have gone, and a new one")
                .hasSize(4);
    }

    @Test
    void silentNodesAreAskedOnceARound() {
        mesh.nodes.subList(1, 7).forEach(node -> node.machine.kill());
        expose();
        mesh.time.passMillis(3 * MINUTE);
        assertThat(asked(Establish.class)).hasSizeGreaterThan(3).doesNotHaveDuplicates();
        assertThat(server.reachability.getLast().introductionPoints()).isEqualTo(3);
    }

    @Test
    void directoriesThatMissedADescriptorOrAreNewGetIt() {
        mesh.lost = sent -> sent.request() instanceof Publish;
        expose();
        mesh.lost = sent -> false;
        mesh.sent.clear();
        mesh.time.passMillis(MINUTE);
        assertThat(asked(Publish.class)).hasSize(DescriptorRing.DIRECTORIES);
        mesh.grow(30);
        mesh.time.passMillis(MINUTE);
        assertThat(asked(Publish.class))
                .hasSizeGreaterThan(DescriptorRing.DIRECTORIES)
                .doesNotHaveDuplicates();
        assertConnects();
    }

    @Test
    @Tag("slow")
    void aServiceIsReachedEveryHourAcrossAChangeOfPeriod() {
        caller.machine.moveClock(2 * MINUTE);
        expose();
        for (int hour = 0; hour < 16; hour++) {
            mesh.time.passMillis(59 * MINUTE);
            assertConnects();
        }
    }

    @Test
    void onlyNamedClientsAreLetIn() {
        expose(callerKey.publicKey());
        assertConnects();
        expose(ServiceKeys.ofClient(server.identity, address).publicKey());
        assertFails(EndReason.FAILED, "only clients whose keys it knows");
    }

    @Test
    void aServiceWithdrawnAtAnyMomentLeavesNothingBehind() {
        for (long millis = 2_000; millis <= 3_200; millis += RendezvousMesh.TRAVEL_MILLIS) {
            server.host.loop.tell(new HostInput.Expose(service(), key));
            mesh.time.passMillis(millis);
            server.host.loop.tell(new HostInput.Withdraw(ID));
            assertThat(server.host.streamsHeld()).isZero();
            mesh.sent.clear();
            mesh.time.passMillis(MINUTE - millis);
            assertThat(mesh.sent).isEmpty();
        }
        assertFails(EndReason.FAILED, "no introduction point could reach");
    }

    @Test
    void silenceAtAnyStageEndsWhenTimeIsOver() {
        expose();
        for (Class<?> stage : List.of(Await.class, Introduce.class, Join.class)) {
            mesh.lost = sent -> stage.isInstance(sent.request());
            assertFails(EndReason.TIMEOUT, "no answer arrived in time");
            assertThat(tookMillis).isGreaterThanOrEqualTo(PATIENCE_MILLIS);
            // The service was called again until the end.
            mesh.time.passMillis(PATIENCE_MILLIS);
            assertThat(server.host.streamsHeld()).isEqualTo(3);
        }
    }

    @Test
    void aRepeatedOrDamagedIntroductionCostsNoCircuit() {
        expose();
        mesh.passedOn = frame -> List.of(new byte[0], new byte[frame.length], frame, frame);
        assertConnects();
        assertThat(mesh.sent(Join.class)).hasSize(1);
    }

    @Test
    void anOldIntroductionIsNotAnswered() {
        expose();
        caller.machine.moveClock(-7 * MINUTE);
        assertFails(EndReason.TIMEOUT, "no answer arrived in time");
        assertThat(mesh.sent(Join.class)).isEmpty();
    }

    @Test
    void anAlteredReplyIsNotTakenForTheService() {
        expose();
        mesh.joinedFrames = frame -> {
            frame[frame.length - 1] ^= 1;
            return frame;
        };
        assertFails(EndReason.PROTOCOL, "was not the service");
    }

    @Test
    @Tag("slow")
    void aServiceHasABoundedNumberOfRendezvousUnderWay() {
        expose();
        assertConnects();
        mesh.sent.clear();
        mesh.lost = sent -> sent.request() instanceof Join;
        for (int i = 0; i <= IntroductionHandler.MAX_JOINING; i++) {
            beginToConnect(80, "program" + i, Set.of());
        }
        mesh.time.passMillis(20_000);
        assertThat(mesh.sent(Join.class)).hasSize(IntroductionHandler.MAX_JOINING);
        mesh.time.passMillis(MINUTE);
        mesh.lost = sent -> false;
        results.clear();
        assertConnects();
    }

    @Test
    void aClientMakesABoundedNumberOfConnections() {
        expose();
        assertConnects();
        mesh.lost = sent -> true;
        for (int i = 0; i <= ClientCore.MAX_CONNECTING; i++) {
            beginToConnect(80, "program", Set.of());
        }
        assertThat(results).singleElement().hasFieldOrPropertyWithValue("reason", EndReason.RESOURCE_LIMIT);
    }

    @Test
    void nodesWithoutServicesNeedHardlyATick() {
        assertFails(EndReason.FAILED, "no such service");
        long before = mesh.time.planned();
        mesh.time.passMillis(60 * MINUTE);
        assertThat(mesh.time.planned() - before).isLessThan(10L * mesh.nodes.size());
    }

    @Test
    void leavingOutIdleTicksChangesNothing() {
        RendezvousMeshTest ticked = new RendezvousMeshTest();
        ticked.tickAlways();
        assertThat(story()).hasSizeGreaterThan(15).isEqualTo(ticked.story());
    }

    private void tickAlways() {
        for (Node node : mesh.nodes) {
            node.relay.loop.tell(new RelayInput.Tick());
            node.host.loop.tell(new HostInput.Tick());
            node.client.loop.tell(new ClientInput.Tick());
        }
        mesh.time.afterMillis(RendezvousMesh.TICK_MILLIS, this::tickAlways);
    }

    private List<String> story() {
        mesh.time.passMillis(MINUTE + 10);
        expose();
        assertConnects();
        mesh.lost = sent -> sent.request() instanceof Fetch;
        connect(80, "another", Set.of());
        return mesh.sent.stream()
                .map(sent -> sent.atMillis() + " " + sent.route()
                        + Arrays.hashCode(sent.request().encode()))
                .toList();
    }
}
