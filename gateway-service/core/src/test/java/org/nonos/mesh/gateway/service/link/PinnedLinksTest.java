package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.link.Hello;
import org.nonos.mesh.protocol.link.IdentityProof;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.link.LinkMessage;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Links over loopback, with peers that have a node's Ed25519 key and not its ML-DSA key. */
class PinnedLinksTest {
    private static final int ALICE = 1;
    private static final int BOB = 2;
    private final HybridIdentity bobs = TestIdentities.of(BOB);
    private final TestNode bob = new TestNode(bobs);
    private final NodeId aliceId = TestIdentities.key(ALICE).nodeId();

    @AfterEach
    void close() {
        bob.close();
    }

    @Test
    void bothEndsPinAndANodeRestoredFromItsSeedLinksAgain() {
        HybridIdentity alices = TestIdentities.of(ALICE);
        linkOnce(alices);
        assertThat(bobs.pins().hashOf(aliceId)).contains(TestIdentities.keyHash(ALICE));
        assertThat(alices.pins().hashOf(bob.id())).contains(TestIdentities.keyHash(BOB));
        linkOnce(TestIdentities.of(ALICE));
    }

    @Test
    void aKeyIsSentOnlyToWhoLacksIt() throws IOException {
        for (boolean has : List.of(false, true)) {
            try (RawPeer peer = new RawPeer(ALICE, bob, offering(ALICE, has))) {
                assertThat(IdentityProof.decode(peer.await(LinkMessage.IDENTITY))
                                .asOptional()
                                .orElseThrow()
                                .key()
                                .isEmpty())
                        .isEqualTo(has);
            }
        }
        linkOnce(TestIdentities.of(ALICE));
        try (RawPeer peer = new RawPeer(ALICE, bob, offering(ALICE, false))) {
            assertThat(Hello.decode(peer.await(LinkMessage.HELLO)).asOptional().map(Hello::keyOffer))
                    .contains(new Hello.KeyOffer(TestIdentities.keyHash(BOB), true));
        }
    }

    @Test
    void anotherKeyIsRefusedAndCannotAskToBeUnpinned() {
        linkOnce(TestIdentities.of(ALICE));
        try (TestNode impostor = new TestNode(TestIdentities.of(ALICE, 9, false))) {
            bob.dial(impostor);
            assertRefused(LinkEnd.PINNED_KEY_CHANGED);
        }
        assertThat(bobs.pins().hashOf(aliceId)).contains(TestIdentities.keyHash(ALICE));
    }

    @Test
    void aHelloOfAnOlderVersionIsRefusedAsTooOld() throws IOException {
        byte[] hello = offering(ALICE, false).encode();
        byte[] withoutKey = Arrays.copyOf(hello, hello.length - Bytes32.LENGTH - 1);
        withoutKey[0] = 2;
        try (RawPeer old = new RawPeer(ALICE, bob)) {
            old.send(LinkMessage.HELLO, withoutKey);
            assertRefused(LinkEnd.RELEASE_TOO_OLD);
        }
    }

    @Test
    void aGuestLinksAndLeavesNoPin() {
        linkOnce(TestIdentities.of(ALICE, ALICE, false));
        assertThat(bobs.pins().all()).isEmpty();
    }

    @Test
    void aProofCannotBePassedOnFromAnotherConnection() throws IOException {
        try (TestNode alice = new TestNode(ALICE);
                RawPeer asBob = new RawPeer(BOB, alice, offering(BOB, false));
                RawPeer asAlice = new RawPeer(ALICE, bob, offering(ALICE, false))) {
            asAlice.send(LinkMessage.IDENTITY, asBob.await(LinkMessage.IDENTITY));
            assertRefused(LinkEnd.POST_QUANTUM_PROOF);
        }
        assertThat(bobs.pins().all()).isEmpty();
    }

    @Test
    void theProofCannotBeSkipped() throws IOException {
        try (RawPeer peer = new RawPeer(ALICE, bob, offering(ALICE, false))) {
            peer.send(LinkMessage.PING, new byte[8]);
            assertRefused(LinkEnd.POST_QUANTUM_PROOF);
        }
    }

    private static Hello offering(int node, boolean hasPeerKey) {
        return Hello.of(
                new Realm("test"),
                1,
                1,
                Bytes32.ZERO,
                List.of(),
                new Hello.KeyOffer(TestIdentities.keyHash(node), hasPeerKey));
    }

    private void linkOnce(HybridIdentity keys) {
        try (TestNode alice = new TestNode(keys)) {
            alice.dial(bob);
            TestNode.await("linked", () -> alice.linkedTo(bob) && bob.linkedTo(alice));
        }
        TestNode.await("unlinked", () -> bob.links.find(aliceId).isEmpty());
        bob.log.clear();
    }

    private void assertRefused(LinkEnd reason) {
        TestNode.await(reason.code(), () -> bob.refusals.containsKey(reason.code()));
        assertThat(bob.log).noneMatch(line -> line.startsWith("up"));
    }
}
