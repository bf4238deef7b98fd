package org.nonos.mesh.state.service.call;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.kit.loop.LayerLoop.BusyException;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.service.storage.DiskTrouble;

/** Asks the core, and waits for the answer. Where there is none, a gRPC status says why in one sentence. */
public final class CoreCalls {

    private static final long PATIENCE_MILLIS = 10_000;
    private static final long QUICK_MILLIS = 400;

    private final LayerLoop<StateInput, ?> loop;

    /** Each entry ends one call that waits. The loop refuses more than {@link LayerLoop#MAX_ASKS} calls. */
    private final Set<Consumer<Throwable>> waiting = ConcurrentHashMap.newKeySet();

    private volatile @Nullable LayerRefusal ended;

    public CoreCalls(LayerLoop<StateInput, ?> loop) {
        this.loop = loop;
    }

    /** @throws StatusRuntimeException when the core has no room or is not able to answer in time */
    public <A> A ask(Function<Ask<A>, StateInput> question) {
        return ask(question, PATIENCE_MILLIS);
    }

    /** For whoever must not wait: a scrape, a status page. */
    public <A> A askQuickly(Function<Ask<A>, StateInput> question) {
        return ask(question, QUICK_MILLIS);
    }

    /** As {@link #ask}, for what the core may refuse; a refusal is thrown as a status too. */
    public <A> A request(Function<Ask<Reply<A>>, StateInput> request) {
        return request(request, PATIENCE_MILLIS);
    }

    /** Makes a request whose answer may have to wait for other nodes. */
    public <A> A request(Function<Ask<Reply<A>>, StateInput> request, long timeoutMillis) {
        return switch (ask(request, timeoutMillis)) {
            case Reply.Given<A>(A answer) -> answer;
            case Reply.Refused<A>(Reply.Why why, String sentence) -> throw refusal(why, sentence);
        };
    }

    private static StatusRuntimeException refusal(Reply.Why why, String sentence) {
        return switch (why) {
            case NOT_FOUND -> Status.NOT_FOUND.withDescription(sentence).asRuntimeException();
            case IN_USE -> LayerRefusal.conflict(LayerRefusal.IN_USE, sentence);
            case INVALID_CAPSULE -> LayerRefusal.conflict(LayerRefusal.CAPSULE_INVALID, sentence);
            case FETCH_FAILED -> LayerRefusal.conflict(LayerRefusal.FETCH_FAILED, sentence);
            case ALREADY_HELD ->
                Status.FAILED_PRECONDITION.withDescription(sentence).asRuntimeException();
            case INVALID -> Status.INVALID_ARGUMENT.withDescription(sentence).asRuntimeException();
            case DENIED -> Status.PERMISSION_DENIED.withDescription(sentence).asRuntimeException();
            case TOO_MANY -> new LayerRefusal(LayerRefusal.LIMIT_REACHED, sentence).as(Status.RESOURCE_EXHAUSTED);
            case BUSY -> LayerRefusal.noFreePlace(sentence);
            case NOT_HELD -> LayerRefusal.conflict(LayerRefusal.CAPSULE_NOT_HELD, sentence);
            case WITHDRAWN -> LayerRefusal.conflict(LayerRefusal.CAPSULE_WITHDRAWN, sentence);
            case PRIVATE -> LayerRefusal.conflict(LayerRefusal.CAPSULE_PRIVATE, sentence);
            case TOO_LARGE -> LayerRefusal.conflict(LayerRefusal.CAPSULE_TOO_LARGE, sentence);
            case ID_TAKEN -> LayerRefusal.conflict(LayerRefusal.CAPSULE_EXISTS, sentence);
            case INVALID_RECEIPT -> LayerRefusal.conflict(LayerRefusal.RECEIPT_INVALID, sentence);
        };
    }

    /** Ends the calls that wait, and all later ones, with UNAVAILABLE and this refusal. */
    public void refuseAll(LayerRefusal refusal) {
        ended = refusal;
        waiting.forEach(fail -> fail.accept(refusal.as(Status.UNAVAILABLE)));
    }

    private void requireRunning() {
        LayerRefusal refusal = ended;
        if (refusal != null) {
            throw refusal.as(Status.UNAVAILABLE);
        }
    }

    private <A> A ask(Function<Ask<A>, StateInput> question, long patienceMillis) {
        requireRunning();
        CompletableFuture<A> answer = loop.ask(question, patienceMillis);
        Consumer<Throwable> fail = answer::completeExceptionally;
        waiting.add(fail);
        try {
            return answer.get();
        } catch (ExecutionException e) {
            requireRunning();
            if (e.getCause() instanceof StoreException refused) {
                throw DiskTrouble.refusal(refused);
            }
            throw e.getCause() instanceof BusyException
                    ? LayerRefusal.noFreePlace("The state layer is overloaded; try again.")
                    : Status.UNAVAILABLE
                            .withDescription("The state layer did not answer in time; its disk may be full or slow.")
                            .withCause(e)
                            .asRuntimeException();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withCause(e).asRuntimeException();
        } finally {
            waiting.remove(fail);
        }
    }
}
