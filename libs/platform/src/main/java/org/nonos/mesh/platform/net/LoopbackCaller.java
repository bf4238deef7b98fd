package org.nonos.mesh.platform.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.file.UnixOwner;

/**
 * Asks the operating system which account has opened a TCP connection from one port of 127.0.0.1 to another. Whatever the system does not
 * confirm counts as another account.
 */
public record LoopbackCaller(int clientPort, int serverPort) {
    private static final String LOOPBACK = "127.0.0.1";

    /** This is 127.0.0.1 as a little-endian Linux writes it, for a socket of IPv4 or of IPv6. */
    private static final String LINUX_LOOPBACK = "(?:0+FFFF0000)?0100007F";

    /** Linux may skip a row if other connections end while the table is read. */
    private static final int LINUX_ATTEMPTS = 3;

    /** Returns whether the client runs under this process's account, or under Linux as root. This call blocks. */
    public static boolean isOwnAccount(InetSocketAddress client, InetSocketAddress server) {
        if (!Stream.of(client, server)
                .allMatch(it -> it.getAddress().getHostAddress().equals(LOOPBACK))) {
            return false;
        }
        LoopbackCaller caller = new LoopbackCaller(client.getPort(), server.getPort());
        try {
            return switch (OperatingSystem.current()) {
                case LINUX -> caller.isOwnOnLinux();
                case WINDOWS -> caller.isOwnOnWindows();
                case MACOS -> caller.isListedByLsof("/usr/sbin/lsof");
                case OTHER -> caller.isListedByLsof("lsof");
            };
        } catch (IOException | UncheckedIOException _) {
            return false;
        }
    }

    private boolean isOwnOnLinux() throws IOException {
        for (int attempt = 0; attempt < LINUX_ATTEMPTS; attempt++) {
            for (Path table : new Path[] {Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6")}) {
                try (Stream<String> rows = Files.exists(table) ? Files.lines(table, ISO_8859_1) : Stream.empty()) {
                    Optional<Integer> uid = uidIn(rows);
                    if (uid.isPresent()) {
                        return uid.get() == 0
                                || uid.equals(UnixOwner.ofThisProcess().map(UnixOwner::uid));
                    }
                }
            }
        }
        return false;
    }

    /** A socket that its program has closed has the inode 0, and Linux shows root as its owner. */
    Optional<Integer> uidIn(Stream<String> rows) {
        Pattern row = Pattern.compile(": %1$s:%2$04X %1$s:%3$04X (?:\\S+ +){4}(\\d+) +\\S+ +[1-9]"
                .formatted(LINUX_LOOPBACK, clientPort, serverPort));
        return firstGroup(rows, row).map(Integer::parseUnsignedInt);
    }

    private boolean isOwnOnWindows() throws IOException {
        try (BufferedReader rows = outputOf(OperatingSystem.windowsFile("netstat.exe"), "-ano")) {
            return processIn(rows.lines())
                    .flatMap(ProcessHandle::of)
                    .flatMap(it -> it.info().user())
                    .filter(user -> ProcessHandle.current().info().user().equals(Optional.of(user)))
                    .isPresent();
        }
    }

    /** The connection's state is written in the user's language, and may have several words. */
    Optional<Long> processIn(Stream<String> rows) {
        Pattern row = Pattern.compile(
                "TCP +\\Q%1$s\\E:%2$d +\\Q%1$s\\E:%3$d .* ([1-9]\\d*) *$".formatted(LOOPBACK, clientPort, serverPort));
        return firstGroup(rows, row).map(Long::parseLong);
    }

    boolean isListedByLsof(String lsof) throws IOException {
        String wanted = "n%1$s:%2$d->%1$s:%3$d".formatted(LOOPBACK, clientPort, serverPort);
        try (BufferedReader rows =
                outputOf(lsof, "-nP", "-Fn", "-a", "-u", System.getProperty("user.name"), "-iTCP:" + clientPort)) {
            return rows.lines().anyMatch(wanted::equals);
        }
    }

    private static Optional<String> firstGroup(Stream<String> rows, Pattern pattern) {
        return rows.map(pattern::matcher).filter(Matcher::find).findFirst().map(it -> it.group(1));
    }

    private static BufferedReader outputOf(String... command) throws IOException {
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .inputReader(ISO_8859_1);
    }
}
