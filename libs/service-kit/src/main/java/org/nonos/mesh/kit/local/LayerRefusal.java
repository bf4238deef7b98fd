package org.nonos.mesh.kit.local;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import java.util.Optional;

/**
 * Says why a layer has refused a local call, where the gRPC status is too coarse for the caller to act on. The code travels in a
 * trailer and the sentence in the description, so that no caller has to parse a text.
 *
 * @param code is for programs, and consists of lower-case ASCII words with dashes
 * @param sentence is for people, and its wording may change
 * @param retryAfterSeconds says when the same call may succeed, and is 0 if the layer cannot tell
 */
public record LayerRefusal(String code, String sentence, int retryAfterSeconds) {

    /** The state layer refuses with this code a receipt that should be anonymous, and cannot be just now. */
    public static final String NOT_ANONYMOUS = "not-anonymous";

    /** The layer is starting, and has done nothing about the call. */
    public static final String STARTING = "starting";

    /** All places for such calls are taken just now. */
    public static final String NO_FREE_PLACE = "no-free-place";

    /** Routing has as many circuits or waiting requests as it allows. */
    public static final String BUSY = "busy";

    // The REST API answers with the following codes as they are, and its reference explains them.
    public static final String DISK_REFUSES = "disk-refuses";
    public static final String NOT_DONE = "not-done";
    public static final String CAPSULE_PRIVATE = "capsule-private";
    public static final String CAPSULE_NOT_HELD = "capsule-not-held";
    public static final String LIMIT_REACHED = "limit-reached";
    public static final String CAPSULE_WITHDRAWN = "capsule-withdrawn";
    public static final String CAPSULE_TOO_LARGE = "capsule-too-large";
    public static final String CAPSULE_EXISTS = "capsule-exists";
    public static final String NOT_OWN_CAPSULE = "not-own-capsule";
    public static final String RECEIPT_INVALID = "receipt-invalid";
    public static final String CANNOT_PROVE = "cannot-prove";
    public static final String IN_USE = "in-use";
    public static final String CAPSULE_INVALID = "capsule-invalid";
    public static final String FETCH_FAILED = "fetch-failed";
    public static final String RING_MISSING = "ring-missing";
    public static final String NOT_APPLICABLE = "not-applicable";
    public static final String NEEDS_SETTING = "needs-setting";

    private static final Metadata.Key<String> RETRY_AFTER =
            Metadata.Key.of("mesh-retry-after", Metadata.ASCII_STRING_MARSHALLER);

    private static final Metadata.Key<String> CODE =
            Metadata.Key.of("mesh-refusal-code", Metadata.ASCII_STRING_MARSHALLER);

    /** Creates a refusal that names no time for another attempt. */
    public LayerRefusal(String code, String sentence) {
        this(code, sentence, 0);
    }

    /** Returns the refusal that a call has failed with, or nothing if it has failed in another way. */
    public static Optional<LayerRefusal> in(Throwable failure) {
        String sentence =
                Objects.requireNonNullElse(Status.fromThrowable(failure).getDescription(), "");
        return Optional.ofNullable(Status.trailersFromThrowable(failure))
                .flatMap(trailers -> Optional.ofNullable(trailers.get(CODE))
                        .map(code -> new LayerRefusal(
                                code,
                                sentence,
                                Integer.parseInt(Objects.requireNonNullElse(trailers.get(RETRY_AFTER), "0")))));
    }

    /** Returns the error with which the refusing layer ends the call. */
    public StatusRuntimeException as(Status status) {
        Metadata trailers = new Metadata();
        trailers.put(CODE, code);
        trailers.put(RETRY_AFTER, Integer.toString(retryAfterSeconds));
        return status.withDescription(sentence).asRuntimeException(trailers);
    }

    /** Returns the error for a call that cannot be carried out as things stand. */
    public static StatusRuntimeException conflict(String code, String sentence) {
        return new LayerRefusal(code, sentence).as(Status.FAILED_PRECONDITION);
    }

    /** Returns the error for a call that has done nothing, and may succeed in a moment. */
    public static StatusRuntimeException noFreePlace(String sentence) {
        return new LayerRefusal(NO_FREE_PLACE, sentence).as(Status.RESOURCE_EXHAUSTED);
    }
}
