package org.nonos.mesh.zone.selection;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.text.SavedText;

/**
 * What is left out of one folder by name; {@link CredentialFiles} then judges content. Options come first, then the folder's own patterns,
 * then its parents'; within each, the last that matches decides. Paths are relative to the root, with slashes between their parts.
 */
public final class SelectionRules {
    public static final String IGNORE_FILE = ".meshignore";
    public static final int MAX_IGNORE_FILE_BYTES = 1 << 20;

    private static final Set<String> VERSION_CONTROL = Set.of(".git", ".hg", ".svn", ".bzr", ".jj");

    /** They hold private downloads, and lists of what was read. */
    private static final Pattern WORKING_FOLDER = Pattern.compile("\\.mesh-(get|follow|scratch)-[0-9a-f]+");

    private record Scope(String prefix, List<IgnoreRule> rules) {}

    /** By priority. */
    private final List<Scope> scopes;

    private final boolean includeSecrets;

    private SelectionRules(List<Scope> scopes, boolean includeSecrets) {
        this.scopes = scopes;
        this.includeSecrets = includeSecrets;
    }

    /** @throws PatternException for a malformed pattern */
    public static SelectionRules of(List<String> excludes, boolean includeSecrets) {
        List<IgnoreRule> options = excludes.stream()
                .map(line -> new IgnoreRule(Exclusion.EXCLUDE_OPTION, "--exclude", line))
                .toList();
        return new SelectionRules(List.of(new Scope("", options)), includeSecrets);
    }

    /**
     * These rules and those of a folder's own file.
     *
     * @param prefix the folder, with a slash at its end; empty for the root
     * @param fileName for messages
     * @throws PatternException if the file cannot be understood, since it may protect something
     */
    public SelectionRules enter(String prefix, String fileName, byte[] ignoreFile) {
        List<Scope> all = new ArrayList<>(scopes);
        // The file would tell readers the names of what it leaves out.
        List<IgnoreRule> rules = new ArrayList<>(List.of(new IgnoreRule(Exclusion.IGNORE_FILE, "", "/" + IGNORE_FILE)));
        rules.addAll(parse(Exclusion.IGNORE_FILE, fileName, ignoreFile));
        all.add(1, new Scope(IgnoreRule.composed(prefix), rules));
        return new SelectionRules(all, includeSecrets);
    }

    static List<IgnoreRule> parse(Exclusion exclusion, String fileName, byte[] ignoreFile) {
        String text = text(exclusion, fileName, ignoreFile);
        // Beside line feeds, a lone carriage return is part of a name, as in the pattern for the icons of macOS.
        List<String> lines = List.of(text.split(text.contains("\n") ? "\r?\n" : "\r", -1));
        return IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).isBlank())
                .mapToObj(i -> new IgnoreRule(exclusion, fileName + ", line " + (i + 1) + ":", lines.get(i)))
                .toList();
    }

    /** Returns the same patterns, without the rule that leaves out files whose names look secret. */
    public SelectionRules withSecrets() {
        return new SelectionRules(scopes, true);
    }

    private static String text(Exclusion exclusion, String fileName, byte[] bytes) {
        if (bytes.length > MAX_IGNORE_FILE_BYTES) {
            throw new PatternException(false, fileName + " has more than 1 MiB; shorten it with wildcards");
        }
        // Git compares bytes, so for Git too a line in another encoding matches no name in UTF-8, and leaves the other
        // lines valid.
        String text = exclusion == Exclusion.GIT_IGNORED
                ? SavedText.forSearch(bytes)
                : SavedText.read(bytes, why -> new PatternException(false, fileName + " " + why));
        // Files that were joined have byte-order marks in the middle.
        return text.replace("\ufeff", "");
    }

    /**
     * Why an entry of the folder is left out; empty if it is not.
     *
     * @param location where it really lies, of which the last two names count
     * @throws PatternException if it would go out although a pattern spells it
     */
    public Optional<Exclusion> exclusion(String path, String location, boolean folder) {
        List<String> names = List.of(("/" + location).split("/", -1)).reversed();
        if (VERSION_CONTROL.contains(names.getFirst())) {
            return Optional.of(Exclusion.GIT);
        }
        if (WORKING_FOLDER.matcher(names.getFirst()).matches()) {
            return Optional.of(Exclusion.WORKING_FOLDER);
        }
        boolean secret = !includeSecrets && CredentialFiles.hasSecretName(names.get(1), names.getFirst(), folder);
        List<PatternException> nearMisses = new ArrayList<>();
        Optional<Exclusion> exclusion = decidingRule(IgnoreRule.composed(path), folder, nearMisses)
                .filter(rule -> !rule.isNegated())
                .map(rule -> rule.exclusion)
                .or(() -> secret ? Optional.of(Exclusion.SECRET) : Optional.empty());
        if (exclusion.isEmpty() && !nearMisses.isEmpty()) {
            throw nearMisses.getFirst();
        }
        return exclusion;
    }

    /** Returns whether a pattern with an exclamation mark asks for this entry. That overrides .gitignore and the entry's mode. */
    public boolean asksFor(String path, boolean folder) {
        return decidingRule(IgnoreRule.composed(path), folder, new ArrayList<>())
                .filter(IgnoreRule::isNegated)
                .isPresent();
    }

    private Optional<IgnoreRule> decidingRule(String path, boolean folder, List<PatternException> nearMisses) {
        for (Scope scope : scopes) {
            String relative = path.substring(scope.prefix().length());
            for (IgnoreRule rule : scope.rules().reversed()) {
                if (rule.matches(relative, folder)) {
                    return Optional.of(rule);
                }
                if (nearMisses.isEmpty()) {
                    rule.nearMiss(relative, folder).ifPresent(nearMisses::add);
                }
            }
        }
        return Optional.empty();
    }

    /** The options that match the path, as they were given, whether they decide or not. */
    public List<String> matchingOptions(String path, boolean folder) {
        String composed = IgnoreRule.composed(path);
        return scopes.getFirst().rules().stream()
                .filter(rule -> rule.matches(composed, folder))
                .map(rule -> rule.line)
                .toList();
    }
}
