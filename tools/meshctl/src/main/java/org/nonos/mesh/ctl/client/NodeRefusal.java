package org.nonos.mesh.ctl.client;

import org.nonos.mesh.admin.AdminException;
import org.nonos.mesh.admin.ErrorCodes;

/** The node answered with an error. */
public final class NodeRefusal extends CtlFailure {

    private static final long serialVersionUID = 1;

    private final String code;

    NodeRefusal(AdminException.Refused refused) {
        super(exitCode(refused), String.valueOf(refused.getMessage()));
        this.code = refused.code();
    }

    /** @param code one of {@link ErrorCodes} */
    public static boolean hasCode(CtlFailure failure, String code) {
        return failure instanceof NodeRefusal refusal && refusal.code.equals(code);
    }

    private static int exitCode(AdminException.Refused refused) {
        return switch (refused.code()) {
            case ErrorCodes.BAD_LINK, ErrorCodes.BAD_TICKET -> ExitCode.USAGE;
            case ErrorCodes.LINK_EXPIRED, ErrorCodes.LINK_WITHDRAWN -> ExitCode.NOT_FOUND;
            case ErrorCodes.LINK_UNREACHABLE, ErrorCodes.LINK_OUTDATED -> ExitCode.TRY_LATER;
            case ErrorCodes.DENIED -> ExitCode.FAILED;
            default ->
                switch (refused.status()) {
                    case 401, 403 -> ExitCode.DENIED;
                    case 404 -> ExitCode.NOT_FOUND;
                    default -> ExitCode.FAILED;
                };
        };
    }
}
