package org.nonos.mesh.zone.selection;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.jgit.ignore.FastIgnoreRule;

/** One line by the rules of gitignore(5), with what its author may have meant instead. Paths are in Unicode's form NFC. */
final class IgnoreRule {
    private static final Pattern TRAILING_COMMENT = Pattern.compile("\\s#");

    /** A backslash before these two signs is an escape, as in the pattern for Emacs's lock files. */
    private static final Pattern WINDOWS_PATH = Pattern.compile("\\.\\\\(?![#!])");

    /** JGit backtracks at each star, so a line of them, even in a comment, would never finish. */
    private static final int MAX_STARS = 8;

    /** An escaped character, a whole component of two stars, or any other run of stars. */
    private static final Pattern STARS = Pattern.compile("(\\\\.|(?<=^|^!|/)\\*\\*(?=/|\\s*$))|(\\*)\\*+");

    private record Correction(String text, FastIgnoreRule pattern) {}

    final Exclusion exclusion;
    final String line;

    private final String place;
    private final FastIgnoreRule pattern;
    private final List<Correction> corrections;

    /** @param place begins the messages about it */
    IgnoreRule(Exclusion exclusion, String place, String line) {
        this.exclusion = exclusion;
        this.place = place;
        this.line = line;
        if (!line.startsWith("#") && hasTooManyStars(line)) {
            throw failure("has more than " + MAX_STARS + " wildcards; use fewer");
        }
        this.pattern = parse(folded(composed(line)));
        if (exclusion != Exclusion.GIT_IGNORED
                && !line.isBlank()
                && !line.startsWith("#")
                && (pattern.isEmpty()
                        || line.startsWith("./")
                        || WINDOWS_PATH.matcher(line).lookingAt())) {
            throw failure("can match nothing; write it as in .gitignore, such as /build, drafts/ or *.log");
        }
        this.corrections = exclusion == Exclusion.GIT_IGNORED ? List.of() : corrections(composed(line));
    }

    /** Where Git cannot be asked, nobody knows whether it heeds the case of letters, so the case does not count. */
    private String folded(String text) {
        return exclusion == Exclusion.GIT_IGNORED ? text.toLowerCase(Locale.ROOT) : text;
    }

    /** Git takes indentation, quotes and a trailing comment literally, but not brackets, backslashes, or a leading # or !. */
    private static List<Correction> corrections(String line) {
        return Stream.of(line, TRAILING_COMMENT.split(line, 2)[0])
                .map(text -> text.strip()
                        .replaceFirst("^([\"'])(.*)\\1$", "$2")
                        .replaceAll("^\\\\(?=[\\p{L}\\d.])|(?<=[^/])\\\\(?![\\[\\] ?#!])", "/")
                        .replaceFirst("^\\./", "/")
                        .replaceFirst("^[#!]", "\\\\$0"))
                .flatMap(text -> Stream.of(text, text.replaceAll("(?<!\\\\)[\\[\\]]", "\\\\$0")))
                .filter(text -> !text.equals(line))
                .distinct()
                .map(text -> new Correction(text, parse(text)))
                .toList();
    }

    /** JGit throws for some malformed patterns, and returns an empty rule for the others. */
    private static FastIgnoreRule parse(String text) {
        try {
            return new FastIgnoreRule(
                    hasTooManyStars(text) ? "" : STARS.matcher(text).replaceAll("$1$2"));
        } catch (IndexOutOfBoundsException e) {
            return new FastIgnoreRule("");
        }
    }

    private static boolean hasTooManyStars(String text) {
        return text.split("\\*+", -1).length - 1 > MAX_STARS;
    }

    boolean matches(String path, boolean folder) {
        return pattern.isMatch(folded(path), folder, true);
    }

    boolean isNegated() {
        return !pattern.getResult();
    }

    /** For a path that it does not match: the refusal, if it spells that path. */
    Optional<PatternException> nearMiss(String path, boolean folder) {
        for (Correction correction : corrections) {
            if (correction.pattern().isMatch(path, folder, true)) {
                return Optional.of(
                        failure("does not match " + path + "; write \"" + correction.text() + "\" to leave that out"));
            }
        }
        return Optional.empty();
    }

    private PatternException failure(String clause) {
        return new PatternException(exclusion == Exclusion.EXCLUDE_OPTION, place + " \"" + line + "\" " + clause);
    }

    /** macOS names files with decomposed accents, and editors write composed ones. */
    static String composed(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC);
    }
}
