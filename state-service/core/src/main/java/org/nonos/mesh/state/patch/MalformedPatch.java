package org.nonos.mesh.state.patch;

/** Carries the reason for a refusal to {@link PatchDecoder#apply}, which returns it. */
final class MalformedPatch extends Exception {

    private static final long serialVersionUID = 1;

    MalformedPatch(String reason) {
        super(reason, null, false, false);
    }

    static void require(boolean condition, String reason) throws MalformedPatch {
        if (!condition) {
            throw new MalformedPatch(reason);
        }
    }
}
