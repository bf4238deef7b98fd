package org.nonos.mesh.gateway.service.web;

import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.http.HttpStatus;

/**
 * A failure as HTTP states it (RFC 9457).
 *
 * @param retryAfterSeconds when the same request may do better; 0: not said
 */
public record Problem(HttpStatus status, String code, String detail, int retryAfterSeconds) {

    public static Problem of(CallFailure failure) {
        return new Problem(statusOf(failure.kind()), failure.code(), failure.detail(), failure.retryAfterSeconds());
    }

    private static HttpStatus statusOf(CallFailure.Kind kind) {
        return switch (kind) {
            case UPSTREAM_FAILED -> HttpStatus.BAD_GATEWAY;
            case INVALID -> HttpStatus.BAD_REQUEST;
            case CONFLICT -> HttpStatus.CONFLICT;
            case GONE -> HttpStatus.GONE;
            case OUT_OF_RANGE -> HttpStatus.REQUESTED_RANGE_NOT_SATISFIABLE;
            case TOO_LARGE -> HttpStatus.CONTENT_TOO_LARGE;
            case FORBIDDEN -> HttpStatus.FORBIDDEN;
            case NO_ROOM -> HttpStatus.INSUFFICIENT_STORAGE;
            case TOO_SOON -> HttpStatus.TOO_MANY_REQUESTS;
            case INTERNAL -> HttpStatus.INTERNAL_SERVER_ERROR;
            case NOT_FOUND -> HttpStatus.NOT_FOUND;
            case UNAVAILABLE -> HttpStatus.SERVICE_UNAVAILABLE;
            case UNAUTHENTICATED -> HttpStatus.UNAUTHORIZED;
            case UNPROCESSABLE -> HttpStatus.UNPROCESSABLE_CONTENT;
        };
    }
}
