package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.asker;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.Envelope;
import org.nonos.mesh.onion.handshake.NtorV3;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Decoded;

/** What a hostile peer can try with CREATE cells. Node 3 is the one that is asked. */
class CreateAttackTest {

    private static final int RELAY = 3;
    private static final Realm REALM = new Realm("test");
    private static final VerificationString UNPROVEN = VerificationString.unproven(REALM);

    private final MiniMesh mesh = new MiniMesh(4, 42);
    private long requests;
    private long seeds;

    @Test
    void aReplayedCreateIsRefused() {
        byte[] create = create(UNPROVEN);
        ask(1, create);
        ask(2, create);

        assertThat(served()).isEqualTo(1);
        assertThat(refusals()).containsExactly("create-replayed");
    }

    /** Release 0.6.0 writes a date there if it has not read the relay's capabilities. */
    @Test
    void theOriginsMessageIsIgnored() {
        ask(1, create(UNPROVEN, new byte[] {1, 0, 0, 0, 0}));

        assertThat(served()).isEqualTo(1);
    }

    @Test
    void theClassicalHandshakeIsNeitherAnsweredNorOffered() {
        byte[] message = new byte[0];
        byte[] classical = ok(new NtorV3(new Random(1)::nextBytes)
                        .begin(
                                id(RELAY),
                                Arrays.copyOf(mesh.keys.get(RELAY).publicKey(), OnionKeys.POINT_BYTES),
                                message,
                                REALM.tag()))
                .request();
        ask(1, new Envelope(3, classical).encode());
        ask(1, new Envelope(Envelope.HYBRID, classical).encode());
        assertThat(refusals()).containsExactly("handshake-type", "handshake-length");

        mesh.give(0, new RoutingInput.Acquire(asker(1), id(RELAY), Set.of()));
        assertThat(mesh.effects(0, RoutingEffect.CreateOrigin.class))
                .isNotEmpty()
                .allSatisfy(made ->
                        assertThat(ok(Envelope.decode(made.handshake())).type()).isEqualTo(Envelope.HYBRID));
    }

    @Test
    void aNodeWhoseRecordLacksThePostQuantumKeyIsNoHop() {
        byte[] half = Arrays.copyOf(mesh.keys.get(RELAY).publicKey(), OnionKeys.POINT_BYTES);
        mesh.give(0, new RoutingInput.RecordSeen(id(RELAY), half, List.of()));
        mesh.give(0, new RoutingInput.Acquire(asker(1), id(RELAY), Set.of()));
        assertThat(mesh.refusals(0)).containsExactly("destination-unknown");
    }

    @Test
    void anotherRealmsHandshakeIsRefused() {
        ask(1, create(VerificationString.unproven(new Realm("other"))));
        assertThat(refusals()).containsExactly("handshake-authentication");
    }

    @Test
    void aWrongAnchorAndOneTwoCyclesOldAreRefusedAndTheLastTwoTaken() {
        mesh.setClocks(MiniMesh.CYCLES.lengthMillis());
        mesh.closeCycle(List.of());
        long closed = MiniMesh.CYCLES.cycleAt(mesh.nowMillis()) - 1;
        ask(1, create(boundTo(RELAY, closed)));
        ask(1, create(boundTo(RELAY, closed - 1)));
        ask(1, create(UNPROVEN));
        assertThat(served()).isEqualTo(3);
        ask(1, create(boundTo(RELAY, closed - 2)));
        ask(1, create(boundTo(RELAY, closed + 1)));
        ask(1, create(boundTo(2, closed)));
        assertThat(served()).isEqualTo(3);
        assertThat(refusals()).hasSize(3).containsOnly("handshake-authentication");
    }

    @Test
    void whatWaitedTooLongIsDroppedBeforeItCostsAnything() {
        byte[] create = create(UNPROVEN);
        long arrived = mesh.nowMillis();
        mesh.setClocks(CreateResponder.MOST_QUEUED_MILLIS + 1);
        mesh.give(RELAY, new RoutingInput.CreateIn(++requests, id(1), create, arrived));
        assertThat(refusals()).containsExactly("create-late");
        mesh.give(RELAY, new RoutingInput.CreateIn(++requests, id(1), create, mesh.nowMillis()));
        assertThat(served()).as("it was not remembered").isEqualTo(1);
    }

    @Test
    void aFloodFromOnePeerIsLimitedAndTheOthersServed() {
        byte[] create = create(UNPROVEN);
        for (int i = 0; i < 10_000; i++) {
            ask(1, i < MiniMesh.LIMITS.createBurstPerPeer() ? create(UNPROVEN) : create);
        }
        assertThat(served()).isEqualTo(MiniMesh.LIMITS.createBurstPerPeer());
        ask(2, create(UNPROVEN));
        assertThat(served()).isEqualTo(MiniMesh.LIMITS.createBurstPerPeer() + 1);
        mesh.setClocks(1_000);
        ask(1, create(UNPROVEN));
        assertThat(served()).isEqualTo(MiniMesh.LIMITS.createBurstPerPeer() + 2);
    }

    @Test
    @Tag("slow")
    void aHundredThousandHalfOpenCircuitsOverManyLinksAreBoundedAndAnHonestOneIsBuilt() {
        int peers = 100;
        List<NodeId> hostile =
                IntStream.range(0, peers).mapToObj(CreateAttackTest::numbered).toList();
        List<byte[]> pool =
                IntStream.range(0, 1_200).mapToObj(i -> create(UNPROVEN)).toList();
        for (int i = 0; i < 100_000; i++) {
            mesh.setClocks(i % 100 == 0 ? 2 : 0);
            mesh.give(
                    RELAY,
                    new RoutingInput.CreateIn(
                            ++requests, hostile.get(i % peers), pool.get(i % 1_200), mesh.nowMillis()));
        }
        double seconds = 2.0;
        int bound = MiniMesh.LIMITS.createBurst()
                + (int) (seconds * MiniMesh.LIMITS.createsPerSecond())
                + peers * (6 + (int) (seconds * CreateRates.RESERVED_PER_SECOND));
        assertThat(served()).isPositive().isLessThanOrEqualTo(bound);

        mesh.forgetSeen();
        mesh.give(0, new RoutingInput.Acquire(asker(1), id(RELAY), Set.of()));
        assertThat(refusals()).isEmpty();
        assertThat(mesh.effects(0, RoutingEffect.BuildFailed.class)).isEmpty();
        assertThat(mesh.lent(0)).hasSize(1);
    }

    @Test
    void ratesOfManyPeersTakeBoundedMemory() {
        CreateRates rates = new CreateRates(MiniMesh.LIMITS);
        for (int peer = 0; peer < CreateRates.MAX_PEERS + 50; peer++) {
            rates.allow(numbered(peer), mesh.nowMillis());
            assertThat(rates.peers()).isLessThanOrEqualTo(CreateRates.MAX_PEERS);
        }
    }

    @Test
    void aClockThatJumpsStillKnowsAReplayAndServesNewRequests() {
        byte[] create = create(UNPROVEN);
        ask(1, create);
        for (long jumpMillis : new long[] {40 * 60_000, -40 * 60_000}) {
            mesh.setClocks(jumpMillis);
            ask(1, create);
            ask(2, create(UNPROVEN));
        }

        assertThat(refusals()).containsExactly("create-replayed", "create-replayed");
        assertThat(served()).isEqualTo(3);
    }

    /** A restart forgets the requests that were answered; the onion keys, of a week, stay the same. */
    @Test
    void afterARestartNothingBoundToAnAnchorFromBeforeIsAnswered() {
        mesh.setClocks(30_000);
        mesh.closeCycle(List.of());
        long closed = MiniMesh.CYCLES.cycleAt(mesh.nowMillis()) - 1;
        List<byte[]> recorded = List.of(create(boundTo(RELAY, closed)));
        recorded.forEach(create -> ask(1, create));
        assertThat(served()).isEqualTo(recorded.size());

        restart();
        for (int minute = 0; minute < 12; minute++) {
            mesh.closeCycle(List.of());
            recorded.forEach(create -> ask(2, create));
            mesh.setClocks(60_000);
        }
        assertThat(served()).as("replays").isZero();
        mesh.closeCycle(List.of());
        ask(2, create(boundTo(RELAY, MiniMesh.CYCLES.cycleAt(mesh.nowMillis()) - 1)));
        assertThat(served()).isEqualTo(1);
    }

    /** This gap stays open, as docs/spec/onion.md says. */
    @Test
    void afterARestartAnUnprovenRequestIsAnsweredOnceMore() {
        byte[] before = create(UNPROVEN);
        ask(1, before);

        restart();
        ask(2, before);
        ask(3, before);

        assertThat(served()).isEqualTo(1);
        assertThat(refusals()).containsExactly("create-replayed");
    }

    private void restart() {
        mesh.start(RELAY, mesh.freshCore(RELAY));
        mesh.forgetSeen();
        mesh.give(RELAY, new RoutingInput.OnionKeysReady(mesh.keys.get(RELAY)));
    }

    @Test
    void newOnionKeysAreTakenBesideTheOldOnesAndReplaysStayRefused() {
        byte[] first = create(UNPROVEN);
        byte[] second = create(UNPROVEN);
        byte[] third = create(UNPROVEN);
        byte[] fresh = new byte[32];
        OnionKeys next = OnionKeys.of(id(RELAY), fresh);
        ask(1, first);
        mesh.give(RELAY, new RoutingInput.OnionKeysReady(next.withPrevious(mesh.secrets.get(RELAY))));
        ask(1, first);
        ask(1, second);
        assertThat(refusals()).containsExactly("create-replayed");
        assertThat(served()).isEqualTo(2);
        mesh.keys.put(RELAY, next);
        ask(1, create(UNPROVEN));
        assertThat(served()).isEqualTo(3);
        mesh.give(RELAY, new RoutingInput.OnionKeysReady(next));
        ask(1, third);
        assertThat(refusals()).containsExactly("create-replayed", "handshake-onion-key");
    }

    @Test
    void everyChangedByteOfACreateIsRefused() {
        byte[] create = create(UNPROVEN);
        Set<String> codes = new HashSet<>();
        for (int at = 0; at < create.length; at += 7) {
            byte[] changed = create.clone();
            changed[at] ^= (byte) (1 << at % 8);
            mesh.setClocks(100);
            ask(1, changed);
        }
        codes.addAll(refusals());
        assertThat(served()).isZero();
        assertThat(codes)
                .containsExactlyInAnyOrder(
                        "handshake-type", "handshake-identity", "handshake-onion-key", "handshake-authentication");
    }

    private VerificationString boundTo(int node, long cycle) {
        return VerificationString.by(REALM, MiniMesh.anchorOf(node, cycle).anchor());
    }

    private void ask(int peer, byte[] create) {
        mesh.give(RELAY, new RoutingInput.CreateIn(++requests, id(peer), create, mesh.nowMillis()));
    }

    private byte[] create(VerificationString verification) {
        return create(verification, new byte[0]);
    }

    private byte[] create(VerificationString verification, byte[] message) {
        byte[] request = ok(new CircuitHandshake(new Random(++seeds)::nextBytes)
                        .begin(id(RELAY), mesh.keys.get(RELAY).publicKey(), message, verification.bytes()))
                .request();
        return new Envelope(Envelope.HYBRID, request).encode();
    }

    private int served() {
        return mesh.effects(RELAY, RoutingEffect.InstallRelay.class).size();
    }

    private List<String> refusals() {
        return mesh.effects(RELAY, RoutingEffect.RefuseRelay.class).stream()
                .map(RoutingEffect.RefuseRelay::reason)
                .toList();
    }

    private static NodeId numbered(int number) {
        byte[] bytes = new byte[32];
        new Random(number).nextBytes(bytes);
        return NodeId.of(bytes);
    }

    private static <T> T ok(Decoded<T> decoded) {
        return decoded.asOptional().orElseThrow(() -> new AssertionError(decoded.toString()));
    }

    @Test
    void anOriginSendsNoDateAndTheRelayStillKnowsAReplay() {
        mesh.give(0, new RoutingInput.Acquire(asker(1), id(RELAY), Set.of()));
        assertThat(mesh.lent(0)).hasSize(1);
        byte[] sent =
                mesh.effects(0, RoutingEffect.ExtendOrigin.class).getLast().handshake();
        assertThat(sent).hasSize(create(UNPROVEN).length);
        mesh.setClocks(9 * 60_000);
        ask(1, sent);
        assertThat(refusals()).containsExactly("create-replayed");
    }

    @Test
    void aNodeThatOffersNoRelayingIsAskedForNone() {
        mesh.give(0, new RoutingInput.RecordSeen(id(1), mesh.keys.get(1).publicKey(), List.of(), 0));
        mesh.give(0, new RoutingInput.Acquire(asker(1), id(RELAY), Set.of()));
        assertThat(mesh.lent(0).getFirst().path().hops()).containsExactly(id(2), id(RELAY));
    }
}
