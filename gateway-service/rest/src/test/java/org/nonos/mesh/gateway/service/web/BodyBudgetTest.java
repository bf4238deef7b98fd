package org.nonos.mesh.gateway.service.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class BodyBudgetTest {

    private static final int KIB = 1024;
    private static final int MEMORY_BYTES = 2048 * KIB;
    private static final int DISK_BYTES = 8192 * KIB;

    @TempDir
    Path folder;

    private final List<Request> requests = new ArrayList<>();
    private BodyBudget budget;

    /** A request whose endpoint keeps the body until the request is closed. */
    private final class Request {
        final Sinks.Many<DataBuffer> pieces = Sinks.many().unicast().onBackpressureBuffer();
        final CompletableFuture<byte[]> body = new CompletableFuture<>();
        final AtomicInteger unread = new AtomicInteger();
        final Disposable running;

        Request(long announced) {
            MockServerHttpRequest.BodyBuilder post = MockServerHttpRequest.post("/");
            if (announced >= 0) {
                post.contentLength(announced);
            }
            MockServerWebExchange exchange =
                    MockServerWebExchange.from(post.body(pieces.asFlux().doOnNext(_ -> unread.decrementAndGet())));
            running = budget.filter(
                            exchange,
                            it -> WholeBody.read(it.getRequest(), 6144 * KIB, "too long")
                                    .doOnNext(body::complete)
                                    .then(Mono.never()))
                    .subscribe(null, body::completeExceptionally);
            requests.add(this);
        }

        Request send(byte[] bytes) {
            pieces.emitNext(DefaultDataBufferFactory.sharedInstance.wrap(bytes), Sinks.EmitFailureHandler.FAIL_FAST);
            // The next piece is read only when this one has been dealt with, so an empty one shows that moment.
            pieces.emitNext(
                    DefaultDataBufferFactory.sharedInstance.wrap(new byte[0]), Sinks.EmitFailureHandler.FAIL_FAST);
            unread.addAndGet(2);
            await().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> unread.get() == 0 || body.isDone());
            return this;
        }

        byte[] end() {
            pieces.emitComplete(Sinks.EmitFailureHandler.FAIL_FAST);
            return body.orTimeout(30, TimeUnit.SECONDS).join();
        }
    }

    @BeforeEach
    void createBudget() {
        budget = new BodyBudget(MEMORY_BYTES, DISK_BYTES, folder);
    }

    @AfterEach
    void hangUp() {
        requests.forEach(request -> request.running.dispose());
    }

    private byte[] post(int length) {
        return new Request(length).send(new byte[length]).end();
    }

    private static void assertBusy(ThrowingCallable request) {
        assertThatThrownBy(request).cause().isInstanceOfSatisfying(CallFailure.class, failure -> {
            assertThat(Problem.of(failure).status().value()).isEqualTo(503);
            assertThat(failure.retryAfterSeconds()).isPositive();
        });
    }

    @Test
    void pausedBodiesKeepNobodyOutWhateverTheyHaveAnnouncedOrSent() {
        for (int i = 0; i < 19; i++) {
            new Request(6144 * KIB).send(new byte[1]);
        }
        for (int i = 0; i < 80; i++) {
            new Request(-1).send(new byte[WholeBody.MAX_MEMORY_BYTES]);
        }

        assertThat(post(5000 * KIB)).hasSize(5000 * KIB);
        assertThat(post(100)).hasSize(100);
    }

    @Test
    void aBodyThatMovesFromMemoryToDiskArrivesUnchangedAndLeavesNoFile() {
        byte[] sent = new byte[200_000];
        new Random(1).nextBytes(sent);
        Request request = new Request(-1);
        for (int at = 0; at < sent.length; at += 10_000) {
            request.send(Arrays.copyOfRange(sent, at, at + 10_000));
        }

        assertThat(request.end()).isEqualTo(sent);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aSecondLargeBodyIsRefusedUntilTheFirstIsAnsweredWhileSmallOnesPass() {
        post(3000 * KIB);

        assertBusy(() -> post(3000 * KIB));
        assertThat(post(JsonBodies.MAX_BYTES)).isNotEmpty();

        requests.getFirst().running.dispose();
        assertThat(post(3000 * KIB)).isNotEmpty();
    }

    @Test
    void smallBodiesAreRefusedOnceTheyFillTheBudget() {
        for (int i = 0; i < MEMORY_BYTES / (16 * KIB); i++) {
            post(16 * KIB);
        }

        assertBusy(() -> post(1));
    }

    @Test
    void theTemporaryFilesHaveALimitAndAClientThatHangsUpFreesItsPart() {
        Request paused = new Request(-1).send(new byte[6000 * KIB]);

        assertBusy(() -> post(3000 * KIB));

        paused.running.dispose();
        await().ignoreExceptions().until(() -> post(3000 * KIB).length > 0);
    }

    @Test
    void aFolderThatCannotBeWrittenIsNotReportedAsAFullDisk() {
        budget = new BodyBudget(MEMORY_BYTES, DISK_BYTES, folder.resolve("gone"));

        assertThat(post(100)).hasSize(100);
        assertThatThrownBy(() -> post(100 * KIB)).cause().isInstanceOfSatisfying(CallFailure.class, failure -> {
            assertThat(failure.code()).isEqualTo(ErrorCodes.DISK_REFUSES);
            assertThat(Problem.of(failure).status().value()).isEqualTo(500);
        });
    }
}
