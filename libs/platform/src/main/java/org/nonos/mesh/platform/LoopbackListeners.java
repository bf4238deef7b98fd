package org.nonos.mesh.platform;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the TCP ports on which programs of this machine accept loopback connections, without connecting to them. */
public final class LoopbackListeners {

    /** A row in the state LISTEN whose address is a wildcard, 127.0.0.1 or ::1, as a little-endian Linux writes it. */
    private static final Pattern ROW =
            Pattern.compile(": (?:0+|(?:0+FFFF0000)?0100007F|0{24}01000000):([0-9A-F]{4}) 0+:0000 0A ");

    private LoopbackListeners() {}

    /** Returns nothing on systems other than Linux. */
    public static Optional<Set<Integer>> ports() {
        Set<Integer> ports = new HashSet<>();
        boolean hasIpv4 = read(Path.of("/proc/net/tcp"), ports);
        boolean hasIpv6 = read(Path.of("/proc/net/tcp6"), ports);
        return hasIpv4 || hasIpv6 ? Optional.of(ports) : Optional.empty();
    }

    private static boolean read(Path table, Set<Integer> ports) {
        try (BufferedReader rows = Files.newBufferedReader(table)) {
            rows.lines()
                    .map(ROW::matcher)
                    .filter(Matcher::find)
                    .forEach(row -> ports.add(Integer.parseInt(row.group(1), 16)));
            return true;
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }
}
