package org.nonos.mesh.gateway.service.call;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.kit.local.FailedCalls;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.kit.store.StoreTrouble;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Why a request to the node failed: a kind, a stable code and a sentence. The server that took the request renders it. */
public final class CallFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(CallFailure.class);

    /** For whatever is asked of a capsule that this node has not heard of. */
    public static final Function<Throwable, Throwable> UNKNOWN_CAPSULE = unknown(
            ErrorCodes.NO_SUCH_CAPSULE,
            "This node knows no capsule with that id. Check the id, or try again after its"
                    + " announcement has arrived. A private release is found only through its label, while its publisher or a seed is online.");

    /** What a caller can tell without knowing the code. */
    public enum Kind {
        INVALID,
        UNAUTHENTICATED,
        FORBIDDEN,
        NOT_FOUND,
        CONFLICT,
        GONE,
        OUT_OF_RANGE,
        TOO_LARGE,
        UNPROCESSABLE,
        NO_ROOM,
        TOO_SOON,
        UNAVAILABLE,
        UPSTREAM_FAILED,
        INTERNAL
    }

    private final Kind kind;
    private final String code;
    private final int retryAfterSeconds;
    private final boolean outcomeUnknown;

    /** @param detail a sentence for people */
    public CallFailure(Kind kind, String code, String detail) {
        this(kind, code, detail, code.equals(ErrorCodes.LAYER_BUSY) ? 1 : 0);
    }

    private CallFailure(Kind kind, String code, String detail, int retryAfterSeconds) {
        this(kind, code, detail, retryAfterSeconds, kind == Kind.INTERNAL || kind == Kind.UPSTREAM_FAILED);
    }

    private CallFailure(Kind kind, String code, String detail, int retryAfterSeconds, boolean outcomeUnknown) {
        super(detail, null, false, false);
        this.outcomeUnknown = outcomeUnknown;
        this.retryAfterSeconds = retryAfterSeconds;
        this.kind = kind;
        this.code = code;
    }

    /** A layer is there, but did not get to it. */
    public static CallFailure busy(String detail) {
        return new CallFailure(Kind.UNAVAILABLE, ErrorCodes.LAYER_BUSY, detail);
    }

    /** A layer cannot be reached, or it ended while it was asked. */
    public static CallFailure away(String detail) {
        return new CallFailure(Kind.UNAVAILABLE, ErrorCodes.LAYER_UNAVAILABLE, detail);
    }

    /** Reports a failed write. Only a full disk counts as a lack of room. */
    public static CallFailure ofDisk(StoreTrouble trouble, String detail) {
        return trouble == StoreTrouble.FULL
                ? new CallFailure(Kind.NO_ROOM, ErrorCodes.RESOURCE_EXHAUSTED, detail)
                : diskRefuses(detail);
    }

    private static CallFailure diskRefuses(String detail) {
        return new CallFailure(Kind.INTERNAL, ErrorCodes.DISK_REFUSES, detail);
    }

    /** The same request may succeed after that many seconds. */
    public static CallFailure tooSoon(String code, String detail, int retryAfterSeconds) {
        return new CallFailure(Kind.TOO_SOON, code, detail, retryAfterSeconds);
    }

    /** The caller's mistake. */
    public static CallFailure badRequest(String code, String detail) {
        return new CallFailure(Kind.INVALID, code, detail);
    }

    /** It cannot be done as things stand. */
    public static CallFailure conflict(String code, String detail) {
        return new CallFailure(Kind.CONFLICT, code, detail);
    }

    /** There is no such thing. */
    public static CallFailure notFound(String code, String detail) {
        return new CallFailure(Kind.NOT_FOUND, code, detail);
    }

    /** What a layer does not know, under the code of that thing; another failure stays as it is. */
    public static Function<Throwable, Throwable> unknown(String code, String detail) {
        return failure -> failure instanceof StatusRuntimeException grpc
                        && grpc.getStatus().getCode() == Status.Code.NOT_FOUND
                ? notFound(code, detail)
                : failure;
    }

    /** What a failure of an endpoint, or of a layer that it asked, is to the caller. */
    public static CallFailure of(Throwable failure) {
        return switch (failure) {
            case CallFailure known -> known;
            case StatusRuntimeException grpc ->
                LayerRefusal.in(grpc).flatMap(CallFailure::ofRefusal).orElseGet(() -> ofStatus(grpc.getStatus()));
            case StatusException grpc -> ofStatus(grpc.getStatus());
            case CompletionException wrapped
            when wrapped.getCause() != null -> of(Objects.requireNonNull(wrapped.getCause()));
            case LayerLoop.BusyException _ ->
                busy("The node is overloaded, and has not begun this request; try again.");
            case TimeoutException _ ->
                busy("The node did not finish this request in time, and may still carry it out."
                                + " Run mesh status to see whether its disk is full.")
                        .afterSending();
            case StoreException store ->
                ofDisk(
                        store.trouble(),
                        "The node " + store.getMessage() + ". "
                                + store.trouble().remedyForRequest());
            default -> {
                LOG.error("an admin call failed", failure);
                yield new CallFailure(
                        Kind.INTERNAL,
                        ErrorCodes.INTERNAL,
                        "The request failed because of an internal error. See the node's log for details.");
            }
        };
    }

    /** Returns nothing for a code that only the layers use among themselves. */
    private static Optional<CallFailure> ofRefusal(LayerRefusal refusal) {
        String sentence = refusal.sentence();
        return Optional.ofNullable(
                switch (refusal.code()) {
                    case LayerRefusal.NOT_ANONYMOUS ->
                        new CallFailure(
                                Kind.TOO_SOON, ErrorCodes.RECEIPT_NOT_ANONYMOUS, sentence, refusal.retryAfterSeconds());
                    case LayerRefusal.NOT_DONE,
                            LayerRefusal.CAPSULE_PRIVATE,
                            LayerRefusal.CAPSULE_NOT_HELD,
                            LayerRefusal.LIMIT_REACHED,
                            LayerRefusal.CAPSULE_WITHDRAWN,
                            LayerRefusal.CAPSULE_TOO_LARGE,
                            LayerRefusal.CAPSULE_EXISTS,
                            LayerRefusal.NOT_OWN_CAPSULE,
                            LayerRefusal.RECEIPT_INVALID,
                            LayerRefusal.IN_USE,
                            LayerRefusal.CAPSULE_INVALID,
                            LayerRefusal.FETCH_FAILED,
                            LayerRefusal.RING_MISSING,
                            LayerRefusal.NOT_APPLICABLE,
                            LayerRefusal.NEEDS_SETTING,
                            LayerRefusal.CANNOT_PROVE -> conflict(refusal.code(), sentence);

                    case LayerRefusal.STARTING, LayerRefusal.NO_FREE_PLACE, LayerRefusal.BUSY -> busy(sentence);
                    case LayerRefusal.DISK_REFUSES -> diskRefuses(sentence);
                    default -> null;
                });
    }

    private static CallFailure ofStatus(Status status) {
        if (status.getCause() instanceof CallFailure known) {
            return known;
        }
        if (FailedCalls.isTooLarge(status)) {
            return new CallFailure(
                    Kind.UPSTREAM_FAILED,
                    ErrorCodes.LAYER_FAILED,
                    "A message between this node's layers was too large.");
        }
        String text = status.getDescription();
        String detail = text == null || text.isBlank() ? status.getCode().name() : text;
        return switch (status.getCode()) {
            case NOT_FOUND -> notFound(ErrorCodes.NOT_FOUND, detail);
            case INVALID_ARGUMENT, OUT_OF_RANGE -> badRequest(ErrorCodes.BAD_REQUEST, detail);
            case FAILED_PRECONDITION, ALREADY_EXISTS, ABORTED -> conflict(ErrorCodes.CONFLICT, detail);
            case RESOURCE_EXHAUSTED -> new CallFailure(Kind.NO_ROOM, ErrorCodes.RESOURCE_EXHAUSTED, detail);
            case DEADLINE_EXCEEDED ->
                busy("The layer that this call needs is busy; try again.").afterSending();
            case UNAVAILABLE, UNIMPLEMENTED, CANCELLED ->
                away("The layer that this call needs does not answer. Run mesh status to see which layer is down.")
                        .afterSending();
            default ->
                new CallFailure(
                        Kind.UPSTREAM_FAILED, ErrorCodes.LAYER_FAILED, "A layer failed on this call: " + detail);
        };
    }

    /** Returns the same failure for a call that has reached its layer, which may therefore have carried it out. */
    CallFailure afterSending() {
        return new CallFailure(kind, code, detail(), retryAfterSeconds, true);
    }

    /** Returns whether the request may have been carried out although it has failed. */
    public boolean isOutcomeUnknown() {
        return outcomeUnknown;
    }

    /** Refuses a request whose idempotency key belongs to another request. */
    public static CallFailure keyReused() {
        return new CallFailure(
                Kind.UNPROCESSABLE,
                ErrorCodes.KEY_REUSED,
                "This key was used for a request with another path, query or body. Use a new key for each new request.");
    }

    /** Refuses a request that clashes with one that is still running. */
    public static CallFailure stillRunning(String detail) {
        return new CallFailure(Kind.CONFLICT, ErrorCodes.STILL_RUNNING, detail, 1);
    }

    public Kind kind() {
        return kind;
    }

    public String code() {
        return code;
    }

    /** Whether a layer is there, but did not get to it. */
    public boolean isBusy() {
        return code.equals(ErrorCodes.LAYER_BUSY);
    }

    /** Returns when the same request may succeed, or 0 if that is not known. */
    public int retryAfterSeconds() {
        return retryAfterSeconds;
    }

    public String detail() {
        return String.valueOf(getMessage());
    }
}
