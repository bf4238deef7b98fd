package org.nonos.mesh.ctl.client;

import org.nonos.mesh.admin.AdminExceptionAccess;

/** Lets a test in another package fail as the command's client does when the node refuses a request. */
public final class NodeRefusalAccess {
    private NodeRefusalAccess() {}

    public static CtlFailure of(int status, String code, String sentence) {
        return new NodeRefusal(AdminExceptionAccess.refused(status, code, sentence));
    }
}
