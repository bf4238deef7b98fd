package org.nonos.mesh.gateway.service.web;

import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.DeniedCapsule;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * Carries out a creating call at most once for each {@code Idempotency-Key}, and gives a retry the first answer. A creating call is a POST
 * that is answered with 201 or 202, so no endpoint needs code of its own. Operator events also commit their keys themselves.
 */
public final class IdempotencyFilter implements WebFilter, Ordered {

    static final String HEADER = "Idempotency-Key";

    private static final Logger LOG = LoggerFactory.getLogger(IdempotencyFilter.class);
    private static final Pattern KEY = Pattern.compile("\\p{Graph}{1,255}");

    private static final String REPLAYED = "Idempotent-Replayed";
    private static final String KEY_ATTRIBUTE = "mesh.idempotency-key";

    /** A call to this path that has no stored answer is simply made again, because the journal knows its key. */
    static final String EVENTS_PATH = ApiEndpoint.ROOT + "/operator-events";

    private final AnswerTable table;

    public IdempotencyFilter(AnswerTable table) {
        this.table = table;
    }

    /** Returns the key of a request to {@link #EVENTS_PATH}, which that endpoint must commit together with its event. */
    public static Optional<Bytes32> keyOf(ServerHttpRequest request) {
        return Optional.ofNullable((Bytes32) request.getAttributes().get(KEY_ATTRIBUTE));
    }

    /** Makes the filter tell the client, in a header, that the endpoint has repeated the answer to an earlier request. */
    public static void markReplayed(ServerHttpRequest request) {
        request.getAttributes().put(REPLAYED, true);
    }

    static boolean isCreating(int status) {
        return status == HttpStatus.CREATED.value() || status == HttpStatus.ACCEPTED.value();
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpRequest request = exchange.getRequest();
        List<String> keys = request.getHeaders().getOrEmpty(HEADER);
        Optional<String> caller = Caller.of(request);
        if (keys.isEmpty() || caller.isEmpty() || !HttpMethod.POST.equals(request.getMethod())) {
            return chain.filter(exchange);
        }
        if (keys.size() > 1 || !KEY.matcher(keys.getFirst()).matches()) {
            return Mono.error(CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    HEADER + " must be given once, as 1 to 255 visible ASCII characters, such as a UUID."));
        }
        AnswerTable.Key key = table.key(caller.get(), keys.getFirst());
        HashedRequest hashed = new HashedRequest(request);
        boolean repeatable = request.getPath().pathWithinApplication().value().equals(EVENTS_PATH);
        if (repeatable) {
            exchange.getAttributes().put(KEY_ATTRIBUTE, key.id());
        }
        Mono<Void> work = Blocking.call(() -> table.begin(key, repeatable)).flatMap(earlier -> switch (earlier) {
            case AnswerTable.Earlier.None() ->
                new FirstAttempt(key, hashed, exchange.getResponse()).run(exchange, chain);
            case AnswerTable.Earlier.Answered(byte[] answer) -> repeat(answer, hashed, exchange.getResponse());
            case AnswerTable.Earlier.Running() ->
                Mono.error(CallFailure.stillRunning(
                        "The first request with this key is still running. Try again in a moment."));
            case AnswerTable.Earlier.Interrupted() ->
                Mono.error(
                        CallFailure.conflict(
                                ErrorCodes.OUTCOME_UNKNOWN,
                                "The first request with this key was interrupted, and may have been carried out. Check that, and use a new key if it was not."));
        });
        // A client that gives up is about to retry. The cache keeps its cancellation from the work, so the answer is
        // still stored.
        return Mono.deferContextual(context -> work.contextWrite(context).cache());
    }

    /** @param answer is {@code target hash | body hash | status u16 | JSON} */
    private static Mono<Void> repeat(byte[] answer, HashedRequest request, ServerHttpResponse response) {
        ByteReader stored = new ByteReader(answer);
        Bytes32 target = stored.bytes32();
        Bytes32 body = stored.bytes32();
        int status = stored.u16();
        byte[] json = stored.bytes(stored.remaining());
        return request.getBody().map(DataBufferUtils::release).then(Mono.defer(() -> {
            if (!target.equals(request.targetHash())
                    || !(body.equals(Bytes32.ZERO) || body.equals(request.bodyHash()))) {
                return Mono.error(CallFailure.keyReused());
            }
            response.setRawStatusCode(status);
            response.getHeaders().setContentType(MediaType.APPLICATION_JSON);
            response.getHeaders().set(REPLAYED, "true");
            return response.writeWith(
                    Mono.fromSupplier(() -> response.bufferFactory().wrap(json)));
        }));
    }

    /** Records what has become of a key before the client can see any answer. */
    private final class FirstAttempt extends ServerHttpResponseDecorator {

        private final AnswerTable.Key key;
        private final HashedRequest request;
        private final AtomicBoolean settled = new AtomicBoolean();

        FirstAttempt(AnswerTable.Key key, HashedRequest request, ServerHttpResponse response) {
            super(response);
            this.key = key;
            this.request = request;
        }

        Mono<Void> run(ServerWebExchange exchange, WebFilterChain chain) {
            return Mono.defer(() -> chain.filter(
                            exchange.mutate().request(request).response(this).build()))
                    .onErrorResume(failure -> settle(mayHaveCreated(failure) ? table::interrupted : table::refused)
                            .then(Mono.error(failure)))
                    .then(Mono.defer(() -> settleWith(new byte[0])));
        }

        @Override
        public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
            if (!isCreating(status())) {
                return settle(table::refused).then(super.writeWith(body));
            }
            if (request.getAttributes().containsKey(REPLAYED)) {
                getHeaders().set(REPLAYED, "true");
            }
            return DataBufferUtils.join(body)
                    .map(JsonBodies::drain)
                    .defaultIfEmpty(new byte[0])
                    .flatMap(json -> settleWith(json)
                            .then(super.writeWith(
                                    Mono.fromSupplier(() -> bufferFactory().wrap(json)))));
        }

        private int status() {
            return Objects.requireNonNullElse(getStatusCode(), HttpStatus.OK).value();
        }

        private Mono<Void> settleWith(byte[] json) {
            byte[] answer = new ByteWriter()
                    .bytes32(request.targetHash())
                    .bytes32(request.bodyHash())
                    .u16(status())
                    .bytes(json)
                    .toArray();
            return settle(isCreating(status()) ? it -> table.answered(it, answer) : table::refused);
        }

        private boolean mayHaveCreated(Throwable failure) {
            return !request.isBroken()
                    && switch (failure) {
                        case ResponseStatusException web -> web.getStatusCode().is5xxServerError();
                        case CallFailure _, StatusRuntimeException _, StoreException _ ->
                            DeniedCapsule.in(failure).isEmpty()
                                    && CallFailure.of(failure).isOutcomeUnknown();
                        default -> true;
                    };
        }

        /** The client gets its answer even if the disk fails. A retry then finds the request interrupted. */
        private Mono<Void> settle(Consumer<AnswerTable.Key> outcome) {
            return settled.getAndSet(true)
                    ? Mono.empty()
                    : Blocking.run(() -> outcome.accept(key))
                            .doOnError(
                                    StoreException.class,
                                    e -> LOG.warn(
                                            "the answer to a request with an idempotency key is not stored: {}",
                                            e.getMessage()))
                            .onErrorComplete(StoreException.class);
        }
    }

    /** This filter follows the guard, which says who calls. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE + 20;
    }
}
