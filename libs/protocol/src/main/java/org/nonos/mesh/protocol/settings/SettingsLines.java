package org.nonos.mesh.protocol.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.text.Spelling;
import org.nonos.mesh.protocol.text.TypedText;

/**
 * Writes a settings file as people write it in the strict form of .properties files: ASCII, and a backslash only where it
 * escapes something. Lines keep their numbers. Only what cannot be meant otherwise is changed, and only in values of
 * {@code mesh.*}: a backslash before a letter belongs to a Windows path, and so do all others of that value; one at the end
 * of a line continues it, unless a setting or nothing follows.
 */
public final class SettingsLines {

    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");
    private static final Pattern OURS = Pattern.compile("(?isU)(mesh\\.[^=:\\s]*)\\s*[=:]?(.*)");
    private static final Pattern NEXT_SETTING = Pattern.compile("(?i)\\s*(?:[#!].*|mesh\\..*|[a-z][\\w.-]*\\s*=.*|)");

    /** This begins an option within a value, such as {@code require=}. The name of a setting has a dot. */
    private static final Pattern OPTION = Pattern.compile("(?i)\\s*(--)?[a-z][\\w-]*=.*");

    /** What a backslash stands before when it escapes; {@code \t} and its like do not occur in our values. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u([0-9a-fA-F]{4})|([\\\\=:#! \"'$]))");

    /** Before a letter that is no ASCII; it would escape the escape that stands for that letter. */
    private static final Pattern NEEDLESS_ESCAPE = Pattern.compile("(?<!\\\\)((?:\\\\\\\\)*)\\\\([^\\x00-\\x7e])");

    private final List<String> lines;
    private final StringBuilder strict = new StringBuilder();

    private SettingsLines(List<String> lines) {
        this.lines = lines;
    }

    public static String strict(String text) {
        SettingsLines file = new SettingsLines(List.of(LINE_END.split(text, -1)));
        int line = 0;
        while (line < file.lines.size()) {
            line += file.write(line);
        }
        return file.strict.toString();
    }

    /** Writes the logical line that begins here, and returns how many lines it has. */
    private int write(int from) {
        String first = TypedText.strip(lines.get(from));
        Matcher ours = OURS.matcher(first);
        if (!ours.matches()) {
            // Theirs is the usual reading, which joins lines by itself.
            String line = NEEDLESS_ESCAPE.matcher(lines.get(from)).replaceAll("$1$2");
            strict.append(ascii(line)).append('\n');
            return 1;
        }
        List<String> parts = new ArrayList<>(List.of(ours.group(2)));
        int next = from + 1;
        boolean hasOptions = Spelling.letters(ours.group(1)).startsWith("meshgatewayfollows");
        while (isContinued(parts.getLast(), next, hasOptions)) {
            String part = TypedText.strip(lines.get(next++));
            // Without a space, an option would become a part of the value before it.
            boolean separate = hasOptions
                    && OPTION.matcher(part).matches()
                    && !parts.getLast().endsWith(" \\");
            parts.add(separate ? " " + part : part);
        }
        strict.append(ours.group(1)).append('=').append(escaped(value(parts))).append("\n".repeat(next - from));
        return next - from;
    }

    private boolean isContinued(String part, int next, boolean hasOptions) {
        int backslashes = 0;
        while (backslashes < part.length() && part.charAt(part.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1
                && next < lines.size()
                && (!NEXT_SETTING.matcher(lines.get(next)).matches()
                        || (hasOptions && OPTION.matcher(lines.get(next)).matches()));
    }

    private static String value(List<String> parts) {
        StringBuilder whole = new StringBuilder();
        for (String part : parts.subList(0, parts.size() - 1)) {
            whole.append(part, 0, part.length() - 1);
        }
        String written = TypedText.strip(whole.append(parts.getLast()).toString());
        boolean literal = ESCAPE.matcher(written).replaceAll("").indexOf('\\') >= 0;
        return literal
                ? written
                : ESCAPE.matcher(written).replaceAll(escape -> {
                    String character = escape.group(1) == null
                            ? escape.group(2)
                            : String.valueOf((char) Integer.parseInt(escape.group(1), 16));
                    return Matcher.quoteReplacement(character);
                });
    }

    /** An empty value keeps a space, without which the framework takes the next line for its place. */
    private static String escaped(String value) {
        String safe = value.isEmpty() ? " " : ascii(value.replace("\\", "\\\\"));
        return safe.startsWith(" ") ? "\\" + safe : safe;
    }

    private static String ascii(String text) {
        StringBuilder ascii = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 127) {
                ascii.append(c);
            } else {
                ascii.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            }
        }
        return ascii.toString();
    }
}
