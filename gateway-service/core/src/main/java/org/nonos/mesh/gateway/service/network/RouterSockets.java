package org.nonos.mesh.gateway.service.network;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.gateway.portmap.Router;
import org.nonos.mesh.protocol.discovery.Endpoint;

/** Speaks with one router. Answers from other addresses are passed over, and URLs of other hosts are not followed. */
record RouterSockets(InetAddress address, InetAddress ownAddress) implements Router {

    private static final int CONTROL_PORT = 5_351;
    private static final InetSocketAddress SSDP =
            new InetSocketAddress(InetAddress.ofLiteral("239.255.255.250"), 1_900);
    private static final int FIRST_WAIT_MILLIS = 250;
    private static final int LAST_WAIT_MILLIS = 1_000;
    private static final int HTTP_MILLIS = 3_000;
    private static final int MOST_DATAGRAM_BYTES = 1_500;
    private static final int MOST_DOCUMENT_BYTES = 65_536;

    /** Empty where no route leads there, or where this machine has a public address and needs no mapping. */
    static Optional<Router> to(InetAddress address) {
        try (DatagramSocket probe = new DatagramSocket()) {
            probe.connect(new InetSocketAddress(address, CONTROL_PORT));
            return probe.getLocalAddress() instanceof Inet4Address own
                            && !Endpoint.isPublic(own.getHostAddress() + ":" + CONTROL_PORT)
                    ? Optional.of(new RouterSockets(address, own))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<byte[]> ask(byte[] request) {
        return exchange(request, new InetSocketAddress(address, CONTROL_PORT));
    }

    /** Many routers answer only the multicast; the unicast before it opens a stateful host firewall for that answer. */
    @Override
    public Optional<String> search(String request) {
        return exchange(
                        request.getBytes(StandardCharsets.US_ASCII),
                        new InetSocketAddress(address, SSDP.getPort()),
                        SSDP)
                .map(answer -> new String(answer, StandardCharsets.ISO_8859_1));
    }

    private Optional<byte[]> exchange(byte[] request, InetSocketAddress... targets) {
        try (DatagramSocket socket = new DatagramSocket(0, ownAddress)) {
            Optional<byte[]> answer = Optional.empty();
            for (int waitMillis = FIRST_WAIT_MILLIS;
                    answer.isEmpty() && waitMillis <= LAST_WAIT_MILLIS;
                    waitMillis *= 2) {
                for (InetSocketAddress to : targets) {
                    socket.send(new DatagramPacket(request, request.length, to));
                }
                answer = receive(socket, waitMillis);
            }
            return answer;
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Optional<byte[]> receive(DatagramSocket socket, int waitMillis) throws IOException {
        socket.setSoTimeout(waitMillis);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
        try {
            do {
                DatagramPacket packet = new DatagramPacket(new byte[MOST_DATAGRAM_BYTES], MOST_DATAGRAM_BYTES);
                socket.receive(packet);
                if (address.equals(packet.getAddress())) {
                    return Optional.of(Arrays.copyOf(packet.getData(), packet.getLength()));
                }
            } while (System.nanoTime() < deadline);
            return Optional.empty();
        } catch (SocketTimeoutException e) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> get(String url) {
        return send(url, url, HttpRequest.newBuilder());
    }

    @Override
    public Optional<String> call(String base, String url, String action, String body) {
        return send(
                base,
                url,
                HttpRequest.newBuilder()
                        .header("Content-Type", "text/xml; charset=\"utf-8\"")
                        .header("SOAPAction", '"' + action + '"')
                        .POST(BodyPublishers.ofString(body)));
    }

    private Optional<String> send(String base, String url, HttpRequest.Builder request) {
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                // After a move, the former router's address may belong to another machine, which must get nothing.
                .localAddress(ownAddress)
                .build();
        try {
            URI target = URI.create(base).resolve(url);
            if (!"http".equals(target.getScheme()) || !address.getHostAddress().equals(target.getHost())) {
                return Optional.empty();
            }
            return Optional.of(client.sendAsync(
                            request.uri(target).build(),
                            BodyHandlers.limiting(
                                    BodyHandlers.ofString(StandardCharsets.ISO_8859_1), MOST_DOCUMENT_BYTES))
                    .orTimeout(HTTP_MILLIS, TimeUnit.MILLISECONDS)
                    .join()
                    .body());
        } catch (IllegalArgumentException | CompletionException e) {
            return Optional.empty();
        } finally {
            client.shutdownNow();
        }
    }
}
