package org.nonos.mesh.platform.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import org.nonos.mesh.platform.WindowsFunction;

/** Windows has no SIGTERM, so each of our processes waits for an event that is named after it, and which only its user can set. */
final class StopEvent {
    private static final String KERNEL = "kernel32";
    private static final int EVENT_MODIFY_STATE = 2;
    private static final int INFINITE = -1;
    private static final int SIGTERM_STATUS = 143;

    private StopEvent() {}

    static void exitWhenSet() {
        long event = new WindowsFunction(KERNEL, "CreateEventW", JAVA_LONG, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS)
                .call(MemorySegment.NULL, 1, 0, name(ProcessHandle.current().pid()));
        if (event != 0
                && new WindowsFunction(KERNEL, "WaitForSingleObject", JAVA_INT, JAVA_LONG, JAVA_INT)
                                .call(event, INFINITE)
                        == 0) {
            System.exit(SIGTERM_STATUS);
        }
    }

    /** False if that process has no such event in this login session. */
    static boolean set(long pid) {
        long event = new WindowsFunction(KERNEL, "OpenEventW", JAVA_LONG, JAVA_INT, JAVA_INT, ADDRESS)
                .call(EVENT_MODIFY_STATE, 0, name(pid));
        if (event == 0) {
            return false;
        }
        try {
            return new WindowsFunction(KERNEL, "SetEvent", JAVA_INT, JAVA_LONG).call(event) != 0;
        } finally {
            new WindowsFunction(KERNEL, "CloseHandle", JAVA_INT, JAVA_LONG).call(event);
        }
    }

    /** In the global namespace, another user could create it first. */
    private static MemorySegment name(long pid) {
        return Arena.ofAuto().allocateFrom("Local\\sovereign-mesh-stop-" + pid, StandardCharsets.UTF_16LE);
    }
}
