package org.nonos.mesh.ctl.job;

import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;

/** A watch or a follow has ended on purpose. Unlike one that has failed, it must not be started again. */
public final class JobEnded extends CtlFailure {
    private static final long serialVersionUID = 1;

    public JobEnded(String reason) {
        super(ExitCode.NOT_FOUND, reason);
    }
}
