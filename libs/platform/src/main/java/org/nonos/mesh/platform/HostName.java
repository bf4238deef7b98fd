package org.nonos.mesh.platform;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the name of this machine. */
public final class HostName {
    private HostName() {}

    /** Returns an empty text if the name is unknown. Java's own call also resolves the name, so it is the last resort. */
    public static String get() {
        try {
            Path kernel = Path.of("/proc/sys/kernel/hostname");
            if (Files.isReadable(kernel)) {
                return String.join("", Files.readAllLines(kernel));
            }
            String windows = System.getenv("COMPUTERNAME");
            return windows != null ? windows : InetAddress.getLocalHost().getHostName();
        } catch (IOException _) {
            return "";
        }
    }
}
