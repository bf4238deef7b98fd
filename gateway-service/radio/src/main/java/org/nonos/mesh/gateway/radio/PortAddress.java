package org.nonos.mesh.gateway.radio;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Where a modem or receiver is, as people type it: {@code rnode:/dev/ttyACM0}, {@code kiss:/dev/ttyUSB0}, {@code kiss:127.0.0.1:8001},
 * {@code udp:239.0.0.2:4433}.
 *
 * @param place a device, or a host
 * @param port 0 for a device
 */
public record PortAddress(Kind kind, String place, int port) {

    private static final Pattern FORM = Pattern.compile(
            "(?i)(rnode|kiss|udp):(?://)?(?:(/\\S{1,200}|COM\\d{1,3})|\\[?([\\w.:%-]{1,200}?)]?:(\\d{1,5}))");

    /** What is at the other end. */
    public enum Kind {
        RNODE,
        KISS,
        UDP
    }

    public static Decoded<PortAddress> parse(String typed) {
        Matcher form = FORM.matcher(TypedText.word(typed));
        if (form.matches()) {
            Kind kind = Kind.valueOf(form.group(1).toUpperCase(Locale.ROOT));
            int port = form.group(4) == null ? 0 : Integer.parseInt(form.group(4));
            if (form.group(2) != null ? kind != Kind.UDP : port >= 1 && port <= 65_535) {
                return Decoded.ok(new PortAddress(kind, form.group(port == 0 ? 2 : 3), port));
            }
        }
        return Decoded.refused(
                "bad-radio-port",
                "a radio port is written like rnode:/dev/ttyACM0, kiss:/dev/ttyUSB0, kiss:127.0.0.1:8001 or udp:239.0.0.2:4433");
    }

    /** What its port is called, before the number. */
    public String prefix() {
        return kind == Kind.RNODE ? "lora" : kind.name().toLowerCase(Locale.ROOT);
    }

    public String text() {
        String host = place.contains(":") && port != 0 ? "[" + place + "]" : place;
        return kind.name().toLowerCase(Locale.ROOT) + ":" + host + (port == 0 ? "" : ":" + port);
    }
}
