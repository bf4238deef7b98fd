package org.nonos.mesh.protocol.discovery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Endpoints as people type them into a setting: one or several, with commas, semicolons or space between them; copied
 * from a browser's address line; IPv6 addresses with and without brackets; with and without a port.
 */
public final class TypedEndpoints {

    private static final Pattern BETWEEN = Pattern.compile("[,;\\s\\p{Z}]+");
    private static final Pattern SCHEME = Pattern.compile("^[A-Za-z][A-Za-z0-9+.-]*://");
    /** Without brackets, digits this small behind the last colon of an IPv6 address are rather its end than a port. */
    private static final int LEAST_BARE_PORT = 1_024;

    private TypedEndpoints() {}

    /**
     * @param port for hosts that are typed without one; 0 when there is none to take, and such a host is refused
     * @return each once, in their order; or which text is refused and why, as in {@code "a:99999": the port must be …}
     */
    public static Decoded<List<Endpoint>> read(Collection<String> typed, int port) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (String text : single(typed)) {
            switch (one(text, port)) {
                case Decoded.Refused<Endpoint>(String code, String detail) -> {
                    return Decoded.refused(code, "\"" + text + "\": " + detail);
                }
                case Decoded.Ok<Endpoint>(Endpoint endpoint) -> {
                    if (!endpoints.contains(endpoint)) {
                        endpoints.add(endpoint);
                    }
                }
            }
        }
        return Decoded.ok(List.copyOf(endpoints));
    }

    /** The texts alone, each once, for places whose names are no {@link Endpoint}'s: those inside a cluster are long. */
    public static List<String> places(Collection<String> typed) {
        return single(typed).stream().map(TypedEndpoints::place).distinct().toList();
    }

    private static List<String> single(Collection<String> typed) {
        return typed.stream()
                .flatMap(line -> BETWEEN.splitAsStream(TypedText.line(line)))
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** Of an address line, what stands between the scheme and the path. */
    private static String place(String text) {
        String behindScheme = SCHEME.matcher(text).replaceFirst("");
        return behindScheme.length() < text.length() ? behindScheme.split("[/?#]", 2)[0] : text;
    }

    private static Decoded<Endpoint> one(String text, int port) {
        String place = place(text);
        // What a browser adds to an address without a port is the web's, which is no port for links.
        int otherwise = place.equals(text) ? port : 0;
        int colon = place.lastIndexOf(':');
        boolean bracketed = place.startsWith("[");
        if (colon < 0 || bracketed && place.endsWith("]")) {
            return withPort(place, otherwise);
        }
        if (bracketed || place.indexOf(':') == colon) {
            return Endpoint.parse(place);
        }
        return bareIpv6(place, otherwise);
    }

    private static Decoded<Endpoint> bareIpv6(String place, int port) {
        Decoded<Endpoint> split = Endpoint.parse(place);
        boolean whole = Endpoint.parse("[" + place + "]:1").isOk();
        if (!whole) {
            return split;
        }
        if (!(split instanceof Decoded.Ok<Endpoint>(Endpoint endpoint))) {
            return withPort("[" + place + "]", port);
        }
        return endpoint.port() >= LEAST_BARE_PORT
                ? split
                : Decoded.refused(
                        "bad-endpoint",
                        "is ambiguous, because its last part could be a port; write " + endpoint.text() + " or ["
                                + place + "]:" + (port == 0 ? "PORT" : port));
    }

    private static Decoded<Endpoint> withPort(String host, int port) {
        return port == 0
                ? Decoded.refused("bad-endpoint", "the port is missing; write " + host + ":PORT")
                : Endpoint.parse(host + ":" + port);
    }
}
