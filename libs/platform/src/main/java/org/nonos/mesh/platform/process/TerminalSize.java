package org.nonos.mesh.platform.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.platform.OperatingSystem;

/** In characters. */
public record TerminalSize(int columns, int rows) {
    public static final TerminalSize UNKNOWN = new TerminalSize(Integer.MAX_VALUE, Integer.MAX_VALUE);

    private static final Pattern ROWS_AND_COLUMNS = Pattern.compile("([1-9]\\d{0,4}) ([1-9]\\d{0,4})\\s*");

    /** Java has no call for it. */
    public static TerminalSize ofStandardError() {
        if (OperatingSystem.isWindows()) {
            return UNKNOWN;
        }
        ProcessBuilder stty = new ProcessBuilder("/bin/sh", "-c", "stty size <&2 2>/dev/null")
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        try (InputStream answer = stty.start().getInputStream()) {
            Matcher size = ROWS_AND_COLUMNS.matcher(new String(answer.readAllBytes(), UTF_8));
            return size.matches()
                    ? new TerminalSize(Integer.parseInt(size.group(2)), Integer.parseInt(size.group(1)))
                    : UNKNOWN;
        } catch (IOException e) {
            return UNKNOWN;
        }
    }
}
