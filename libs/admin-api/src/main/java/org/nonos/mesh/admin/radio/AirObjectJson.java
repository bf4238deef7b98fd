package org.nonos.mesh.admin.radio;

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
        String capsuleId) {}
