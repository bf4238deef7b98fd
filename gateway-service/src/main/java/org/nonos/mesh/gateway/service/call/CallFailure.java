package org.nonos.mesh.gateway.service.call;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.function.Function;
import org.springframework.http.HttpStatus;

/** An answer of RFC 9457: a status, a stable code and a sentence. */
public final class CallFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final String BUSY = "layer-busy";

    /** For whatever is asked of a capsule that this node has not heard of. */
    public static final Function<Throwable, Throwable> UNKNOWN_CAPSULE =
            unknown("no-such-capsule", "This node knows no capsule of that id.");

    private final HttpStatus status;
    private final String code;
    private final int retryAfterSeconds;

    /** @param detail a sentence for people */
    public CallFailure(HttpStatus status, String code, String detail) {
        this(status, code, detail, 0);
    }

    /** @param retryAfterSeconds when the same request may do better; 0: not said */
    private CallFailure(HttpStatus status, String code, String detail, int retryAfterSeconds) {
        super(detail, null, false, false);
        this.status = status;
        this.code = code;
        this.retryAfterSeconds = retryAfterSeconds;
    }

    /** A layer is there, but did not get to it. */
    public static CallFailure busy(String detail) {
        return new CallFailure(HttpStatus.SERVICE_UNAVAILABLE, BUSY, detail, 1);
    }

    /** A layer cannot be reached, or it ended while it was asked. */
    public static CallFailure away(String detail) {
        return new CallFailure(HttpStatus.SERVICE_UNAVAILABLE, "layer-unavailable", detail);
    }

    /** The caller's mistake: 400. */
    public static CallFailure badRequest(String code, String detail) {
        return new CallFailure(HttpStatus.BAD_REQUEST, code, detail);
    }

    /** It cannot be done as things stand: 409. */
    public static CallFailure conflict(String code, String detail) {
        return new CallFailure(HttpStatus.CONFLICT, code, detail);
    }

    /** There is no such thing: 404. */
    public static CallFailure notFound(String code, String detail) {
        return new CallFailure(HttpStatus.NOT_FOUND, code, detail);
    }

    /** What a layer does not know, under the code of that thing; another failure stays as it is. */
    public static Function<Throwable, Throwable> unknown(String code, String detail) {
        return failure -> failure instanceof StatusRuntimeException grpc
                        && grpc.getStatus().getCode() == Status.Code.NOT_FOUND
                ? notFound(code, detail)
                : failure;
    }

    /** Of HTTP. */
    public HttpStatus status() {
        return status;
    }

    public String code() {
        return code;
    }

    /** Whether a layer is there, but did not get to it. */
    public boolean isBusy() {
        return code.equals(BUSY);
    }

    public int retryAfterSeconds() {
        return retryAfterSeconds;
    }

    public String detail() {
        return String.valueOf(getMessage());
    }
}
