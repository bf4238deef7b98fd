package org.nonos.mesh.gateway.service.beacon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.realm.TestKeys;

class BeaconSocketsTest {

    private final Map<String, Integer> refusals = new ConcurrentHashMap<>();

    private record Heard(String source, byte[] payload) {}

    private BeaconSockets open(int port, BlockingQueue<Heard> heard, int... keys) {
        BeaconSettings settings = new BeaconSettings(port, "239.255.77.78", "ff02::4e4f:4e4f", List.of(), true);
        BeaconSockets sockets = new BeaconSockets(
                settings,
                GatewayLimits.defaults(),
                TestKeys.gate(keys),
                () -> 0,
                reason -> refusals.merge(reason, 1, Integer::sum),
                (source, payload) -> heard.add(new Heard(source, payload)));
        sockets.start();
        return sockets;
    }

    private static int freePort() throws Exception {
        try (DatagramSocket socket = new DatagramSocket(0)) {
            return socket.getLocalPort();
        }
    }

    @Test
    void severalNodesOfOneMachineHearEachOther() throws Exception {
        int port = freePort();
        BlockingQueue<Heard> first = new LinkedBlockingQueue<>();
        BlockingQueue<Heard> second = new LinkedBlockingQueue<>();
        try (BeaconSockets a = open(port, first);
                BeaconSockets b = open(port, second)) {
            assertThat(a.multicastInterfaces()).isNotEmpty();
            assertThat(a.send(BeaconSockets.MULTICAST, new byte[] {1, 2, 3})).isTrue();
            assertThat(second.poll(5, TimeUnit.SECONDS))
                    .satisfies(h -> assertThat(h.payload()).containsExactly(1, 2, 3));
            assertThat(b.send(BeaconSockets.MULTICAST, new byte[] {4})).isTrue();
            Heard heard = first.poll(5, TimeUnit.SECONDS);
            while (heard != null && heard.payload().length != 1) {
                heard = first.poll(5, TimeUnit.SECONDS);
            }
            assertThat(heard).isNotNull();
            assertThat(heard.source()).endsWith(":" + port);
        }
    }

    @Test
    void tooLongAndTooManyAreCountedAndDropped() throws Exception {
        int port = freePort();
        BlockingQueue<Heard> heard = new LinkedBlockingQueue<>();
        try (BeaconSockets a = open(port, heard);
                DatagramSocket sender = new DatagramSocket()) {
            InetAddress host = InetAddress.getLoopbackAddress();
            sender.send(new DatagramPacket(new byte[1_201], 1_201, host, port));
            sender.send(new DatagramPacket(new byte[1_200], 1_200, host, port));
            // These are short, so that the socket's buffer holds them all even if its reader is late.
            for (int i = 0; i < 120; i++) {
                sender.send(new DatagramPacket(new byte[1], 1, host, port));
            }
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
            while (refusals.getOrDefault("datagram-rate", 0) < 50 && System.nanoTime() < deadline) {
                TimeUnit.MILLISECONDS.sleep(5);
            }
            assertThat(refusals).containsEntry("datagram-too-long", 1);
            assertThat(refusals.get("datagram-rate")).isGreaterThanOrEqualTo(50);
            assertThat(heard).hasSizeBetween(1, 60);
            assertThat(a.send("not a target", new byte[1])).isFalse();
            assertThat(a.send("127.0.0.1:" + port, new byte[1_201])).isFalse();
        }
    }

    @Test
    void aClosedNodesBeaconsReachOnlyWhoSharesAKey() throws Exception {
        int port = freePort();
        BlockingQueue<Heard> byMember = new LinkedBlockingQueue<>();
        BlockingQueue<Heard> byStrangers = new LinkedBlockingQueue<>();
        try (BeaconSockets sender = open(port, new LinkedBlockingQueue<>(), 1);
                BeaconSockets _ = open(port, byMember, 2, 1);
                BeaconSockets _ = open(port, byStrangers, 3);
                BeaconSockets _ = open(port, byStrangers)) {
            sender.send(BeaconSockets.MULTICAST, new byte[] {1, 2, 3});
            assertThat(byMember.poll(15, TimeUnit.SECONDS).payload()).containsExactly(1, 2, 3);
            await().until(() -> refusals.getOrDefault("beacon-key", 0) >= 2);
            assertThat(byStrangers).isEmpty();
        }
    }

    @Test
    void aClosedNodeSealsUnicastsUnderEachKeyAndDropsPlainOnes() throws Exception {
        int port = freePort();
        BlockingQueue<Heard> heard = new LinkedBlockingQueue<>();
        try (BeaconSockets closed = open(port, heard, 2, 1);
                DatagramSocket other = new DatagramSocket()) {
            other.setSoTimeout(15_000);
            closed.send("127.0.0.1:" + other.getLocalPort(), new byte[] {7});
            for (int key : List.of(2, 1)) {
                DatagramPacket packet = new DatagramPacket(new byte[100], 100);
                other.receive(packet);
                assertThat(TestKeys.gate(key)
                                .admit(Arrays.copyOf(packet.getData(), packet.getLength()))
                                .asOptional())
                        .contains(new byte[] {7});
            }
            other.send(new DatagramPacket(new byte[100], 100, InetAddress.getLoopbackAddress(), port));
            await().until(() -> refusals.containsKey("unsealed-beacon"));
            assertThat(heard).isEmpty();
        }
    }
}
