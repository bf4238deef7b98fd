package org.nonos.mesh.zone.selection;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says which entries of one folder Git ignores. People have Git ignore two kinds of things: their secrets and local data, which must stay
 * here, and their builds, which are what they publish. So an ignored entry is withheld unless its name is that of a build.
 */
public final class GitIgnores {
    public static final String FILE = ".gitignore";

    /** This applies above the outermost folder. */
    public static final GitIgnores NONE = new GitIgnores(List.of(), List.of(), false);

    private static final GitIgnores IN_PACKAGES = new GitIgnores(List.of(), List.of(), true);

    /** Other people's packages bring their own .gitignore files, which name the very files that they need. */
    private static final Pattern PACKAGES =
            Pattern.compile("node_modules|bower_components|vendor|site-packages|\\.?venv|__pycache__");

    private static final Pattern BUILD_FOLDER = Pattern.compile("(?i)(.+[-_.])?(dist|build)([-_.].+)?|.+\\.egg-info"
            + "|_build|\\.?output|out|target|bin|obj|libs?|lib64|deps|pkg|esm|cjs|release|debug|publish|bundle|gen|generated"
            + "|public|static|staticfiles|assets|packs|www|wwwroot|_?site|\\.next|\\.nuxt|\\.svelte-kit|\\.yarn");

    private static final Pattern COMPILED_FILE =
            Pattern.compile("(?i).+\\.(py[cod]|class|[jw]ar|so(\\.\\d+)*|dll|dylib|exe|wasm|node|[oa])");

    /** No compiler writes such files, so a pattern that names one means it even inside a build. */
    private static final Pattern SETTINGS_OR_DATA = Pattern.compile(
            "(?i).+\\.(json|ya?ml|toml|ini|conf|cfg|properties|env|tfvars|tfstate|pem|key|p12|sql|sqlite3?|db|dump|bak|csv)");

    /** Only a pattern for all entries of a folder matches this name. */
    private static final String ANY_NAME = "\u0001";

    /** Holds the lines of a folder's .gitignore file. */
    public static final class Patterns {
        public static final Patterns NONE = new Patterns(List.of());

        private final List<IgnoreRule> rules;

        private Patterns(List<IgnoreRule> rules) {
            this.rules = rules;
        }

        /**
         * Returns these patterns and those of a file, which take priority.
         *
         * @param fileName is for messages
         * @throws PatternException if the file cannot be understood, since it may protect something
         */
        public Patterns and(String fileName, byte[] content) {
            List<IgnoreRule> all = new ArrayList<>(rules);
            all.addAll(SelectionRules.parse(Exclusion.GIT_IGNORED, fileName, content));
            return new Patterns(all);
        }
    }

    /** @param path leads from the folder of the patterns to this folder, and is empty or ends with a slash */
    private record Scope(String path, List<IgnoreRule> rules) {}

    /** The innermost folder's patterns come first. */
    private final List<Scope> scopes;

    /** These patterns apply only to settings and data, because the folder is ignored as a whole. */
    private final List<Scope> lifted;

    private final boolean build;

    private GitIgnores(List<Scope> scopes, List<Scope> lifted, boolean build) {
        this.lifted = lifted;
        this.scopes = scopes;
        this.build = build;
    }

    /** Returns what applies inside a subfolder. Its own patterns are not asked for if it is a part of a build. */
    public GitIgnores enter(String name, Supplier<Patterns> own) {
        boolean namedAsBuild = isBuildName(name);
        if (PACKAGES.matcher(name).matches()) {
            return IN_PACKAGES;
        }
        if (build || (namedAsBuild && ignores(name, true))) {
            return descend(name, Patterns.NONE).lift(true);
        }
        GitIgnores inside = descend(name, own.get());
        return namedAsBuild && inside.ignores(ANY_NAME, false)
                ? descend(name, Patterns.NONE).lift(true)
                : inside;
    }

    /** Does the same for a folder that the user has named, or one above it. If Git ignores all of it, it is meant all the same. */
    public GitIgnores enterChosen(String name, Supplier<Patterns> own) {
        boolean wholly = ignores(name, true) || descend(name, Patterns.NONE).ignores(ANY_NAME, false);
        return (wholly ? lift(false) : this).enter(name, own);
    }

    private GitIgnores descend(String name, Patterns own) {
        List<Scope> inner = new ArrayList<>();
        if (!own.rules.isEmpty()) {
            inner.add(new Scope("", own.rules));
        }
        inner.addAll(within(name, scopes));
        return new GitIgnores(inner, within(name, lifted), false);
    }

    private static List<Scope> within(String name, List<Scope> outer) {
        return outer.stream()
                .map(it -> new Scope(it.path() + IgnoreRule.composed(name) + "/", it.rules()))
                .toList();
    }

    private GitIgnores lift(boolean asBuild) {
        return new GitIgnores(
                List.of(), Stream.concat(scopes.stream(), lifted.stream()).toList(), asBuild);
    }

    /** Returns whether this folder is an ignored build, holds other people's packages, or lies in such a folder. */
    public boolean isBuild() {
        return build;
    }

    /** Returns whether builds are usually written into a folder of this name. */
    public static boolean isBuildName(String name) {
        return PACKAGES.matcher(name).matches() || BUILD_FOLDER.matcher(name).matches();
    }

    /** Returns whether an entry of this folder is ignored, and is no product of a build. */
    public boolean withholds(String name, boolean folder) {
        if (!folder
                && SETTINGS_OR_DATA.matcher(name).matches()
                && ignores(lifted, name, false)
                && !ignores(lifted, ANY_NAME, false)) {
            return true;
        }
        return ignores(name, folder)
                && !(folder ? isBuildName(name) : COMPILED_FILE.matcher(name).matches());
    }

    private boolean ignores(String name, boolean folder) {
        return ignores(scopes, name, folder);
    }

    private static boolean ignores(List<Scope> scopes, String name, boolean folder) {
        for (Scope scope : scopes) {
            String path = scope.path() + IgnoreRule.composed(name);
            for (IgnoreRule rule : scope.rules().reversed()) {
                if (rule.matches(path, folder)) {
                    return !rule.isNegated();
                }
                // Git would miss an indented line or one with a comment, but its author wants the file to stay here.
                if (rule.nearMiss(path, folder).isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }
}
