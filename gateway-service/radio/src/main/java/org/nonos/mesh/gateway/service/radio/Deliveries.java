package org.nonos.mesh.gateway.service.radio;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.nonos.mesh.admin.radio.AirObjectJson;
import org.nonos.mesh.gateway.radio.RadioEffect;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands whole objects to their layers, and remembers what came of the last ones. */
final class Deliveries {

    private static final Logger LOG = LoggerFactory.getLogger(Deliveries.class);
    private static final int MAX_WAITING = 4;
    private static final int MAX_SHOWN = 16;
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final Layers layers;
    private final RadioStore store;
    private final Consumer<ObjectHead> lost;
    private final Map<ObjectHead, AirObjectJson> last = Collections.synchronizedMap(new NewestMap<>(MAX_SHOWN));
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().name("mesh-gateway-cargo").daemon(true).factory());

    /** As {@link CargoClient#deliver}. */
    interface Layers {
        CargoClient.Delivered deliver(Cargo cargo, boolean byHand);
    }

    /** @param lost hears of what is worth collecting again */
    Deliveries(Layers layers, RadioStore store, Consumer<ObjectHead> lost) {
        this.layers = layers;
        this.store = store;
        this.lost = lost;
    }

    /** Waits for a layer that is away for as long as it takes. What the node's end interrupts is found in its journal again. */
    void later(RadioEffect.Whole whole, boolean byHand) {
        try {
            thread.execute(() -> {
                while (!thread.isShutdown() && attempt(whole, byHand).isPresent()) {
                    LockSupport.parkNanos(RETRY.toNanos());
                }
            });
        } catch (RejectedExecutionException e) {
            if (!thread.isShutdown()) {
                end(whole.head(), "refused", "Too many other received objects are waiting to be stored.", "");
                lost.accept(whole.head());
            }
        }
    }

    /**
     * Of what the operator brought, who is told when a layer is away. The object then waits for it: its symbols may have come from
     * other files, or over hours of air.
     */
    void now(List<RadioEffect.Whole> objects) {
        StatusRuntimeException failure = null;
        for (RadioEffect.Whole whole : objects) {
            Optional<StatusRuntimeException> away = attempt(whole, true);
            if (away.isPresent()) {
                later(whole, true);
                failure = away.get();
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Answers with the failure where another attempt may help. */
    private Optional<StatusRuntimeException> attempt(RadioEffect.Whole whole, boolean byHand) {
        try {
            CargoClient.Delivered delivered = layers.deliver(whole.cargo(), byHand);
            end(whole.head(), "taken", delivered.sentence(), delivered.capsuleId());
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            if (EnumSet.of(
                            Status.Code.UNAVAILABLE,
                            Status.Code.DEADLINE_EXCEEDED,
                            Status.Code.CANCELLED,
                            Status.Code.UNIMPLEMENTED)
                    .contains(code)) {
                return Optional.of(e);
            }
            end(
                    whole.head(),
                    "refused",
                    Objects.requireNonNullElse(e.getStatus().getDescription(), code.name()),
                    "");
            if (code != Status.Code.INVALID_ARGUMENT && code != Status.Code.FAILED_PRECONDITION) {
                lost.accept(whole.head());
            }
        } catch (CallFailure e) {
            end(whole.head(), "refused", String.valueOf(e.getMessage()), "");
        }
        return Optional.empty();
    }

    private void end(ObjectHead head, String state, String sentence, String capsuleId) {
        LOG.info("received {} {}, {}: {}", head.kind().id(), head.name(), state, sentence);
        last.put(head, RadioView.ended(head, state, sentence, capsuleId));
        store.forget(head);
    }

    Optional<AirObjectJson> outcome(ObjectHead head) {
        return Optional.ofNullable(last.get(head));
    }

    /** The newest first. */
    List<AirObjectJson> last() {
        return List.copyOf(last.values()).reversed();
    }

    void close() {
        thread.shutdownNow();
    }
}
