package org.nonos.mesh.gateway.follow;

import com.google.common.net.InetAddresses;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says where a followed site has its ordinary HTTP port.
 *
 * @param host is an IP address without brackets
 */
public record ListenAddress(String host, int port) {

    private static final Pattern FORM =
            Pattern.compile("(?i)(?:(?:http://)?(localhost|\\*|[\\d.]+|\\[[\\da-f:.]+]):)?(\\d{1,5})/?");
    private static final int MAX_PORT = 65_535;
    private static final String LOOPBACK = "127.0.0.1";
    private static final String EVERYWHERE = "0.0.0.0";

    /** Reads a port, or an IP address and a port. The form {@code :8080} is refused, because programs disagree about its meaning. */
    static Optional<ListenAddress> parse(String typed) {
        Matcher parts = FORM.matcher(typed);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String given = Objects.requireNonNullElse(parts.group(1), LOOPBACK).toLowerCase(Locale.ROOT);
        String host = switch (given) {
            case "localhost" -> LOOPBACK;
            case "*" -> EVERYWHERE;
            default -> given.replaceAll("[\\[\\]]", "");
        };
        int port = Integer.parseInt(parts.group(2));
        return InetAddresses.isInetAddress(host) && port >= 1 && port <= MAX_PORT
                ? Optional.of(new ListenAddress(host, port))
                : Optional.empty();
    }

    /** Returns whether the two cannot be bound at the same time. */
    boolean collidesWith(ListenAddress other) {
        return port == other.port && (host.equals(other.host) || isEverywhere() || other.isEverywhere());
    }

    private boolean isEverywhere() {
        return host.equals(EVERYWHERE) || host.equals("::");
    }

    public String text() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
