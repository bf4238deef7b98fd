package org.nonos.mesh.gateway.service.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.protocol.clock.ClockCheck;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpStatus;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class IdempotencyTest {

    private static final long DAY = 86_400_000;
    private static final AnswerTable.Limits LIMITS = new AnswerTable.Limits(3, 1_000, 60_000);

    @TempDir
    Path folder;

    private final AtomicLong clock = new AtomicLong();
    private final AtomicInteger created = new AtomicInteger();
    private long aheadMillis;
    private boolean peersAgree;
    private AnswerTable table;
    private Supplier<Mono<String>> endpoint = this::create;
    private String caller = "operator";

    @BeforeEach
    void open() {
        table = new AnswerTable(
                () -> SqliteStore.open(folder.resolve("db")),
                new byte[32],
                new SecureRandom(),
                new ClockCheck(() -> clock.incrementAndGet() + aheadMillis, clock::get, () -> peersAgree),
                LIMITS);
    }

    @AfterEach
    void close() {
        table.close();
    }

    private void restart() {
        close();
        open();
    }

    private Mono<String> create() {
        return Mono.just("secret " + created.incrementAndGet());
    }

    /** Gives the answer's body, or the code of its problem. */
    private Mono<String> request(String key, String path, Flux<String> body) {
        MockServerWebExchange call = MockServerWebExchange.from(MockServerHttpRequest.post(path)
                .header(IdempotencyFilter.HEADER, key)
                .body(body.map(it -> DefaultDataBufferFactory.sharedInstance.wrap(it.getBytes(UTF_8)))));
        Caller.markToken(call, caller);
        return new IdempotencyFilter(table)
                .filter(
                        call,
                        it -> it.getRequest()
                                .getBody()
                                .then(Mono.defer(endpoint))
                                .flatMap(text -> {
                                    it.getResponse().setStatusCode(HttpStatus.CREATED);
                                    return it.getResponse()
                                            .writeWith(Mono.just(it.getResponse()
                                                    .bufferFactory()
                                                    .wrap(text.getBytes(UTF_8))));
                                }))
                .then(Mono.defer(() -> call.getResponse().getBodyAsString()))
                .onErrorResume(failure -> Mono.just(failure instanceof CallFailure known ? known.code() : "failed"));
    }

    private String post(String key) {
        return request(key, "/things", Flux.just("bo", "dy")).block();
    }

    @Test
    void aRetryGetsTheFirstAnswerAlsoAfterARestart() {
        assertThat(post("a")).isEqualTo("secret 1");
        restart();
        assertThat(request("a", "/things", Flux.just("body")).block()).isEqualTo("secret 1");
        assertThat(request("a", "/things", Flux.just("other")).block()).isEqualTo(ErrorCodes.KEY_REUSED);
        assertThat(request("a", "/things?more=1", Flux.just("body")).block()).isEqualTo(ErrorCodes.KEY_REUSED);
        caller = "another token";
        assertThat(post("a")).isEqualTo("secret 2");
        close();
        assertThat(folder.resolve("db"))
                .content(StandardCharsets.ISO_8859_1)
                .contains("answer")
                .doesNotContain("secret");
    }

    @Test
    void theWorkGoesOnWhenTheClientHangsUp() {
        CompletableFuture<String> answer = new CompletableFuture<>();
        startAndHangUp(answer);
        assertThat(post("a")).isEqualTo(ErrorCodes.STILL_RUNNING);
        answer.complete("late");
        assertThat(Mono.fromSupplier(() -> post("a"))
                        .repeat()
                        .filter(it -> !it.equals(ErrorCodes.STILL_RUNNING))
                        .blockFirst(Duration.ofMinutes(1)))
                .isEqualTo("late");
        assertThat(created).hasValue(0);
    }

    private void startAndHangUp(CompletableFuture<String> answer) {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        endpoint = () -> Mono.fromFuture(answer).doOnSubscribe(_ -> begun.complete(null));
        Disposable client = request("a", "/things", Flux.just("body")).subscribe();
        begun.join();
        client.dispose();
        endpoint = this::create;
    }

    @Test
    void aRequestThatTheNodeDiedOnIsNotRepeated() {
        startAndHangUp(new CompletableFuture<>());
        restart();
        assertThat(post("a")).isEqualTo(ErrorCodes.OUTCOME_UNKNOWN);
    }

    @Test
    void anEventThatTheNodeDiedOnIsAskedForAgainBecauseTheJournalKnowsItsKey() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        endpoint = () -> Mono.<String>never().doOnSubscribe(_ -> begun.complete(null));
        request("a", IdempotencyFilter.EVENTS_PATH, Flux.just("body")).subscribe();
        begun.join();
        restart();
        endpoint = this::create;

        assertThat(request("a", IdempotencyFilter.EVENTS_PATH, Flux.just("body"))
                        .block())
                .isEqualTo("secret 1");
        assertThat(post("a")).isEqualTo(ErrorCodes.KEY_REUSED);
    }

    @Test
    void aRefusalFreesTheKeyButATimeoutDoesNot() {
        assertThat(request("a", "/things", Flux.error(new IOException("hung up")))
                        .block())
                .isEqualTo("failed");
        endpoint = () -> Mono.error(CallFailure.busy("There is no free place."));
        assertThat(post("a")).isEqualTo(ErrorCodes.LAYER_BUSY);
        endpoint = () -> Mono.error(Status.DEADLINE_EXCEEDED.asRuntimeException());
        assertThat(post("b")).isEqualTo("failed");
        endpoint = this::create;
        restart();
        assertThat(post("a")).isEqualTo("secret 1");
        assertThat(post("b")).isEqualTo(ErrorCodes.OUTCOME_UNKNOWN);
    }

    @Test
    void theOldestKeysAreForgottenByCountBytesAndAge() {
        List.of("a", "b", "c").forEach(this::post);
        restart();
        assertThat(post("a")).isEqualTo("secret 1");
        post("d");
        assertThat(post("b")).isEqualTo("secret 2");
        assertThat(post("a")).isEqualTo("secret 5");

        endpoint = () -> Mono.just("x".repeat(850));
        post("large");
        endpoint = this::create;
        assertThat(post("a")).isEqualTo("secret 6");

        clock.addAndGet(LIMITS.lifetimeMillis());
        assertThat(post("a")).isEqualTo("secret 7");
    }

    @ParameterizedTest
    @ValueSource(longs = {400 * DAY, -400 * DAY})
    void aWrongClockNeitherForgetsAKeyNorKeepsItLonger(long jumpMillis) {
        post("before");
        aheadMillis = jumpMillis;
        post("during");
        restart();
        assertThat(post("before")).isEqualTo("secret 1");

        aheadMillis = 0;
        peersAgree = true;
        restart();

        assertThat(Stream.of("before", "during").map(this::post)).containsExactly("secret 1", "secret 2");
        clock.addAndGet(LIMITS.lifetimeMillis());
        assertThat(Stream.of("during", "before").map(this::post)).containsExactly("secret 3", "secret 4");
    }

    @Test
    void aKeyExpiresWhileTheNodeIsStoppedOnceAPeerConfirmsTheTime() {
        peersAgree = true;
        post("a");
        peersAgree = false;
        clock.addAndGet(7 * DAY);
        restart();
        assertThat(post("a")).isEqualTo("secret 1");

        peersAgree = true;

        assertThat(post("a")).isEqualTo("secret 2");
    }

    @Test
    void theKeyThatWasUsedFirstIsEvictedFirstAlthoughTheClockWasSetBack() {
        aheadMillis = DAY;
        post("first");
        aheadMillis = 0;
        post("second");
        post("third");
        restart();

        post("fourth");

        assertThat(Stream.of("second", "first").map(this::post)).containsExactly("secret 2", "secret 5");
    }

    @Test
    void aMalformedKeyIsRefused() {
        assertThat(Stream.of("", "two words", "k".repeat(256)).map(this::post)).containsOnly(ErrorCodes.BAD_REQUEST);
        assertThat(created).hasValue(0);
    }

    @Test
    void aRequestThatHasTimedOutOrFailedElsewhereIsNotCarriedOutAgain() {
        Map.of(
                        "late",
                        CallFailure.of(new CompletionException(new TimeoutException())),
                        "elsewhere",
                        new CallFailure(
                                CallFailure.Kind.UPSTREAM_FAILED, ErrorCodes.LINK_UNREACHABLE, "Nobody answers."))
                .forEach((key, failure) -> {
                    endpoint = () -> Mono.error(failure);
                    assertThat(post(key)).isEqualTo(failure.code());
                    endpoint = this::create;
                    assertThat(post(key)).isEqualTo(ErrorCodes.OUTCOME_UNKNOWN);
                });
    }
}
