package org.nonos.mesh.platform.net;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.net.StandardSocketOptions;
import java.nio.channels.NetworkChannel;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.WindowsFunction;

/** Lets the JDK's TCP sockets connect from a port on which another listens, as hole punching needs. */
public final class PortSharing {
    private static final String JDK_CHANNELS = "sun.nio.ch";

    private PortSharing() {}

    /** Windows needs {@code --add-opens=java.base/sun.nio.ch=ALL-UNNAMED}, which the node's manifest has. */
    public static boolean isAvailable() {
        return !OperatingSystem.isWindows()
                || NetworkChannel.class.getModule().isOpen(JDK_CHANNELS, PortSharing.class.getModule());
    }

    /**
     * Returns whether a connection must bind its port before it connects, so that a hole punch can later share the port. A port
     * that {@code connect} chooses may also serve another program's socket, and no punch could then bind it. On Windows, the JDK
     * would bind the port exclusively, which would keep a punch out as well.
     */
    public static boolean needsBindBeforeConnect() {
        return !OperatingSystem.isWindows();
    }

    /** For the listener and each connection, before they are bound. Closes the socket if it fails. */
    public static <C extends NetworkChannel> C enable(C socket) throws IOException {
        try {
            if (OperatingSystem.isWindows()) {
                Winsock.reuseAddress(socket);
            } else if (socket.supportedOptions().contains(StandardSocketOptions.SO_REUSEPORT)) {
                socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            }
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /**
     * On Windows the JDK only pretends to set SO_REUSEADDR. Its switch for that, {@code sun.net.useExclusiveBind}, would let other
     * users take over the admin port too.
     */
    private static final class Winsock {
        private static final WindowsFunction SET_OPTION =
                new WindowsFunction("ws2_32", "setsockopt", JAVA_INT, JAVA_LONG, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
        private static final int SOL_SOCKET = 0xffff;
        private static final int SO_REUSEADDR = 4;

        static void reuseAddress(NetworkChannel socket) throws IOException {
            try (Arena arena = Arena.ofConfined()) {
                Object handle = Class.forName(JDK_CHANNELS + ".SelChImpl")
                        .getMethod("getFDVal")
                        .invoke(socket);
                if (SET_OPTION.call(handle, SOL_SOCKET, SO_REUSEADDR, arena.allocateFrom(JAVA_INT, 1), Integer.BYTES)
                        != 0) {
                    throw new IOException("Windows refuses to share the port");
                }
            } catch (ReflectiveOperationException e) {
                throw new IOException("this Java hides the handles of its sockets; use Java 25", e);
            }
        }
    }
}
