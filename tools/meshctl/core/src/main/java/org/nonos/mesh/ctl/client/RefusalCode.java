package org.nonos.mesh.ctl.client;

import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;

/** The {@link ErrorCodes} that commands act on. */
public enum RefusalCode {
    BAD_LINK(ErrorCodes.BAD_LINK),
    BAD_TICKET(ErrorCodes.BAD_TICKET),
    UNKNOWN_NAME(ErrorCodes.UNKNOWN_NAME),
    UNKNOWN_PARAMETER(ErrorCodes.UNKNOWN_PARAMETER),
    LINK_EXPIRED(ErrorCodes.LINK_EXPIRED),
    LINK_WITHDRAWN(ErrorCodes.LINK_WITHDRAWN),
    LINK_UNREACHABLE(ErrorCodes.LINK_UNREACHABLE),
    LINK_OUTDATED(ErrorCodes.LINK_OUTDATED),
    NO_SUCH_READ(ErrorCodes.NO_SUCH_READ),
    STALE_BASE(ErrorCodes.STALE_BASE),
    DENIED(ErrorCodes.DENIED),
    NAME_TAKEN(ErrorCodes.NAME_TAKEN),
    LAYER_BUSY(ErrorCodes.LAYER_BUSY),
    BAD_PROOF(ErrorCodes.BAD_PROOF),
    PROOF_REQUIRED(ErrorCodes.PROOF_REQUIRED),
    PROOF_UNAVAILABLE(ErrorCodes.PROOF_UNAVAILABLE),
    TOO_LONG_FOR_FRAMES(ErrorCodes.TOO_LONG_FOR_FRAMES),
    ROLLOUT_INCOMPLETE(ErrorCodes.ROLLOUT_INCOMPLETE),
    OTHER("");

    private final String text;

    RefusalCode(String text) {
        this.text = text;
    }

    static RefusalCode of(String text) {
        return Stream.of(values())
                .filter(code -> code.text.equals(text))
                .findFirst()
                .orElse(OTHER);
    }
}
