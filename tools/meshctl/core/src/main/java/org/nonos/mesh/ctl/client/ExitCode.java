package org.nonos.mesh.ctl.client;

import org.nonos.mesh.install.InstallFailure;
import org.nonos.mesh.platform.login.ServiceFailure;

/** Exit statuses, fixed: scripts may rely on them. */
public final class ExitCode {

    public static final int OK = 0;
    /** The node answered, and the thing asked for failed. */
    public static final int FAILED = 1;
    /** The command line was wrong. */
    public static final int USAGE = 64;

    /** The capsule has no proof that meets the requirement. */
    public static final int UNPROVEN = 65;

    /** The node did not answer. */
    public static final int UNREACHABLE = 69;
    /** What was asked for does not exist. */
    public static final int NOT_FOUND = 66;
    /** The token or the realm key is missing or wrong. */
    public static final int DENIED = 77;
    /** A data folder or setting is wrong. */
    public static final int CONFIG = 78;

    /** A check came to no verdict. */
    public static final int CANNOT_TELL = 75;
    /** No node that has the link's files can be reached now. */
    public static final int TRY_LATER = 75;
    /** A program did not end by itself. */
    public static final int STOPPED = 125;

    private ExitCode() {}

    /** Of a command that has thrown this. */
    public static int of(Throwable thrown) {
        return switch (thrown) {
            case CtlFailure failure -> failure.exitCode();
            case InstallFailure failure ->
                switch (failure.kind()) {
                    case BLOCKED -> FAILED;
                    case UNSUPPORTED -> USAGE;
                    case DAMAGED -> CONFIG;
                    case TRANSIENT -> TRY_LATER;
                };
            case ServiceFailure failure ->
                switch (failure.kind()) {
                    case UNAVAILABLE -> UNREACHABLE;
                    case FOREIGN -> CONFIG;
                    case REFUSED -> FAILED;
                };
            default -> FAILED;
        };
    }
}
