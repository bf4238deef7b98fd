package org.nonos.mesh.platform.name;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a disk demands of names.
 *
 * @param maxNameLength in bytes of UTF-8, unless {@link Trait#COUNTS_UTF16}
 * @param maxPathBytes of a path below the target
 */
public record NameRules(Set<Trait> traits, int maxNameLength, int maxPathBytes) {
    /** What the usual disks of Linux, macOS and Windows all hold. */
    public static final NameRules PORTABLE =
            new NameRules(Set.of(Trait.WINDOWS, Trait.IGNORES_CASE, Trait.IGNORES_FORM), 255, 768);

    private static final String WINDOWS_SIGNS = "<>:\"\\|?*";
    private static final Pattern DEVICE =
            Pattern.compile("(?is)(CON|PRN|AUX|NUL|CONIN\\$|CONOUT\\$|(COM|LPT)[0-9¹²³]) *(\\..*)?");

    /** It may be the second name of another file, as GIT~1 is of .git. */
    private static final Pattern SHORT_NAME = Pattern.compile("(?=[^.]{2,8}(\\.[^.]{1,3})?\\z)[^.]*~\\d+(\\.[^.]*)?");

    /** HFS+ skips these when it compares names. */
    private static final Pattern IGNORED = Pattern.compile("[\\u200c-\\u200f\\u202a-\\u202e\\u206a-\\u206f\\ufeff]");

    private static final Pattern EXTENSION = Pattern.compile("(?<!^)\\.[A-Za-z0-9]{1,16}\\z");

    public enum Trait {
        /** No control characters or {@code <>:"\|?*}, no device or short names, no dot or space at the end. */
        WINDOWS,
        IGNORES_CASE,
        /** Takes composed and decomposed letters for the same, and so refuses code points that are not assigned. */
        IGNORES_FORM,
        /** Lists a name in NFC, however it was written. */
        COMPOSES,
        /** Likewise in NFD. */
        DECOMPOSES,
        COUNTS_UTF16
    }

    public NameRules {
        traits = Set.copyOf(traits);
    }

    /** Equal for names that the disk may take for one. Where disks differ, as for ß and ss, it errs towards equal. */
    public String key(String name) {
        if (isAscii(name)) {
            return traits.contains(Trait.IGNORES_CASE) ? name.toUpperCase(Locale.ROOT) : name;
        }
        String key = traits.contains(Trait.IGNORES_FORM)
                ? decomposed(IGNORED.matcher(name).replaceAll(""))
                : name;
        key = traits.contains(Trait.IGNORES_CASE) ? key.toLowerCase(Locale.ROOT).toUpperCase(Locale.ROOT) : key;
        return traits.contains(Trait.IGNORES_FORM) ? decomposed(key) : key;
    }

    private static boolean isAscii(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) > 0x7f) {
                return false;
            }
        }
        return true;
    }

    /** As the disk will list it. */
    String stored(String name) {
        if (traits.contains(Trait.COMPOSES)) {
            return Normalizer.normalize(name, Normalizer.Form.NFC);
        }
        return traits.contains(Trait.DECOMPOSES) ? decomposed(name) : name;
    }

    private static String decomposed(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFD);
    }

    /** Why the disk cannot hold this one name, whatever is beside it. */
    public Optional<Substitute.Reason> problem(String name) {
        if (name.codePoints().anyMatch(this::refuses)) {
            return Optional.of(Substitute.Reason.CHARACTER);
        }
        if (isReserved(name)) {
            return Optional.of(Substitute.Reason.RESERVED);
        }
        return length(name) > maxNameLength ? Optional.of(Substitute.Reason.LONG_NAME) : Optional.empty();
    }

    private boolean refuses(int codePoint) {
        return codePoint == 0
                || (traits.contains(Trait.WINDOWS) && (codePoint < ' ' || WINDOWS_SIGNS.indexOf(codePoint) >= 0))
                || (traits.contains(Trait.IGNORES_FORM) && !Character.isDefined(codePoint));
    }

    private boolean isReserved(String name) {
        return "..".startsWith(key(name))
                || (traits.contains(Trait.WINDOWS)
                        && (name.endsWith(".")
                                || name.endsWith(" ")
                                || DEVICE.matcher(name).matches()
                                || (name.contains("~")
                                        && SHORT_NAME.matcher(name).matches())));
    }

    private int length(String name) {
        return traits.contains(Trait.COUNTS_UTF16) ? name.length() : name.getBytes(UTF_8).length;
    }

    /** The name without what is refused, cut to fit, and with the mark before its extension. */
    String marked(String name, String mark) {
        Matcher extension = EXTENSION.matcher(name);
        int stemEnd = extension.find() ? extension.start() : name.length();
        String end = mark + name.substring(stemEnd);
        StringBuilder stem = new StringBuilder(DEVICE.matcher(name).matches() ? "_" : "");
        int room = maxNameLength - end.length() - stem.length();
        for (int codePoint : name.substring(0, stemEnd).codePoints().toArray()) {
            String letter = refuses(codePoint) ? "_" : Character.toString(codePoint);
            room -= length(letter);
            if (room < 0) {
                break;
            }
            stem.append(letter);
        }
        return stem + end;
    }
}
