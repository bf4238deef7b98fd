package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.proxy.Socks5ProxyHandler;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.admission.CarrierBudget;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.gateway.link.KeepAlive;
import org.nonos.mesh.gateway.realm.TestKeys;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.link.LinkMessage;

/** Links through a SOCKS5 proxy of the test's own, which stands for a daemon. */
@Tag("slow")
class CarriedLinksTest {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String ONION = "pg6mmjiyjmcrsslvykfwnntlaru7p5svn6y2ymmju6nubxndf4pscryd.onion";

    private final TestNode near = new TestNode(1);
    private final TestNode far = new TestNode(2);
    private final int carriedPort = far.links.listenFor(Carrier.TOR);
    private final ServerSocket proxy = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final Thread proxying;
    private volatile byte reply;

    CarriedLinksTest() throws IOException {
        proxying = Thread.startVirtualThread(() -> {
            try (Socket client = proxy.accept();
                    Socket target = new Socket("127.0.0.1", carriedPort)) {
                greet(new DataInputStream(client.getInputStream()), client.getOutputStream());
                Thread.startVirtualThread(() -> copy(target, client));
                copy(client, target);
            } catch (IOException e) {
                // The test is over.
            }
        });
    }

    private void greet(DataInputStream in, OutputStream out) throws IOException {
        in.skipNBytes(1);
        in.skipNBytes(in.read());
        out.write(new byte[] {5, 2});
        in.skipNBytes(1);
        asked.add(new String(in.readNBytes(in.read()), StandardCharsets.US_ASCII));
        in.skipNBytes(in.read());
        out.write(new byte[] {1, 0});
        in.skipNBytes(4);
        asked.add(new String(in.readNBytes(in.read()), StandardCharsets.US_ASCII) + ":" + in.readUnsignedShort());
        out.write(new byte[] {5, reply, 0, 1, 0, 0, 0, 0, 0, 0});
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One end has closed.
        }
    }

    @AfterEach
    void close() throws IOException {
        near.close();
        far.close();
        proxy.close();
    }

    private void useProxy(TestNode node) {
        node.links.useDetours((_, _) -> Optional.of(new Detour(
                Carrier.TOR, (InetSocketAddress) proxy.getLocalSocketAddress(), ONION, 40_511, "name", "x")));
    }

    private void linkThroughProxy() {
        useProxy(near);
        near.links.dial(far.id(), List.of(ONION + ":40511"));
        await().atMost(LIMIT).until(() -> near.linkedTo(far) && far.linkedTo(near));
    }

    @Test
    void neitherEndOfACarriedLinkLearnsAnAddressARoundTripOrAClock() {
        linkThroughProxy();
        assertThat(asked).containsExactly("name", ONION + ":40511");
        // Behind three exchanges on one stream, the first PONG and any CLOCK have arrived.
        for (int round = 1; round <= 6; round++) {
            TestNode from = round % 2 == 0 ? near : far;
            TestNode to = round % 2 == 0 ? far : near;
            int before = to.frames.size();
            from.linkTo(to).send(new Frame(Layer.GATEWAY, LinkMessage.CLOCK_ASK.wireNumber(), new byte[0]));
            from.linkTo(to).send(new Frame(Layer.GOSSIP, 1, new byte[1]));
            await().atMost(LIMIT).until(() -> to.frames.size() > before);
        }
        for (Link link : List.of(near.linkTo(far), far.linkTo(near))) {
            assertThat(link.remoteAddress()).isEqualTo("via tor");
            assertThat(link.figures().rttMicros()).isZero();
            assertThat(link.figures().deliveredBytesPerSecond()).isZero();
        }
        for (TestNode node : List.of(near, far)) {
            assertThat(node.links.clockVotes()).isEmpty();
            assertThat(node.refusals).doesNotContainKey("bad-clock");
        }
    }

    @Test
    void aDirectAddressComesFirst() {
        useProxy(near);
        near.links.dial(far.id(), List.of(ONION + ":40511", far.endpoint()));
        await().atMost(LIMIT).until(() -> near.linkedTo(far));
        assertThat(near.linkTo(far).carrier()).isEmpty();
        assertThat(asked).isEmpty();
    }

    @Test
    void theCheckOfAWayTellsWhetherItLeadsAnywhere() throws IOException {
        Detour way = new Detour(Carrier.TOR, (InetSocketAddress) proxy.getLocalSocketAddress(), ONION, 1, "name", "x");
        assertThat(near.links.connects(way)).isTrue();
        proxy.close();
        assertThat(near.links.connects(way)).isFalse();
    }

    @Test
    void aProxyThatIsGoneEndsTheDial() throws IOException, InterruptedException {
        useProxy(near);
        proxy.close();
        // The port takes connections until the thread that waits in accept has woken.
        proxying.join();
        assertThat(failureOfADial()).isEqualTo(LinkEnd.PROXY_ABSENT);
    }

    /** Tor replies 2 on a port with the flag NoOnionTraffic, and 240 if it finds no descriptor and gives extended errors. */
    @ParameterizedTest
    @CsvSource({"2, PROXY_REFUSED", "8, PROXY_REFUSED", "4, UNREACHABLE_BY_PROXY", "240, UNREACHABLE_BY_PROXY"})
    void aFailedDialHasTheProxysReason(int code, LinkEnd reason) {
        reply = (byte) code;
        useProxy(near);
        assertThat(failureOfADial()).isEqualTo(reason);
    }

    private LinkEnd failureOfADial() {
        near.links.dial(far.id(), List.of());
        return await().atMost(LIMIT)
                .until(() -> near.links.lastFailure(far.id()), Optional::isPresent)
                .orElseThrow();
    }

    /** As a daemon does that finds no descriptor: it takes the request, and says nothing for minutes. */
    @Test
    void aProxyThatMakesNoConnectionIsGivenUpAfter45Seconds() {
        Socks5ProxyHandler handler = new Detour(
                        Carrier.TOR, (InetSocketAddress) proxy.getLocalSocketAddress(), ONION, 1, "name", "x")
                .handler();
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        channel.pipeline().addLast(handler);
        channel.connect(InetSocketAddress.createUnresolved(ONION, 1));
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {5, 2}));
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {1, 0}));
        assertThat(channel.outboundMessages()).as("greeting, name, request").hasSize(3);

        channel.advanceTimeBy(44_999, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        assertThat(handler.connectFuture().isDone()).isFalse();

        channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        assertThat(handler.connectFuture().cause()).hasMessageContaining("timeout");
        assertThat(channel.isOpen()).isFalse();
        channel.releaseOutbound();
    }

    @Test
    void aHiddenNodeNamesNoAddressAndNeitherDialsNorPunchesDirectly() {
        LinkSettings settings = new LinkSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        List.of("192.0.2.1:1"),
                        true,
                        true,
                        true,
                        0)
                .hiding();
        try (Links hidden = new Links(
                settings,
                GatewayLimits.defaults(),
                TestKeys.gate(),
                TestIdentities.of(0),
                new SecureRandom(),
                System::currentTimeMillis,
                _ -> {},
                near)) {
            hidden.start();
            hidden.refreshEndpoints(Optional.of("192.0.2.2:2"));
            assertThat(hidden.endpoints()).isEmpty();
            assertThat(hidden.port()).isZero();
            hidden.punch(far.id(), far.endpoint(), Optional.empty(), 0, 20);
            assertThat(hidden.isDialling(far.id())).isFalse();
            hidden.dial(far.id(), List.of(far.endpoint()), List.of(far.endpoint()));
            await().atMost(LIMIT).until(() -> hidden.lastFailure(far.id()).isPresent());
            assertThat(hidden.lastFailure(far.id())).contains(LinkEnd.NO_USABLE_ENDPOINT);
            hidden.overlayEndpoint(OverlayEndpoint.of(ONION + ":40511"));
            assertThat(hidden.endpoints()).containsExactly(ONION + ":40511");
        }
    }

    @Test
    void aThousandCarriedConnectionsLeaveDirectPeersTheirPlaces() throws IOException {
        List<Socket> flood = new ArrayList<>();
        try {
            for (int i = 0; i < 1_000; i++) {
                Socket socket = new Socket("127.0.0.1", carriedPort);
                flood.add(socket);
                if (i >= 200) {
                    socket.close();
                }
            }
            await().atMost(LIMIT).until(() -> far.refusals.containsKey("handshake-rate"));
            assertThat(far.links.admission().connections()).isZero();
            near.dial(far);
            await().atMost(LIMIT).until(() -> near.linkedTo(far));
        } finally {
            for (Socket socket : flood) {
                socket.close();
            }
        }
    }

    @Test
    void carriedConnectionsHaveABudgetOfWhichOwnDialsKeepAPart() {
        CarrierBudget budget = new CarrierBudget(0);
        assertThat(IntStream.range(0, 100)
                        .filter(second -> budget.admit(true, 1_000L * second).isEmpty()))
                .hasSize(56);
        assertThat(IntStream.range(0, 100)
                        .filter(_ -> budget.admit(false, 100_000).isEmpty()))
                .hasSize(8);
    }

    @Test
    void aBanHitsOneNodeAndNotAllWhoComeTheSameWay() {
        try (TestNode offender = new TestNode(3)) {
            offender.links.dial(far.id(), List.of("127.0.0.1:" + carriedPort));
            await().atMost(LIMIT).until(() -> far.linkedTo(offender));
            far.links.penalise(offender.id(), "test", 1_000);
            assertThat(far.links.admission().isBanned(offender.id())).isTrue();
            linkThroughProxy();
        }
    }

    @Test
    void aCarriedLinkIsGivenMoreTime() {
        assertThat(Opening.ACCEPTED.patienceMillis(10_000)).isEqualTo(10_000);
        assertThat(Opening.ACCEPTED.over(Carrier.TOR).patienceMillis(10_000)).isEqualTo(30_000);
        KeepAlive keepAlive = new KeepAlive(GatewayLimits.defaults(), CarrierBudget.SILENCE_MILLIS, false, 0);
        assertThat(LongStream.of(5_000, 55_000, 60_000).mapToObj(now -> keepAlive.look(false, false, 0, now)))
                .containsExactly(KeepAlive.Due.PING, KeepAlive.Due.PING, KeepAlive.Due.CLOSE);
    }
}
