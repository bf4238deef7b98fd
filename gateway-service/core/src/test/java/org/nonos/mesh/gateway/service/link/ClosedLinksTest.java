package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.IdentityHandshake;
import org.nonos.mesh.gateway.identity.PinTable;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.gateway.realm.TestKeys;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.link.Hello;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.link.LinkMessage;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Bob's mesh is closed with key 1, and the others reach him over loopback. */
@Tag("slow")
class ClosedLinksTest {

    private static final int ALICE = 1;
    private static final int BOB = 2;
    private static final Hello HELLO = Hello.of(
            new Realm("test"), 1, 1, Bytes32.ZERO, List.of(), new Hello.KeyOffer(TestIdentities.keyHash(ALICE), false));

    private final HybridIdentity bobs = TestIdentities.of(BOB);
    private final TestNode bob = new TestNode(bobs, TestKeys.gate(1));
    private final NodeId aliceId = TestIdentities.key(ALICE).nodeId();

    @AfterEach
    void close() {
        bob.close();
    }

    @Test
    void anyCommonKeyLinksWhateverTheOrder() {
        bob.links.replaceKeys(TestKeys.keys(3, 2, 1));
        try (TestNode alice = alice(4, 1, 2)) {
            link(alice);
            assertThat(bob.linkTo(alice).realmKeys())
                    .isEqualTo(TestKeys.keys(2, 1).fingerprints());
            assertFramesCross(alice);
        }
    }

    @Test
    void eachDiallerLearnsWhyItIsRefused() {
        HybridIdentity formerPeer = TestIdentities.of(ALICE);
        formerPeer.pins().pin(bob.id(), TestIdentities.keyHash(BOB), PinTable.Source.OUTBOUND);
        try (TestNode open = new TestNode(formerPeer);
                TestNode other = new TestNode(TestIdentities.of(3), TestKeys.gate(2))) {
            assertThat(failureOfDial(open, bob)).isEqualTo(LinkEnd.REALM_KEY_NEEDED);
            assertThat(failureOfDial(bob, open)).isEqualTo(LinkEnd.REALM_KEY_ABSENT);
            assertThat(failureOfDial(other, bob)).isEqualTo(LinkEnd.REALM_KEYS_DIFFER);
        }
        assertNoTrace();
    }

    @Test
    void aStrangerGetsOnlyProofsAlsoOverAnOverlay() throws IOException {
        try (RawPeer stranger = new RawPeer(ALICE, bob, HELLO)) {
            assertThat(stranger.untilClosed()).containsExactly(LinkMessage.KEY_PROOF.wireNumber());
        }
        try (TestNode stranger = alice(2)) {
            stranger.links.dial(bob.id(), List.of("127.0.0.1:" + bob.links.listenFor(Carrier.TOR)));
            assertRefused(LinkEnd.REALM_KEYS_DIFFER);
        }
    }

    @Test
    void aStrangersBrokenFrameTakesNoRoomAmongThePenalties() throws IOException {
        try (RawPeer stranger = new RawPeer(ALICE, bob)) {
            stranger.send(LinkMessage.KEY_PROOF, new byte[Hello.MAX_BYTES + 1]);
            assertRefused(LinkEnd.FRAME_TOO_LONG);
        }
    }

    @Test
    void aProofCannotBeReflected() throws IOException {
        try (RawPeer stranger = new RawPeer(ALICE, bob)) {
            stranger.send(LinkMessage.KEY_PROOF, stranger.await(LinkMessage.KEY_PROOF));
            assertRefused(LinkEnd.REALM_KEYS_DIFFER);
        }
    }

    @Test
    void aProofCannotBeRelayedEvenWithBothIdentityKeys() throws IOException {
        try (TestNode alice = alice(1);
                RawPeer asBob = new RawPeer(BOB, alice);
                RawPeer asAlice = new RawPeer(ALICE, bob)) {
            asAlice.send(LinkMessage.KEY_PROOF, asBob.await(LinkMessage.KEY_PROOF));
            assertRefused(LinkEnd.REALM_KEYS_DIFFER);
        }
    }

    @Test
    void aProofCannotBeReplayed() throws IOException {
        try (RawPeer first = new RawPeer(ALICE, bob);
                RawPeer second = new RawPeer(ALICE, bob)) {
            second.send(LinkMessage.KEY_PROOF, prove(first));
            assertRefused(LinkEnd.REALM_KEYS_DIFFER);
        }
    }

    @Test
    void anAddressCheckNeedsTheKey() {
        try (TestNode member = alice(1);
                TestNode removed = alice(2);
                TestNode open = alice()) {
            assertThat(Stream.of(member, removed, open)
                            .map(it -> bob.links
                                    .checkAddress(aliceId, it.endpoint())
                                    .join()))
                    .containsExactly(true, false, false);
        }
        assertNoTrace();
    }

    @Test
    void aPunchNeedsTheKey() {
        // The lower id is the client of TLS, so Bob's punch can end at the listener of a higher one.
        int higher = IntStream.iterate(3, it -> it + 1)
                .filter(it -> TestIdentities.key(it).nodeId().compareTo(bob.id()) > 0)
                .findFirst()
                .orElseThrow();
        try (TestNode mediator = alice(1);
                TestNode stranger = new TestNode(TestIdentities.of(higher), TestKeys.gate(2))) {
            bob.dial(mediator);
            TestNode.await("linked", () -> bob.linkedTo(mediator));
            bob.links.punch(stranger.id(), stranger.endpoint(), Optional.of(aliceId), 0, 50);
            TestNode.await("refused", () -> bob.refusals.containsKey(LinkEnd.REALM_KEYS_DIFFER.code()));
            assertThat(bob.log).doesNotContain("up " + stranger.id());
        }
    }

    @Test
    void aLinkOutlivesTheKeyUnderWhichItWasMade() {
        try (TestNode alice = alice(1)) {
            link(alice);
            for (RealmKeys keys : List.of(TestKeys.keys(2, 1), TestKeys.keys(2))) {
                for (TestNode node : List.of(alice, bob)) {
                    node.links.replaceKeys(keys);
                    assertFramesCross(alice);
                }
            }
            assertThat(bob.linkTo(alice).realmKeys()).isEqualTo(TestKeys.keys(2).fingerprints());
            assertThat(bob.log).containsExactly("up " + aliceId);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLinkOnARemovedKeyEndsWithoutThePeersHelp(boolean duringGreeting) throws IOException {
        try (RawPeer removed = new RawPeer(ALICE, bob)) {
            prove(removed);
            if (duringGreeting) {
                bob.links.replaceKeys(TestKeys.keys(2));
            }
            removed.send(LinkMessage.HELLO, HELLO.encode());
            removed.send(
                    LinkMessage.IDENTITY,
                    new IdentityHandshake(TestIdentities.of(ALICE), bob.id(), removed.session())
                            .prove(new Hello.KeyOffer(TestIdentities.keyHash(BOB), false)));
            if (!duringGreeting) {
                removed.await(LinkMessage.PING);
                bob.links.replaceKeys(TestKeys.keys(2));
            }
            TestNode.await("the link ends", () -> bob.log.contains("down " + aliceId + " realm-keys-differ"));
        }
    }

    @Test
    void anOpenNodeStillBeginsWithHello() throws IOException {
        try (TestNode open = alice();
                RawPeer peer = new RawPeer(BOB, open, HELLO)) {
            assertThat(List.of(peer.next().message(), peer.next().message()))
                    .containsExactly(LinkMessage.HELLO.wireNumber(), LinkMessage.IDENTITY.wireNumber());
        }
    }

    private static TestNode alice(int... keys) {
        return new TestNode(TestIdentities.of(ALICE), TestKeys.gate(keys));
    }

    /** Returns the proofs once Bob has accepted them. */
    private byte[] prove(RawPeer peer) throws IOException {
        byte[] proofs = TestKeys.gate(1)
                .handshake(aliceId, bob.id(), peer.session())
                .use(TestKeys.keys(1))
                .orElseThrow();
        peer.send(LinkMessage.KEY_PROOF, proofs);
        peer.await(LinkMessage.HELLO);
        return proofs;
    }

    private void link(TestNode alice) {
        alice.dial(bob);
        TestNode.await("linked", () -> alice.linkedTo(bob) && bob.linkedTo(alice));
    }

    private void assertFramesCross(TestNode alice) {
        int count = bob.frames.size() + 1;
        alice.linkTo(bob).send(new Frame(Layer.GOSSIP, 1, new byte[1]));
        bob.linkTo(alice).send(new Frame(Layer.GOSSIP, 1, new byte[1]));
        TestNode.await("both frames arrive", () -> bob.frames.size() == count && alice.frames.size() == count);
    }

    private static LinkEnd failureOfDial(TestNode from, TestNode to) {
        from.dial(to);
        TestNode.await("the dial fails", () -> from.links.lastFailure(to.id()).isPresent());
        return from.links.lastFailure(to.id()).orElseThrow();
    }

    private void assertRefused(LinkEnd reason) {
        TestNode.await(reason.code(), () -> bob.refusals.containsKey(reason.code()));
        assertNoTrace();
    }

    private void assertNoTrace() {
        assertThat(bob.log).noneMatch(line -> line.startsWith("up"));
        assertThat(bobs.pins().all()).isEmpty();
        assertThat(bob.links.admission().penaltyOf(aliceId)).isZero();
    }

    @Test
    void aBannedMemberIsToldOfTheBanAndNotOfAKey() {
        bob.links.admission().bannedByOperator(Set.of(aliceId));
        try (TestNode alice = alice(1)) {
            assertThat(failureOfDial(alice, bob)).isEqualTo(LinkEnd.BANNED_BY_PEER);
        }
    }

    @Test
    void aDialKeepsAnotherMemberThatAnswersButNoOtherNode() {
        NodeId carol = TestIdentities.key(3).nodeId();
        try (TestNode alice = alice(1)) {
            alice.links.dial(carol, List.of(bob.endpoint()));
            await().until(() -> alice.links.lastFailure(carol).equals(Optional.of(LinkEnd.OTHER_NODE_ANSWERED)));
            assertThat(alice.links.all()).isEmpty();

            alice.links.expect(Set.of(bob.id()));
            alice.links.dial(carol, List.of(bob.endpoint()));
            await().until(() -> alice.links.find(bob.id()).isPresent()
                    && bob.links.find(aliceId).isPresent()
                    && !alice.links.isDialling(carol));
            assertFramesCross(alice);
        }
    }

    @Test
    void aRedialAtAnOldAddressDoesNotHoldUpADialAtTheNewOne() throws IOException {
        try (TestNode alice = alice(1);
                ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            alice.links.redial(bob.id(), List.of("127.0.0.1:" + silent.getLocalPort()));
            assertThat(alice.links.isDialling(bob.id())).isFalse();
            alice.links.dial(bob.id(), List.of(bob.endpoint()));
            await().until(() -> alice.links.find(bob.id()).isPresent());
        }
    }

    @Test
    void aDialAwaitsTheHandshakeOfARedialAtTheSameAddress() throws IOException {
        try (TestNode alice = alice(1);
                ServerSocket slow = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + slow.getLocalPort();
            alice.links.redial(bob.id(), List.of(address));
            try (Socket first = slow.accept()) {
                assertThat(first.getInputStream().read()).isNotNegative();
                alice.links.dial(bob.id(), List.of(address, bob.endpoint()));
                slow.setSoTimeout(500);
                assertThatThrownBy(slow::accept).isInstanceOf(SocketTimeoutException.class);
                assertThat(alice.links.isDialling(bob.id())).isTrue();
            }
            slow.setSoTimeout(30_000);
            slow.accept().close();
            await().until(() -> alice.links.find(bob.id()).isPresent());
        }
    }
}
