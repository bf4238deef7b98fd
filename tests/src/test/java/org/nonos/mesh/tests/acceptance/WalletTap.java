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
import tools.jackson.databind.json.JsonMapper;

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
    private final Map<String, String> falsePayments = new ConcurrentHashMap<>();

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

    /** At every call about this bill: a node asks again after a call has failed, and must not get the true proof then. */
    void payWith(String bill, String answer) {
        falsePayments.put(bill, answer);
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
            String bill = JsonMapper.shared().readTree(asked).required("bill").asString();
            String given = path.equals("/pay") ? falsePayments.getOrDefault(bill, answer.body()) : answer.body();
            byte[] body = (step == null ? given : step.answer(given)).getBytes(UTF_8);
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
