package org.nonos.mesh.tests.acceptance;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Says how much of the machine a test class takes. The weights of the classes that run together add up to three for each processor. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Weight {
    /** The class mostly waits for the timers of a protocol. */
    int WAITING = 1;

    /** A class without this annotation runs a few nodes, and keeps less than one processor busy. */
    int ORDINARY = 2;

    /** The class starts several JVMs at once, or a browser beside node processes. Two processors run only one such class. */
    int HEAVY = 4;

    /**
     * The class asserts a deadline in real time, or starts containers. Docker adds and removes network interfaces, and at each change a
     * Chromium in another test would fail its pending requests.
     */
    int ALONE = Integer.MAX_VALUE;

    int value();
}
