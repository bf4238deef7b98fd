package org.nonos.mesh.kit.boot;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.protocol.text.Spelling;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Names the lines of a settings file that have no effect. One that could be a lost guard stops the start. Any other gets a warning, because
 * earlier releases have started with such lines.
 */
final class IdleLines {

    private static final Pattern LINE = Pattern.compile("\\s*([^=:\\s]*)\\s*[=:]?(.*)");

    /** Matches the names of settings that keep something out, and the parts of their values that a wrapped line may hold. */
    private static final Pattern GUARD = Pattern.compile(
            "(?i)follows|requir|approved:|groth16:|risc0:|sp1:|revok|realm.?key|den[yi]|only|dial-?links|^\\W*(start|seed|delay)\\b");

    /** People change a setting by appending it again, which is a mistake only if the first line has listed such guards. */
    private static final Pattern LISTED_GUARD = Pattern.compile("(?i)requir|revok|den[yi]|delay=");

    private record Entry(int number, String name, String value) {}

    private final ConfigurationKeys keys;
    private final ConfigurableEnvironment environment;
    private final SettingsFile.Read file;
    private final Consumer<String> warnings;

    /** Holds the line that has last set each name in the present document of the file. */
    private final Map<String, Entry> earlier = new HashMap<>();

    /** This is true directly after the line of a guard, whose value may have been wrapped at any place. */
    private boolean afterGuard;

    private IdleLines(
            ConfigurationKeys keys,
            ConfigurableEnvironment environment,
            SettingsFile.Read file,
            Consumer<String> warnings) {
        this.warnings = warnings;
        this.keys = keys;
        this.environment = environment;
        this.file = file;
    }

    /** @throws OperatorError for the first line whose loss could remove a guard */
    static void check(ConfigurationKeys keys, ConfigurableEnvironment environment, Consumer<String> warnings) {
        environment.getPropertySources().stream()
                .flatMap(source -> fileOf(source).stream())
                .distinct()
                .forEach(it -> new IdleLines(keys, environment, it, warnings).check());
    }

    private static Optional<SettingsFile.Read> fileOf(PropertySource<?> source) {
        return source instanceof OriginTrackedMapPropertySource written
                        && written.getPropertyNames().length > 0
                        && OriginLookup.getOrigin(source, written.getPropertyNames()[0])
                                instanceof TextResourceOrigin text
                        && text.getResource() instanceof SettingsFile.Read read
                ? Optional.of(read)
                : Optional.empty();
    }

    private void check() {
        boolean continued = false;
        int number = 0;
        for (String text : file.lines()) {
            number++;
            Matcher parts = LINE.matcher(text);
            boolean comment = !continued && text.matches("\\s*([#!].*)?");
            if (text.matches("[#!]---")) {
                earlier.clear();
            } else if (!comment && parts.matches()) {
                check(new Entry(number, parts.group(1), parts.group(2).strip()), continued);
            }
            afterGuard = !comment && GUARD.matcher(text).find();
            continued =
                    !comment && (text.length() - text.replaceFirst("\\\\+$", "").length()) % 2 == 1;
        }
    }

    private void check(Entry line, boolean continued) {
        boolean ours = line.name().toLowerCase(Locale.ROOT).startsWith("mesh.");
        if (continued) {
            if (ours) {
                report(
                        line,
                        isGuard(line, GUARD),
                        "the line before it ends with a backslash; remove or double that backslash");
            }
        } else if (ours || keys.isOfOthers(line.name()) || ConfigurationCheck.isPlaceholder(environment, line.name())) {
            checkRepetition(line);
        } else {
            report(
                    line,
                    afterGuard || isGuard(line, GUARD),
                    "it is no setting; if it belongs to the line before it, end that line with a space and a backslash");
        }
    }

    /** A list that is written as a whole hides its numbered entries. */
    private void checkRepetition(Entry line) {
        String name = Spelling.letters(line.name().replaceFirst("\\[\\d+]$", ""));
        String index = line.name().replaceFirst(".*?(\\[\\d+])?$", "$1");
        Entry same = earlier.put(name + index, line);
        if (same != null && !same.value().equals(line.value())) {
            report(
                    same,
                    isGuard(same, LISTED_GUARD),
                    "line " + line.number()
                            + " sets the same again; keep one of the two, and put all entries of a list into that one");
        }
        Entry whole = earlier.get(name);
        Entry entry = earlier.get(name + "[0]");
        if (whole != null && entry != null && (line.equals(whole) || line.equals(entry))) {
            report(
                    entry,
                    isGuard(entry, LISTED_GUARD),
                    "line " + whole.number() + " sets the whole list; put all entries into that line");
        }
    }

    private static boolean isGuard(Entry line, Pattern guards) {
        return guards.matcher(line.name() + ":" + line.value()).find();
    }

    /** The message quotes nothing of the line, which may hold a link or a key. */
    private void report(Entry line, boolean guard, String cause) {
        String sentence = "line " + line.number() + " of " + file.getDescription() + " has no effect, because " + cause;
        if (guard) {
            throw new OperatorError("unknown-setting", sentence);
        }
        warnings.accept(sentence);
    }
}
