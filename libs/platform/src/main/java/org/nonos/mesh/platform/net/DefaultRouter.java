package org.nonos.mesh.platform.net;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.InetAddress;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.WindowsFunction;
import org.nonos.mesh.platform.process.Programs;

/** Finds the router of IPv4's default route. */
public final class DefaultRouter {
    public static final DefaultRouter OF_THIS_SYSTEM = new DefaultRouter(
            OperatingSystem.current(), Path.of("/proc/net/route"), Programs::execute, System::nanoTime);

    private static final long NETSTAT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final Pattern KERNEL_ROUTE =
            Pattern.compile("(?m)^\\S+\\s+0{8}\\s+(?!0{8})(\\p{XDigit}{8})(?:\\s+\\S+){4}\\s+0{8}\\s");

    /** BSD prints flags after the router, and Linux the mask. */
    private static final Pattern NETSTAT_ROUTE =
            Pattern.compile("(?m)^(?:default|0\\.0\\.0\\.0) +([1-9]\\d*(?:\\.\\d+){3}) +(?:0\\.0\\.0\\.0 +)?UG");

    private final OperatingSystem system;
    private final Path kernelTable;
    private final Programs programs;
    private final LongSupplier clockNanos;
    private @Nullable Listed listed;

    private record Listed(Optional<InetAddress> router, Set<InetAddress> addresses, long atNanos) {}

    DefaultRouter(OperatingSystem system, Path kernelTable, Programs programs, LongSupplier clockNanos) {
        this.system = system;
        this.kernelTable = kernelTable;
        this.programs = programs;
        this.clockNanos = clockNanos;
    }

    /** @param addresses this machine's; while they stay the same, a program is run at most every 30 seconds */
    public Optional<InetAddress> find(Supplier<Set<InetAddress>> addresses) {
        if (system == OperatingSystem.WINDOWS) {
            return IpHelper.nextHop();
        }
        try {
            return KERNEL_ROUTE
                    .matcher(Files.readString(kernelTable, StandardCharsets.ISO_8859_1))
                    .results()
                    .findFirst()
                    .map(route -> address(HexFormat.fromHexDigits(route.group(1))));
        } catch (IOException e) {
            return fromNetstat(addresses.get());
        }
    }

    private synchronized Optional<InetAddress> fromNetstat(Set<InetAddress> addresses) {
        long now = clockNanos.getAsLong();
        if (listed == null
                || !listed.addresses().equals(addresses)
                || now - listed.atNanos() >= NETSTAT_INTERVAL_NANOS) {
            listed = new Listed(runNetstat(), addresses, now);
        }
        return listed.router();
    }

    private Optional<InetAddress> runNetstat() {
        try {
            String table = programs.run(
                            system == OperatingSystem.MACOS
                                    ? List.of("/usr/sbin/netstat", "-rn", "-f", "inet")
                                    : List.of("netstat", "-rn"))
                    .output();
            return NETSTAT_ROUTE
                    .matcher(table)
                    .results()
                    .findFirst()
                    .map(route -> InetAddress.ofLiteral(route.group(1)));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** @param word the four bytes, read in the processor's order */
    private static InetAddress address(int word) {
        return InetAddress.ofLiteral(Integer.toUnsignedString(
                ByteOrder.nativeOrder() == ByteOrder.BIG_ENDIAN ? word : Integer.reverseBytes(word)));
    }

    /** Loaded on Windows only. */
    private static final class IpHelper {
        private static final WindowsFunction BEST_ROUTE =
                new WindowsFunction("iphlpapi", "GetBestRoute", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS);

        /** 192.0.2.1 (RFC 5737), which only a default route covers. Nothing is sent to it. */
        private static final int ELSEWHERE = 0x010200c0;

        // MIB_IPFORWARDROW
        private static final int ROW_WORDS = 14;
        private static final int NEXT_HOP_WORD = 3;
        private static final int TYPE_WORD = 5;
        private static final int TYPE_INDIRECT = 4;

        static Optional<InetAddress> nextHop() {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment row = arena.allocate(JAVA_INT, ROW_WORDS);
                return BEST_ROUTE.call(ELSEWHERE, 0, row) == 0 && row.getAtIndex(JAVA_INT, TYPE_WORD) == TYPE_INDIRECT
                        ? Optional.of(address(row.getAtIndex(JAVA_INT, NEXT_HOP_WORD)))
                        : Optional.empty();
            }
        }
    }
}
