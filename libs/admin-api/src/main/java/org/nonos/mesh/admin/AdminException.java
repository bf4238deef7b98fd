package org.nonos.mesh.admin;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** A call failed. No message contains the token. */
public abstract sealed class AdminException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private AdminException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** The node answered with an error status. */
    public static final class Refused extends AdminException {

        private static final long serialVersionUID = 1L;

        private final int status;
        private final String code;
        private final @Nullable Duration retryAfter;

        Refused(int status, String code, String message, @Nullable Duration retryAfter) {
            super(message, null);
            this.status = status;
            this.code = code;
            this.retryAfter = retryAfter;
        }

        /** The HTTP status. */
        public int status() {
            return status;
        }

        /** One of {@link ErrorCodes}; empty if something other than a node answered. */
        public String code() {
            return code;
        }

        /** When the same call may succeed, if the node says. */
        public Optional<Duration> retryAfter() {
            return Optional.ofNullable(retryAfter);
        }
    }

    /** The connection failed or timed out. A change may have been made nevertheless. */
    public static final class Unreachable extends AdminException {

        private static final long serialVersionUID = 1L;

        Unreachable(URI node, IOException cause) {
            super("the node at " + node + " does not answer (" + reason(cause) + "); is it running?", cause);
        }

        private static String reason(IOException cause) {
            return switch (cause) {
                case ConnectException _ -> "nothing listens there";
                case HttpTimeoutException _ -> "the request timed out";
                default -> "the connection was lost";
            };
        }
    }

    /** The answer is not JSON. */
    public static final class Malformed extends AdminException {

        private static final long serialVersionUID = 1L;

        Malformed(URI node, JacksonException cause) {
            super(
                    "the server at " + node
                            + " is not a mesh node, because its response is not JSON; check the address",
                    cause);
        }
    }

    /** The calling thread was interrupted; its interrupt flag is set. */
    public static final class Interrupted extends AdminException {

        private static final long serialVersionUID = 1L;

        Interrupted(InterruptedException cause) {
            super("interrupted", cause);
        }
    }
}
