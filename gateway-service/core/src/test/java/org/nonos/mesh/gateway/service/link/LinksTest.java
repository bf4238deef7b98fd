package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.gateway.service.link.TestNode.await;

import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.GatewayLimitsBuilder;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;

class LinksTest {

    @Test
    void framesCrossALinkBothWaysAndTheRoundTripIsMeasured() {
        try (TestNode a = new TestNode(1);
                TestNode b = new TestNode(2)) {
            a.dial(b);
            await("both up", () -> a.linkedTo(b) && b.linkedTo(a));
            assertThat(a.linkTo(b).inbound()).isFalse();
            assertThat(b.linkTo(a).inbound()).isTrue();
            assertThat(b.linkTo(a).endpoints()).containsExactly(a.endpoint());
            byte[] largest = new byte[Frame.MAX_PAYLOAD_BYTES];
            largest[7] = 9;
            assertThat(a.linkTo(b).send(new Frame(Layer.GOSSIP, 3, largest))).isTrue();
            assertThat(b.linkTo(a).send(new Frame(Layer.STATE, 250, new byte[0])))
                    .isTrue();
            await("frames", () -> b.frames.size() == 1 && a.frames.size() == 1);
            assertThat(b.frames.getFirst().payload()).isEqualTo(largest);
            assertThat(b.frames.getFirst().layer()).isEqualTo(Layer.GOSSIP.wireNumber());
            assertThat(a.frames.getFirst().message()).isEqualTo(250);
            await("rtt", () -> a.linkTo(b).figures().rttMicros() > 0);
        }
    }

    @Test
    void anAddressCheckProvesTheKeyAndMakesNoLink() {
        try (TestNode a = new TestNode(1);
                TestNode b = new TestNode(2)) {
            assertThat(a.links.checkAddress(b.id(), b.endpoint()).join()).isTrue();
            assertThat(a.links
                            .checkAddress(new NodeId(Bytes32.ZERO), b.endpoint())
                            .join())
                    .isFalse();
            assertThat(a.links.checkAddress(b.id(), "127.0.0.1:1").join()).isFalse();
            await(
                    "all closed",
                    () -> a.links.admission().connections()
                                    + b.links.admission().connections()
                            == 0);
            assertThat(a.log).isEmpty();
            assertThat(b.log).isEmpty();
        }
    }

    @Test
    void framesOfUnknownLayersAreSkippedAndTheLinkLives() {
        try (TestNode a = new TestNode(1);
                TestNode b = new TestNode(2)) {
            a.dial(b);
            await("up", () -> a.linkedTo(b) && b.linkedTo(a));
            a.linkTo(b).send(new Frame(99, 1, new byte[5]));
            a.linkTo(b).send(new Frame(Layer.GATEWAY, 200, new byte[5]));
            a.linkTo(b).send(new Frame(Layer.TRUST, 1, new byte[5]));
            await("the known one", () -> b.frames.size() == 1);
            assertThat(b.refusals).containsEntry("unknown-layer", 1).containsEntry("unknown-message", 1);
            assertThat(b.linkedTo(a)).isTrue();
        }
    }

    @Test
    @Tag("slow")
    void aFullNodeGreetsANewcomerTakesNoCellAndHangsUp() {
        try (TestNode full = new TestNode(1);
                TestNode newcomer = new TestNode(2)) {
            for (int i = 0; i < GatewayLimits.defaults().maxLinks(); i++) {
                assertThat(full.links.admission().admitOutbound(InetAddress.ofLiteral("127.1." + i + ".1")))
                        .isEmpty();
            }
            newcomer.onLinkUp = link -> link.sendCells(new byte[][] {new byte[Cell.CELL_BYTES]}, 1);
            full.onLinkUp = link -> link.send(new Frame(Layer.DISCOVERY, 1, new byte[1]));
            newcomer.dial(full);
            await("greeted", () -> newcomer.frames.size() == 1);
            await("hung up", () -> full.log.contains("down " + newcomer.id() + " too-many-links"));
            assertThat(full.cells).isEmpty();
        }
    }

    @Test
    void anotherRealmIsRefused() {
        try (TestNode a = new TestNode(1, GatewayLimits.defaults(), "one", null);
                TestNode b = new TestNode(2, GatewayLimits.defaults(), "two", null)) {
            a.dial(b);
            await("failed", () -> a.log.stream().anyMatch(l -> l.startsWith("failed")));
            assertThat(a.links.all()).isEmpty();
            assertThat(b.links.all()).isEmpty();
            assertThat(a.refusals.getOrDefault("other-realm", 0) + b.refusals.getOrDefault("other-realm", 0))
                    .isPositive();
        }
    }

    @Test
    void aPeerThatIsNotTheOneDialledGetsNoLink() {
        try (TestNode a = new TestNode(1);
                TestNode b = new TestNode(2);
                TestNode c = new TestNode(3)) {
            a.links.dial(c.id(), List.of(b.endpoint()));
            await("failed", () -> a.log.contains("failed " + c.id() + " other-node-answered"));
            assertThat(a.links.all()).isEmpty();
            await("b has none", () -> b.links.all().isEmpty());
            a.links.dial(c.id(), List.of("127.0.0.1:1", "not-an-ip:5", b.endpoint(), c.endpoint()));
            await("the right endpoint at last", () -> a.linkedTo(c));
        }
    }

    @Test
    void aHostNameIsDialledOnlyWhereTheOperatorGaveIt() {
        try (TestNode a = new TestNode(1);
                TestNode b = new TestNode(2)) {
            List<String> name = List.of("localhost:" + b.links.port());
            a.links.dial(b.id(), name);
            await("refused", () -> a.log.contains("failed " + b.id() + " no-usable-endpoint"));
            a.links.dial(b.id(), name, name);
            await("up, and the clock compared", () -> a.links.clockVotes().size() == 1);
            assertThat(a.links.clockVotes().getFirst().machineAheadMillis()).isBetween(-2_100L, 2_100L);
        }
    }

    @Test
    void whatAHostNameLedToIsKeptUntilThePeerIsReached() {
        try (TestNode a = new TestNode(1);
                TestNode b = new TestNode(2)) {
            List<String> closedPort = List.of("localhost:1");
            a.links.dial(b.id(), closedPort, closedPort);
            await("refused", () -> a.links.lastFailure(b.id()).isPresent());
            assertThat(HostLookup.explain(a.links.lookups().getOrDefault(b.id(), List.of())))
                    .contains("names localhost:1, which resolved to", "127.0.0.1:1");
            a.dial(b);
            await("up", () -> a.linkedTo(b) && a.links.lookups().isEmpty());
        }
    }

    @Test
    @Tag("slow")
    void aStormOfDialsFromBothSidesLeavesOneLinkThatBothAgreeOn() {
        for (int round = 0; round < 5; round++) {
            try (TestNode a = new TestNode(1);
                    TestNode b = new TestNode(2)) {
                for (int i = 0; i < 20; i++) {
                    a.dial(b);
                    b.dial(a);
                }
                await("both up", () -> a.linkedTo(b) && b.linkedTo(a));
                await(
                        "one connection",
                        () -> a.links.admission().connections() == 1
                                && b.links.admission().connections() == 1
                                && a.linkedTo(b)
                                && b.linkedTo(a));
                assertThat(a.linkTo(b).inbound()).isNotEqualTo(b.linkTo(a).inbound());
                a.linkTo(b).send(new Frame(Layer.TRUST, 1, new byte[1]));
                await("it works", () -> b.frames.size() == 1);
            }
        }
    }

    @Test
    @Tag("slow")
    void aDialIsUnderWayUntilItsLinkCanBeFoundSoThatNoSecondOneBegins() {
        try (TestNode a = new TestNode(1);
                TestNode b = new TestNode(2)) {
            // No link is entered during a snapshot, in which layers hear of a move and answer with dials.
            a.links.snapshot(_ -> {
                a.dial(b);
                await("up at the other end", () -> b.linkedTo(a));
                Awaitility.await().during(Duration.ofMillis(500)).until(() -> a.links.isDialling(b.id()));
            });

            await("up", () -> a.linkedTo(b) && !a.links.isDialling(b.id()));
        }
    }

    @Test
    void penaltiesCloseTheLinkAndKeepThePeerOut() {
        try (TestNode a = new TestNode(1);
                TestNode b = new TestNode(2)) {
            a.dial(b);
            await("up", () -> a.linkedTo(b) && b.linkedTo(a));
            b.links.penalise(a.id(), "test", 60);
            assertThat(b.links.admission().penaltyOf(a.id())).isEqualTo(60);
            assertThat(b.linkedTo(a)).isTrue();
            b.links.penalise(a.id(), "test", 60);
            await("down", () -> !b.linkedTo(a) && !a.linkedTo(b));
            a.dial(b);
            await("refused", () -> a.log.stream().anyMatch(l -> l.startsWith("failed")));
            // The dialler can hear of the refusal before the other node has counted it.
            await("counted", () -> b.refusals.containsKey("banned"));
        }
    }

    @Test
    void aDialIsMadeThoughTheEndOfTheLastLinkHasNotBeenToldYet() {
        try (TestNode a = new TestNode(1);
                TestNode b = new TestNode(2)) {
            a.dial(b);
            await("up", () -> a.linkedTo(b) && b.linkedTo(a));
            a.onFrame = () -> {
                ((NettyLink) a.linkTo(b)).channelClose();
                a.dial(b);
            };

            b.linkTo(a).send(new Frame(Layer.TRUST, 1, new byte[1]));

            await("up again", () -> Collections.frequency(a.log, "up " + b.id()) == 2);
        }
    }

    @Test
    void aSilentConnectionIsClosedInTime() throws Exception {
        try (TestNode a = new TestNode(1, quick(), "test", null);
                Socket socket = new Socket("127.0.0.1", a.links.port())) {
            InputStream in = socket.getInputStream();
            socket.setSoTimeout(10_000);
            while (in.read() >= 0) {
                // A TLS alert may come first.
            }
            await("counted", () -> a.refusals.containsKey("handshake-timeout"));
            await("released", () -> a.links.admission().connections() == 0);
        }
    }

    @Test
    void whatIsNotTlsIsRefused() throws Exception {
        try (TestNode a = new TestNode(1);
                Socket socket = new Socket("127.0.0.1", a.links.port())) {
            socket.getOutputStream().write("SSH-2.0-x\r\n".getBytes(StandardCharsets.US_ASCII));
            socket.setSoTimeout(10_000);
            while (socket.getInputStream().read() >= 0) {
                // A TLS alert may come first.
            }
            await("counted", () -> a.refusals.containsKey("tls-handshake"));
        }
    }

    @Test
    void aBrowserOfThisMachineIsToldThatThisIsNoPage() throws Exception {
        try (TestNode a = new TestNode(1);
                Socket socket = new Socket("127.0.0.1", a.links.port())) {
            socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            socket.setSoTimeout(10_000);
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(answer).startsWith("HTTP/1.1 400 ").contains("This port is for other nodes");
            await("counted", () -> a.refusals.containsKey("tls-handshake"));
        }
    }

    @Test
    @Tag("slow")
    void cellsArriveInOrderAndAReceiverThatDoesNotTakeThemStopsTheSender() {
        try (TestNode a = new TestNode(1);
                TestNode b = new TestNode(2)) {
            a.dial(b);
            await("up", () -> a.linkedTo(b) && b.linkedTo(a));
            b.takeCells = false;
            int accepted = 0;
            // Until nothing more goes: both ends' sockets are full then, and this end's queue.
            long movedAt = System.nanoTime();
            while (accepted < 20_000 && System.nanoTime() - movedAt < 1_000_000_000L) {
                if (!a.linkTo(b).wantsCells()) {
                    java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
                    continue;
                }
                byte[][] batch = new byte[32][];
                for (int j = 0; j < batch.length; j++) {
                    byte[] cell = new byte[4096];
                    int number = accepted + j;
                    cell[0] = (byte) (number >> 8);
                    cell[1] = (byte) number;
                    batch[j] = cell;
                }
                a.linkTo(b).sendCells(batch, batch.length);
                accepted += batch.length;
                movedAt = System.nanoTime();
            }
            assertThat(accepted).isLessThan(20_000);
            int all = accepted;
            await("reading stops", () -> b.cells.size() >= NettyLink.CELLS_HIGH);
            // One read may carry some cells beyond the mark, never many.
            assertThat(b.cells.size()).isLessThan(NettyLink.CELLS_HIGH + 64);
            assertThat(a.linkTo(b).queuedBytes()).isLessThanOrEqualTo(1024L * 1024);
            int held = b.cells.size();
            b.takeCells = true;
            b.linkTo(a).cellsTaken(held);
            await("all arrive", () -> b.cells.size() == all);
            for (int i = 0; i < all; i++) {
                byte[] cell = b.cells.get(i);
                assertThat((cell[0] & 0xff) << 8 | cell[1] & 0xff).isEqualTo(i);
            }
        }
    }

    private static GatewayLimits quick() {
        return new GatewayLimitsBuilder()
                .handshakeTimeoutMillis(300)
                .helloTimeoutMillis(300)
                .pingIntervalMillis(100)
                .idleTimeoutMillis(500)
                .build();
    }
}
