package org.nonos.mesh.protocol.settings;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.text.ByteSizes;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.protocol.text.Quotes;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;

/** What people write behind a setting's name, without what surrounds it there: space, quotes, a comment. */
public final class SettingValue {

    /** What a setting takes. */
    public enum Kind {
        /** Free text: the realm. */
        NAME,
        PATH,
        /** Several, with commas or semicolons. */
        LIST,
        WHOLE_NUMBER,
        NUMBER,
        FLAG,
        DURATION,
        /** Words and addresses: never with a space and a #. */
        WORD;

        /** Whether no value means the default; a list may be empty, and a name is never guessed. */
        public boolean hasDefault() {
            return this != LIST && this != NAME;
        }

        /** @param type the setting's Java type, as the metadata names it */
        public static Kind of(String key, String type) {
            return switch (type.replaceAll("<.*", "")) {
                case "java.nio.file.Path" -> PATH;
                case "java.util.List", "java.util.Set" -> LIST;
                case "java.lang.Integer", "java.lang.Long", "java.lang.Short" -> WHOLE_NUMBER;
                case "java.lang.Double", "java.lang.Float" -> NUMBER;
                case "java.lang.Boolean" -> FLAG;
                case "java.time.Duration" -> DURATION;
                default -> key.equals("mesh.realm") ? NAME : WORD;
            };
        }
    }

    /** A number sign, as in "club #1", begins no comment. */
    private static final Pattern COMMENT = Pattern.compile("\\s#(?!\\d).*");

    private static final Pattern AFTER_QUOTES = Pattern.compile("[\\s\\h]*(?:#.*)?");
    private static final Pattern COUNT =
            Pattern.compile("([+-]?\\d+(?:[_']\\d+)*)(?:[.,]0{1,2})?\\s*\\.?", Pattern.UNICODE_CHARACTER_CLASS);
    private static final Pattern DECIMAL_COMMA = Pattern.compile("([+-]?\\d+),(\\d{1,2}|\\d{4,})");
    private static final List<String> FLAGS = List.of("true", "on", "yes", "1", "false", "off", "no", "0");

    private SettingValue() {}

    /**
     * The value in the form that the framework converts; empty where a name stands without a value, to have the default.
     * Refusals are sentences without their subject, the setting.
     *
     * @param key ends in the unit of its numbers, as in "cycle-seconds"
     * @param disk says whether a path exists, because such a path may have quotes or a # in its name
     */
    public static Decoded<String> read(String key, Kind kind, String written, Predicate<Path> disk) {
        String bare = TypedText.strip(written);
        if (kind == Kind.PATH && isPathWithQuotes(bare, disk)) {
            return Decoded.ok(bare);
        }
        int closing = Quotes.closing(bare);
        if (closing > 0 && AFTER_QUOTES.matcher(bare.substring(closing + 1)).matches()) {
            return typed(key, kind, TypedText.strip(bare.substring(1, closing)), disk);
        }
        Matcher comment = COMMENT.matcher(bare);
        if (!comment.find()) {
            return typed(key, kind, TypedText.line(bare), disk);
        }
        boolean mayBelong = kind == Kind.NAME || kind == Kind.PATH && !exists(bare, disk);
        return mayBelong
                ? Decoded.refused(
                        "comment-after-value",
                        "has a # after its value: put a comment on a line of its own, or quotes around a value"
                                + " that contains a #")
                : typed(key, kind, kind == Kind.PATH ? bare : TypedText.line(bare.substring(0, comment.start())), disk);
    }

    /** The name as release 0.1.0 read it, if it stands in typographic quotes: with them. */
    public static Optional<String> nameWithQuotes(String written) {
        String bare = TypedText.strip(written);
        return hasTypographicQuotes(bare) && !COMMENT.matcher(bare).find()
                ? Optional.of(Normalizer.normalize(bare, Normalizer.Form.NFC))
                : Optional.empty();
    }

    /** Release 0.1.0 made folders with typographic quotes in their names, and a node's identity may lie in one. */
    public static boolean isPathWithQuotes(String bare, Predicate<Path> disk) {
        return hasTypographicQuotes(bare) && exists(bare, disk);
    }

    private static boolean hasTypographicQuotes(String bare) {
        int closing = Quotes.closing(bare);
        return closing > 0 && !(Quotes.isStraight(bare.charAt(0)) && Quotes.isStraight(bare.charAt(closing)));
    }

    private static boolean exists(String path, Predicate<Path> disk) {
        try {
            return disk.test(Path.of(path));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private static Decoded<String> typed(String key, Kind kind, String value, Predicate<Path> disk) {
        if (value.contains("${")) {
            return Decoded.ok(value);
        }
        return switch (kind) {
            case NAME -> name(value);
            case LIST -> Decoded.ok(list(value));
            case WHOLE_NUMBER -> wholeNumber(key, value);
            case NUMBER -> Decoded.ok(DECIMAL_COMMA.matcher(value).replaceFirst("$1.$2"));
            case FLAG -> flag(value);
            case DURATION -> Decoded.ok(duration(value));
            case PATH -> Decoded.ok(path(value, disk));
            case WORD -> Decoded.ok(value);
        };
    }

    /** One spelling for letters with marks, which some systems write as two characters. */
    private static Decoded<String> name(String value) {
        if (value.isEmpty()) {
            return Decoded.refused("empty", "is empty: write the name of the mesh after it, or remove the setting");
        }
        return value.indexOf('\ufffd') >= 0
                ? Decoded.refused(
                        "lost-letters",
                        "contains characters that could not be decoded (\"" + value
                                + "\"): save the file as UTF-8, or start the node with LC_ALL=C.UTF-8")
                : Decoded.ok(Normalizer.normalize(value, Normalizer.Form.NFC));
    }

    /** A shell puts the home folder for its sign at the beginning of a word only. */
    private static String path(String value, Predicate<Path> disk) {
        return value.startsWith("~/") && !exists(value, disk)
                ? System.getProperty("user.home") + value.substring(1)
                : value;
    }

    /** As JSON and YAML write lists, too. */
    private static String list(String value) {
        boolean bracketed = value.matches("\\[\\s*" + Quotes.ANY + ".*" + Quotes.ANY + "\\s*]");
        return Arrays.stream((bracketed ? value.substring(1, value.length() - 1) : value).split("[,;]"))
                .map(TypedText::line)
                .filter(item -> !item.isEmpty())
                .collect(Collectors.joining(","));
    }

    private static Decoded<String> flag(String value) {
        return value.isEmpty() || FLAGS.contains(value.toLowerCase(Locale.ROOT))
                ? Decoded.ok(value)
                : Decoded.refused("no-flag", "must be true or false, but is \"" + value + "\"");
    }

    /** With a unit that the framework knows; it knows "s" and "m", no "sec" and "min", and no space before them. */
    private static String duration(String value) {
        return millis(value).map(millis -> millis + "ms").orElse(value);
    }

    /** In a setting, 1M is a minute, as it is for the framework. */
    private static Optional<Long> millis(String value) {
        return Durations.parse(value.toLowerCase(Locale.ROOT)).map(Duration::toMillis);
    }

    private static Decoded<String> size(String value) {
        // A rate may end in /s, but Mb/s would be bits.
        return ByteSizes.parse(value.replaceFirst("(?i)/s\\.?$", ""))
                .filter(_ -> !value.endsWith("b/s"))
                .map(bytes -> Decoded.ok(bytes.toBigInteger().toString()))
                .orElseGet(() -> Decoded.refused(
                        "no-whole-number",
                        "must be a whole number of bytes, or a size like 500 kB or 20 GiB, but is \"" + value + "\""));
    }

    private static Decoded<String> wholeNumber(String key, String value) {
        if (value.isEmpty() || value.matches("[+-]?[\\d\\s]+|[+-]?(?:0[xX]|#)[0-9a-fA-F]+")) {
            return Decoded.ok(value);
        }
        if (key.endsWith("-bytes")) {
            return size(value);
        }
        Matcher count = COUNT.matcher(value);
        if (count.matches() && count.group(1).length() < 12) {
            return Decoded.ok(String.valueOf(Long.parseLong(count.group(1).replaceAll("[_']", ""))));
        }
        long unitMillis = Durations.unitMillis(key.substring(key.lastIndexOf('-') + 1));
        Optional<Long> millis = millis(value).filter(given -> unitMillis > 0 && given % unitMillis == 0);
        if (millis.isPresent()) {
            return Decoded.ok(String.valueOf(millis.get() / unitMillis));
        }
        String unit = unitMillis == 0 ? "" : " of " + key.substring(key.lastIndexOf('-') + 1);
        return Decoded.refused("no-whole-number", "must be a whole number" + unit + ", but is \"" + value + "\"");
    }
}
