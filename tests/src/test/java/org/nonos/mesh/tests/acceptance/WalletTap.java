package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands between a node and its wallet program: remembers the answers, and lets a test step in before the node has one. */
final class WalletTap implements AutoCloseable {

    static final String SECRET = "/secret-path";

    /** Gets the wallet's answer, and gives the one for the node. */
    interface Step {
        String answer(String wallets) throws InterruptedException;
    }

    private record Call(String path, String asked, String answered) {}

    private final EcashProgram wallet;
    private final HttpServer server;
    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final Map<String, Step> steps = new ConcurrentHashMap<>();

    WalletTap(EcashProgram wallet) throws IOException {
        this.wallet = wallet;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(SECRET, this::pass);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + SECRET;
    }

    long coins() throws IOException, InterruptedException {
        return wallet.call("/balance", "").path("balance").asLong(-1);
    }

    void atNext(String path, Step step) {
        steps.put(path, step);
    }

    /** What the wallet has answered to the calls about one bill. */
    List<String> answers(String path, String bill) {
        return calls.stream()
                .filter(call -> call.path().equals(path) && call.asked().contains(bill))
                .map(Call::answered)
                .toList();
    }

    private void pass(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath().substring(SECRET.length());
            String asked = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            HttpResponse<String> answer = wallet.send(path, asked);
            Step step = steps.remove(path);
            byte[] body = (step == null ? answer.body() : step.answer(answer.body())).getBytes(UTF_8);
            calls.add(new Call(path, asked, answer.body()));
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(answer.statusCode(), body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        wallet.close();
    }
}
