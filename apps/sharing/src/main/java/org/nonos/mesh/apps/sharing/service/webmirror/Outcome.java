package org.nonos.mesh.apps.sharing.service.webmirror;

import java.util.Locale;
import org.nonos.mesh.apps.sharing.zone.mirror.WebContent;

/** How a request ended. */
enum Outcome {
    SERVED(200),
    BAD_REQUEST(400),
    BUDGET_SPENT(403),
    UNKNOWN(404),
    NOT_HELD(404),
    SUPERSEDED(409),
    WITHDRAWN(410),
    EXPIRED(410),
    UNKNOWN_HOST(421),
    LIMITED(429),
    /** There are too many connections. */
    BUSY(503),
    /** The visitor has left or stopped reading, or the disk has failed. */
    BROKEN(500);

    final int status;

    Outcome(int status) {
        this.status = status;
    }

    static Outcome of(WebContent.Refusal refusal) {
        return switch (refusal) {
            case UNKNOWN -> UNKNOWN;
            case WITHDRAWN -> WITHDRAWN;
            case EXPIRED -> EXPIRED;
            case SUPERSEDED -> SUPERSEDED;
            case NOT_HELD -> NOT_HELD;
            case BUDGET_SPENT -> BUDGET_SPENT;
        };
    }

    /** For the reader, and in metrics. */
    String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
