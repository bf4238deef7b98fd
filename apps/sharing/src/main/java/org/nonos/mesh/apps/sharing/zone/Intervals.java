package org.nonos.mesh.apps.sharing.zone;

/** Units of time, in milliseconds. */
public final class Intervals {
    public static final long SECOND = 1_000;
    public static final long MINUTE = 60 * SECOND;
    public static final long HOUR = 60 * MINUTE;
    public static final long DAY = 24 * HOUR;

    private Intervals() {}
}
