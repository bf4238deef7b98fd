package org.nonos.mesh.ctl.get;

import java.io.IOException;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.RefusalCode;

/** To a download, a withdrawal looks like holders that have gone offline; only another lookup tells them apart. */
public final class Withdrawal {

    private Withdrawal() {}

    /** The refusal of a withdrawn link if that is why the download failed, else the failure itself. */
    public static CtlFailure orElse(ReadSession session, CtlFailure failure) throws IOException, InterruptedException {
        try {
            if (failure.exitCode() == ExitCode.TRY_LATER) {
                session.open();
            }
            return failure;
        } catch (CtlFailure e) {
            return NodeRefusal.hasCode(e, RefusalCode.LINK_WITHDRAWN) ? e : failure;
        }
    }
}
