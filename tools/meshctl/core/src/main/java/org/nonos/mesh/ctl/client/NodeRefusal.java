package org.nonos.mesh.ctl.client;

import org.nonos.mesh.admin.AdminException;

/** The node answered with an error. */
public final class NodeRefusal extends CtlFailure {

    private static final long serialVersionUID = 1;

    private final RefusalCode code;

    NodeRefusal(AdminException.Refused refused) {
        super(exitCode(refused), String.valueOf(refused.getMessage()));
        this.code = RefusalCode.of(refused);
    }

    public static boolean hasCode(CtlFailure failure, RefusalCode code) {
        return failure instanceof NodeRefusal refusal && refusal.code == code;
    }

    private static int exitCode(AdminException.Refused refused) {
        return switch (RefusalCode.of(refused)) {
            case BAD_LINK, BAD_TICKET -> ExitCode.USAGE;
            case LINK_EXPIRED, LINK_WITHDRAWN -> ExitCode.NOT_FOUND;
            case LINK_UNREACHABLE, LINK_OUTDATED, PROOF_UNAVAILABLE -> ExitCode.TRY_LATER;
            case PROOF_REQUIRED -> ExitCode.UNPROVEN;
            case DENIED, BAD_PROOF -> ExitCode.FAILED;
            case UNKNOWN_NAME, UNKNOWN_PARAMETER, NO_SUCH_READ, STALE_BASE, CONFLICT, LAYER_BUSY, OTHER ->
                switch (refused.status()) {
                    case 401, 403 -> ExitCode.DENIED;
                    case 404 -> ExitCode.NOT_FOUND;
                    default -> ExitCode.FAILED;
                };
        };
    }
}
