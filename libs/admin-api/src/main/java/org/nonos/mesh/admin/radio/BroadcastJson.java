package org.nonos.mesh.admin.radio;

/**
 * An object that is being sent.
 *
 * @param passMillis how long a listener needs who misses nothing
 */
public record BroadcastJson(
        String what, String port, long symbolsSent, int symbolsNeeded, long passMillis, long leftMillis) {}
