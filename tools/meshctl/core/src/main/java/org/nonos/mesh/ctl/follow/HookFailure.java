package org.nonos.mesh.ctl.follow;

import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;

/** A command of {@code --check} or {@code --exec} has not succeeded. The next release may repair that, so a running follow goes on. */
public final class HookFailure extends CtlFailure {
    private static final long serialVersionUID = 1L;

    public HookFailure(String sentence) {
        super(ExitCode.FAILED, sentence);
    }
}
