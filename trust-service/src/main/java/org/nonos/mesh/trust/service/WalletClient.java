package org.nonos.mesh.trust.service;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.nonos.mesh.trust.fee.Bill;
import org.nonos.mesh.trust.fee.FeeMessage;
import org.nonos.mesh.trust.fee.WalletAnswer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The three calls to the operator's wallet program (docs/guides/fees.md). Whatever is no final answer is "later", and the core asks
 * again. What the program answers may be money, and is never logged.
 */
final class WalletClient implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WalletClient.class);

    /** A Lightning payment may take that long. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final int MAX_ANSWER_BYTES = 64 * 1024;
    private static final int OK = 200;
    private static final int PAYMENT_REFUSED = 402;

    private final URI base;
    private final JsonMapper json = JsonMapper.shared();
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    /** @param base ends with a slash */
    WalletClient(URI base) {
        this.base = base;
    }

    /** Never fails. */
    CompletableFuture<WalletAnswer> ask(Bill bill) {
        ObjectNode body = json.createObjectNode()
                .put("bill", bill.id().hex())
                .put("currency", bill.price().currency())
                .put("method", bill.price().method());
        return switch (bill.state()) {
            case DRAFTED ->
                call(
                        "bill",
                        body.put("units", bill.units()).put("amount", bill.amount()),
                        answer -> text(answer.path("request"), FeeMessage.MAX_REQUEST_BYTES));
            case PAYING ->
                call(
                        "pay",
                        body.put("request", bill.request()).put("atMost", bill.amount()),
                        answer -> text(answer.path("proof"), FeeMessage.MAX_PROOF_BYTES));
            default ->
                call(
                        "check",
                        body.put("request", bill.request())
                                .put("proof", bill.proof())
                                .put("amount", bill.amount()),
                        WalletClient::verdict);
        };
    }

    private CompletableFuture<WalletAnswer> call(String name, ObjectNode body, Function<JsonNode, WalletAnswer> read) {
        HttpRequest request = HttpRequest.newBuilder(base.resolve(name))
                .header("Content-Type", "application/json")
                .timeout(PATIENCE)
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                .build();
        return http.sendAsync(
                        request,
                        HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), MAX_ANSWER_BYTES))
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .thenApply(answer -> answer.statusCode() == OK
                        ? read.apply(json.readTree(answer.body()))
                        : answer.statusCode() == PAYMENT_REFUSED && name.equals("pay")
                                ? new WalletAnswer.No()
                                : new WalletAnswer.Later())
                .exceptionally(failure -> {
                    LOG.debug(
                            "the wallet did not answer /{}: {}",
                            name,
                            Objects.requireNonNullElse(failure.getCause(), failure)
                                    .getClass()
                                    .getSimpleName());
                    return new WalletAnswer.Later();
                });
    }

    private static WalletAnswer text(JsonNode field, int maxBytes) {
        String text = field.isString() ? field.asString().strip() : "";
        return !text.isEmpty() && isLine(text, maxBytes) ? new WalletAnswer.Yes(text) : new WalletAnswer.Later();
    }

    private static WalletAnswer verdict(JsonNode answer) {
        return switch (answer.path("paid").asString("")) {
            case "yes" -> new WalletAnswer.Yes("");
            case "no" -> new WalletAnswer.No();
            default -> new WalletAnswer.Later();
        };
    }

    /** Whether a peer would take it. */
    static boolean isLine(String text, int maxBytes) {
        return text.getBytes(StandardCharsets.UTF_8).length <= maxBytes
                && text.chars().noneMatch(Character::isISOControl);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
