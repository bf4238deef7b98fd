package org.nonos.mesh.admin.peer;

import org.nonos.mesh.admin.JsonEnums;

/**
 * Whether there is a link with a node, or why there is none.
 *
 * @param state linked, dialling, failed or none
 * @param reason is the code of a failure, such as realm-keys-differ, and otherwise empty
 */
public record LinkJson(String state, String sentence, String remedy, String reason) {

    /** The values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        LINKED,
        DIALLING,
        FAILED,
        NONE,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
