package org.nonos.mesh.gateway.overlay;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Commands, replies and events of Tor's control protocol (control-spec §2.3, §4). Failures are sentences for the operator, without their end. */
final class ControlPort {

    private static final int MAX_LINE_CHARS = 4_096;
    private static final int MAX_LINES = 1_024;
    private static final long REPLY_MILLIS = 30_000;
    private static final Pattern LINE = Pattern.compile("(\\d{3})([ +-])(.*)");
    private static final int EVENT = 650;
    private static final int MAX_REASON_CHARS = 200;
    private static final Pattern KEY_LIKE = Pattern.compile("[A-Za-z0-9+/=]{32,}");

    private final ControlWire wire;
    private final Consumer<String> events;
    private final Deque<String> lines = new ArrayDeque<>();
    private final StringBuilder partial = new StringBuilder();

    /** @param text its lines without their numbers */
    record Reply(int status, String text) {

        boolean isOk() {
            return status == 250;
        }

        /** The first group. */
        Optional<String> find(String pattern) {
            return findAll(pattern).stream().findFirst();
        }

        /** Returns the first group of each match. */
        List<String> findAll(String pattern) {
            return Pattern.compile(pattern)
                    .matcher(text)
                    .results()
                    .map(found -> found.group(1))
                    .toList();
        }

        /** Returns the status and the daemon's explanation. A daemon may quote the command, so whatever could be a key is left out. */
        String refusal() {
            String why = KEY_LIKE.matcher(text.strip().replace('\n', ' ')).replaceAll("...");
            return "status " + status
                    + (why.isEmpty() ? "" : " (" + why.substring(0, Math.min(why.length(), MAX_REASON_CHARS)) + ")");
        }
    }

    ControlPort(ControlWire wire, Consumer<String> events) {
        this.wire = wire;
        this.events = events;
    }

    Reply ask(String command) throws IOException {
        wire.write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
        StringBuilder text = new StringBuilder();
        boolean inData = false;
        for (int count = 0; count < MAX_LINES; count++) {
            String next = nextLine();
            Matcher line = LINE.matcher(next);
            if (inData) {
                inData = !next.equals(".");
            } else if (!line.matches()) {
                break;
            } else if (Integer.parseInt(line.group(1)) == EVENT) {
                events.accept(line.group(3));
            } else {
                text.append(line.group(3)).append('\n');
                inData = line.group(2).equals("+");
                if (line.group(2).equals(" ")) {
                    return new Reply(Integer.parseInt(line.group(1)), text.toString());
                }
            }
        }
        throw noControlPort();
    }

    /** Takes the events that come within the time. */
    void listen(long waitMillis) throws IOException {
        if (lines.isEmpty()) {
            fill(waitMillis);
        }
        for (String line = lines.poll(); line != null; line = lines.poll()) {
            if (line.startsWith(EVENT + " ")) {
                events.accept(line.substring(4));
            }
        }
    }

    private String nextLine() throws IOException {
        while (lines.isEmpty()) {
            if (!fill(REPLY_MILLIS)) {
                throw new IOException("it does not answer");
            }
        }
        return lines.remove();
    }

    /** What is not printable never reaches a log or a page. */
    private boolean fill(long waitMillis) throws IOException {
        byte[] bytes = wire.read(waitMillis);
        for (byte each : bytes) {
            if (each == '\n') {
                lines.add(partial.toString());
                partial.setLength(0);
            } else if (partial.length() == MAX_LINE_CHARS) {
                throw noControlPort();
            } else if (each != '\r') {
                partial.append(each >= ' ' && each <= '~' ? (char) each : '?');
            }
        }
        return bytes.length > 0;
    }

    static IOException noControlPort() {
        return new IOException("that is not a control port; check that you have not given the SOCKS port");
    }
}
