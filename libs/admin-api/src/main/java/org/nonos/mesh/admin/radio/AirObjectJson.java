package org.nonos.mesh.admin.radio;

import org.nonos.mesh.admin.JsonEnums;

/**
 * An object that is being received, or was.
 *
 * @param kind capsule, records or invitation
 * @param state receiving, taken or refused
 * @param sentence the outcome
 * @param capsuleId of a capsule that was taken
 */
public record AirObjectJson(
        String id,
        String kind,
        int length,
        int symbols,
        int symbolsNeeded,
        String state,
        String sentence,
        String capsuleId) {

    /** The values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        RECEIVING,
        TAKEN,
        REFUSED,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
