package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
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
    private static final Hello EARLIER = Hello.of(new Realm("test"), 1, 1, Bytes32.ZERO, List.of());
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
            assertThat(Hello.decode(peer.await(LinkMessage.HELLO)).asOptional().flatMap(Hello::keyOffer))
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
    void anEarlierReleaseIsRefusedUntilTheNodeHasAskedToBeUnpinned() throws IOException {
        linkOnce(TestIdentities.of(ALICE));
        try (RawPeer stripped = new RawPeer(ALICE, bob, EARLIER)) {
            assertThat(stripped.next().message()).isEqualTo(LinkMessage.GOODBYE.wireNumber());
            assertRefused(LinkEnd.PINNED_KEY_MISSING);
        }
        linkOnce(TestIdentities.of(ALICE, ALICE, false));
        try (RawPeer earlier = new RawPeer(ALICE, bob, EARLIER)) {
            earlier.await(LinkMessage.PING);
            assertThat(bob.links.find(aliceId)).isPresent();
        }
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
        return EARLIER.with(new Hello.KeyOffer(TestIdentities.keyHash(node), hasPeerKey));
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

    /** Completes TLS under a node's Ed25519 key, and then says what the test wants. */
    private static final class RawPeer implements AutoCloseable {
        private final Socket socket;
        private final EmbeddedChannel channel;

        RawPeer(int node, TestNode to, Hello hello) throws IOException {
            SslHandler tls = new LinkTls(TestIdentities.key(node), new SecureRandom(), System::currentTimeMillis, true)
                    .clientHandler(ByteBufAllocator.DEFAULT, 15_000);
            channel = new EmbeddedChannel(tls, new FrameDecoder(Frame.MAX_PAYLOAD_BYTES, new CellArena(1)));
            socket = new Socket(InetAddress.getLoopbackAddress(), to.links.port());
            socket.setSoTimeout(15_000);
            while (!tls.handshakeFuture().isDone()) {
                flush();
                read();
            }
            send(LinkMessage.HELLO, hello.encode());
        }

        void send(LinkMessage message, byte[] payload) throws IOException {
            channel.writeOutbound(
                    FrameBytes.of(channel.alloc(), new Frame(Layer.GATEWAY, message.wireNumber(), payload)));
            flush();
        }

        Frame next() throws IOException {
            while (channel.inboundMessages().isEmpty()) {
                read();
            }
            return channel.readInbound();
        }

        byte[] await(LinkMessage message) throws IOException {
            Frame frame = next();
            return frame.message() == message.wireNumber() ? frame.payload() : await(message);
        }

        private void flush() throws IOException {
            while (!channel.outboundMessages().isEmpty()) {
                ByteBuf bytes = channel.readOutbound();
                bytes.readBytes(socket.getOutputStream(), bytes.readableBytes()).release();
            }
        }

        private void read() throws IOException {
            ByteBuf bytes = Unpooled.buffer();
            assertThat(bytes.writeBytes(socket.getInputStream(), 16_384))
                    .as("bytes before the end")
                    .isPositive();
            channel.writeInbound(bytes);
        }

        @Override
        public void close() throws IOException {
            channel.finishAndReleaseAll();
            socket.close();
        }
    }
}
