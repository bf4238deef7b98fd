package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.eclipse.jgit.ignore.FastIgnoreRule;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.wire.Decoded;

/** Patterns by the rules of gitignore(5): the last that matches decides, and a folder's own come after its parents'. */
final class IgnoreRules {

    static final String FILE = ".meshignore";
    static final IgnoreRules NONE = new IgnoreRules(List.of());

    private static final int MAX_FILE_BYTES = 1 << 20;

    /** @param prefix the folder in which it applies, with a slash at its end; empty for the root */
    private record Rule(String prefix, FastIgnoreRule pattern) {}

    private final List<Rule> rules;

    private IgnoreRules(List<Rule> rules) {
        this.rules = rules;
    }

    static IgnoreRules ofOptions(List<String> patterns) {
        return NONE.with(
                "", patterns, index -> new CtlFailure(ExitCode.USAGE, "--exclude " + malformed(patterns.get(index))));
    }

    /** These rules and those of the folder's own file. One that cannot be read is an error, since it may protect something. */
    IgnoreRules enter(Path folder, String prefix) {
        Path file = folder.resolve(FILE);
        if (!Files.isRegularFile(file)) {
            return this;
        }
        List<String> lines = read(file).lines().toList();
        return with(
                prefix,
                lines,
                index -> new CtlFailure(
                        ExitCode.FAILED, file + ", line " + (index + 1) + ": " + malformed(lines.get(index))));
    }

    /** Whether the path, relative to the root, is excluded; empty if no pattern matches it. */
    Optional<Boolean> excludes(String name, boolean folder) {
        String path = composed(name);
        for (Rule rule : rules.reversed()) {
            if (rule.pattern().isMatch(path.substring(rule.prefix().length()), folder, true)) {
                return Optional.of(rule.pattern().getResult());
            }
        }
        return Optional.empty();
    }

    private IgnoreRules with(String prefix, List<String> lines, IntFunction<CtlFailure> failure) {
        List<Rule> all = new ArrayList<>(rules);
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (!line.isBlank() && !line.startsWith("#")) {
                FastIgnoreRule pattern = new FastIgnoreRule(composed(line));
                if (pattern.isEmpty() || line.startsWith("./") || line.startsWith(".\\")) {
                    throw failure.apply(i);
                }
                all.add(new Rule(composed(prefix), pattern));
            }
        }
        return new IgnoreRules(all);
    }

    private static String malformed(String pattern) {
        return "\"" + pattern + "\" can match nothing; write it as in .gitignore, such as /build, drafts/ or *.log";
    }

    private static String read(Path file) {
        try {
            if (Files.size(file) > MAX_FILE_BYTES) {
                throw new CtlFailure(ExitCode.FAILED, file + " has more than 1 MiB; shorten it with wildcards");
            }
            return switch (SavedText.decode(Files.readAllBytes(file))) {
                // Files that were joined have byte-order marks in the middle.
                case Decoded.Ok<String>(String text) -> text.replace("\ufeff", "");
                case Decoded.Refused<String> refused ->
                    throw new CtlFailure(ExitCode.FAILED, file + " " + refused.detail());
            };
        } catch (IOException e) {
            throw FileTrouble.reading(file, e);
        }
    }

    /** macOS names files with decomposed accents, and editors write composed ones. */
    private static String composed(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC);
    }
}
