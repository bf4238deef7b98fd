package org.nonos.mesh.ctl.client;

import java.time.Duration;
import org.nonos.mesh.admin.AdminException;
import org.nonos.mesh.admin.ErrorCodes;

/** The node answered with an error. */
public final class NodeRefusal extends CtlFailure {

    private static final long serialVersionUID = 1;

    private final RefusalCode code;
    private final boolean fromProxy;

    NodeRefusal(AdminException.Refused refused) {
        this(
                RefusalCode.of(refused.code()),
                refused.status(),
                String.valueOf(refused.getMessage()),
                refused.code().isEmpty());
    }

    private NodeRefusal(RefusalCode code, int status, String sentence, boolean fromProxy) {
        super(exitCode(code, status), sentence);
        this.code = code;
        this.fromProxy = fromProxy;
    }

    /** Returns whether something other than a node has answered, so that the node may still have done what was asked. */
    public boolean isFromProxy() {
        return fromProxy;
    }

    /** Returns the failure that a request would have had, for an error code in the status of a follow. */
    public static CtlFailure of(String code, String sentence) {
        return switch (code) {
            case ErrorCodes.LAYER_BUSY, ErrorCodes.LAYER_UNAVAILABLE ->
                new LayerUnavailable(sentence, false, Duration.ZERO);
            case ErrorCodes.UNKNOWN_NAME, ErrorCodes.NO_SUCH_CAPSULE, ErrorCodes.NOT_FOUND ->
                new NodeRefusal(RefusalCode.of(code), 404, sentence, false);
            default -> new NodeRefusal(RefusalCode.of(code), 409, sentence, false);
        };
    }

    public static boolean hasCode(CtlFailure failure, RefusalCode code) {
        return failure instanceof NodeRefusal refusal && refusal.code == code;
    }

    private static int exitCode(RefusalCode code, int status) {
        return switch (code) {
            case BAD_LINK, BAD_TICKET -> ExitCode.USAGE;
            case LINK_EXPIRED, LINK_WITHDRAWN -> ExitCode.NOT_FOUND;
            case LINK_UNREACHABLE, LINK_OUTDATED, PROOF_UNAVAILABLE -> ExitCode.TRY_LATER;
            case PROOF_REQUIRED -> ExitCode.UNPROVEN;
            case DENIED, BAD_PROOF -> ExitCode.FAILED;
            case UNKNOWN_NAME,
                    UNKNOWN_PARAMETER,
                    NO_SUCH_READ,
                    STALE_BASE,
                    ROLLOUT_INCOMPLETE,
                    NAME_TAKEN,
                    LAYER_BUSY,
                    TOO_LONG_FOR_FRAMES,
                    OTHER ->
                switch (status) {
                    case 401, 403 -> ExitCode.DENIED;
                    case 404 -> ExitCode.NOT_FOUND;
                    case 429 -> ExitCode.TRY_LATER;
                    default -> ExitCode.FAILED;
                };
        };
    }
}
