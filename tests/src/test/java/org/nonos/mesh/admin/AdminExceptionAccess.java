package org.nonos.mesh.admin;

/** Lets a test in another package make a node's refusal without an HTTP server. */
public final class AdminExceptionAccess {
    private AdminExceptionAccess() {}

    public static AdminException.Refused refused(int status, String code, String sentence) {
        return new AdminException.Refused(status, code, sentence, null);
    }
}
