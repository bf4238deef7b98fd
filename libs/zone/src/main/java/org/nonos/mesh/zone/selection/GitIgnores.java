package org.nonos.mesh.zone.selection;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says which entries of one folder are withheld because Git ignores them. In a {@link Repository}, Git itself decides that, and elsewhere the
 * .gitignore files do. People also have Git ignore their builds, so a folder that they name passes, and so does a build inside a capsule.
 */
public final class GitIgnores {
    public static final String FILE = ".gitignore";

    /** Other people's packages bring their own .gitignore files, which name the very files that they need. */
    private static final Pattern PACKAGES =
            Pattern.compile("node_modules|bower_components|vendor|site-packages|\\.?venv|__pycache__");

    private static final Pattern BUILD_FOLDER = Pattern.compile("(?i)(.+[-_.])?(dist|build)([-_.].+)?|.+\\.egg-info"
            + "|_build|\\.output|out|target|bin|obj|libs?|lib64|deps|pkg|esm|cjs|release|debug|publish|bundle|gen|generated"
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

    /** Answers for one work tree. Paths are relative to its top, with slashes between their parts. */
    public interface Repository {
        /** Returns whether a pattern ignores the path, or a folder above it. */
        boolean matches(String path);

        /** Returns whether Git tracks the file, or anything in the folder. */
        boolean tracks(String path);
    }

    /** @param path leads from the top of the repository to this folder, and is empty or ends with a slash */
    private record Place(Repository repository, String path) {}

    /** Says why the outer patterns do not withhold all of a folder. */
    private enum Pass {
        NONE,
        CHOSEN,
        BUILD,
        PACKAGES
    }

    private final boolean buildsPass;
    private final Optional<Place> place;

    /** The innermost folder's patterns come first. */
    private final List<Scope> scopes;

    /** These patterns apply only to settings and data, because the folder is ignored as a whole. */
    private final List<Scope> lifted;

    private final Pass pass;

    private GitIgnores(boolean buildsPass, Optional<Place> place, List<Scope> scopes, List<Scope> lifted, Pass pass) {
        this.buildsPass = buildsPass;
        this.place = place;
        this.lifted = lifted;
        this.scopes = scopes;
        this.pass = pass;
    }

    /**
     * Returns what applies above the outermost folder.
     *
     * @param buildsPass whether an ignored entry passes if it is named like a build
     */
    public static GitIgnores outside(boolean buildsPass) {
        return new GitIgnores(buildsPass, Optional.empty(), List.of(), List.of(), Pass.NONE);
    }

    /** Returns what applies at the top of a repository, where the outer patterns end. */
    public GitIgnores enterRepository(Repository repository, Patterns own) {
        return new GitIgnores(
                buildsPass,
                Optional.of(new Place(repository, "")),
                List.of(new Scope("", own.rules)),
                List.of(),
                Pass.NONE);
    }

    /** Returns what applies inside a subfolder. Its own patterns are not asked for if it is a part of a build or holds packages. */
    public GitIgnores enter(String name, Supplier<Patterns> own) {
        return enter(name, own, buildsPass);
    }

    private GitIgnores enter(String name, Supplier<Patterns> own, boolean mayBeBuild) {
        boolean packages = PACKAGES.matcher(name).matches();
        GitIgnores bare = descend(name, Patterns.NONE);
        if (pass == Pass.PACKAGES || (packages && (isBuild() || (pass == Pass.CHOSEN && !matches(name, true))))) {
            return bare.lift(Pass.PACKAGES);
        }
        if (isBuild()) {
            return bare.lift(Pass.BUILD);
        }
        if (packages) {
            return mayBeBuild && (matches(name, true) || bare.matches(ANY_NAME, false))
                    ? bare.lift(Pass.PACKAGES)
                    : bare;
        }
        if (mayBeBuild && isBuildName(name) && matches(name, true)) {
            return bare.lift(Pass.BUILD);
        }
        GitIgnores inside = descend(name, own.get());
        return mayBeBuild && isBuildName(name) && inside.matches(ANY_NAME, false) ? bare.lift(Pass.BUILD) : inside;
    }

    /** Does the same for a folder that the user has named, or one above it. If Git ignores all of it, it is meant all the same. */
    public GitIgnores enterChosen(String name, Supplier<Patterns> own) {
        boolean wholly = matches(name, true) || ignores(within(name, scopes), ANY_NAME, false);
        return (wholly ? lift(Pass.CHOSEN) : this).enter(name, own, true);
    }

    private GitIgnores descend(String name, Patterns own) {
        List<Scope> inner = new ArrayList<>();
        if (!own.rules.isEmpty()) {
            inner.add(new Scope("", own.rules));
        }
        inner.addAll(within(name, scopes));
        return new GitIgnores(
                buildsPass,
                place.map(it -> new Place(it.repository(), it.path() + name + "/")),
                inner,
                within(name, lifted),
                pass);
    }

    private static List<Scope> within(String name, List<Scope> outer) {
        return outer.stream()
                .map(it -> new Scope(it.path() + IgnoreRule.composed(name) + "/", it.rules()))
                .toList();
    }

    private GitIgnores lift(Pass why) {
        return new GitIgnores(
                buildsPass,
                place,
                List.of(),
                Stream.concat(scopes.stream(), lifted.stream()).toList(),
                why);
    }

    /** Returns whether this folder is an ignored build, holds other people's packages, or lies in such a folder. */
    public boolean isBuild() {
        return pass == Pass.BUILD || pass == Pass.PACKAGES;
    }

    /** Returns whether builds are usually written into a folder of this name. */
    public static boolean isBuildName(String name) {
        return PACKAGES.matcher(name).matches() || BUILD_FOLDER.matcher(name).matches();
    }

    /** Returns whether an entry of this folder is ignored, and does not pass as a build. */
    public boolean withholds(String name, boolean folder) {
        return (!folder && isNamedSetting(name)) || (ignores(name, folder) && !passesAsBuild(name, folder));
    }

    /** Returns whether an entry of this folder is ignored, and passes only because it is named like a build. */
    public boolean letsThrough(String name, boolean folder) {
        return passesAsBuild(name, folder) && ignores(name, folder);
    }

    private boolean passesAsBuild(String name, boolean folder) {
        return buildsPass
                && (folder ? isBuildName(name) : COMPILED_FILE.matcher(name).matches());
    }

    /** Git does not look into an ignored folder, so it is asked what it would do with such a name at the top. */
    private boolean isNamedSetting(String name) {
        return (pass == Pass.CHOSEN || pass == Pass.BUILD)
                && SETTINGS_OR_DATA.matcher(name).matches()
                && ((ignores(lifted, name, false) && !ignores(lifted, ANY_NAME, false))
                        || place.map(Place::repository)
                                .filter(it -> it.matches(name) && !it.matches(ANY_NAME) && !isNamedAtTop(name))
                                .isPresent())
                && !isTracked(name);
    }

    /** Returns whether the .gitignore at the top has a pattern for the name there, which says nothing about this folder. */
    private boolean isNamedAtTop(String name) {
        return !lifted.isEmpty()
                && ignores(List.of(new Scope("", lifted.getLast().rules())), name, false);
    }

    private boolean ignores(String name, boolean folder) {
        return matches(name, folder) && !isTracked(name);
    }

    private boolean isTracked(String name) {
        return place.filter(it -> it.repository().tracks(it.path() + name)).isPresent();
    }

    private boolean matches(String name, boolean folder) {
        return place.filter(_ -> pass == Pass.NONE)
                .map(it -> it.repository().matches(it.path() + name))
                .orElseGet(() -> ignores(scopes, name, folder));
    }

    private static boolean ignores(List<Scope> scopes, String name, boolean folder) {
        for (Scope scope : scopes) {
            String path = scope.path() + IgnoreRule.composed(name);
            for (IgnoreRule rule : scope.rules().reversed()) {
                if (rule.matches(path, folder)) {
                    return !rule.isNegated();
                }
            }
        }
        return false;
    }
}
