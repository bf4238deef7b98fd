package org.nonos.mesh.apps.sharing.zone.archive;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.zone.selection.CredentialFiles;
import org.nonos.mesh.zone.selection.Exclusion;
import org.nonos.mesh.zone.selection.GitIgnores;
import org.nonos.mesh.zone.selection.PatternException;
import org.nonos.mesh.zone.selection.SelectionRules;

/** Applies {@link SelectionRules} for a client that cannot, to a tar archive of names and the first bytes of files. Nothing is stored. */
public final class TarSelection {
    static final int MAX_ENTRIES = 4_096;
    private static final int MAX_PATH_CHARS = 4_096;
    private static final int MAX_PATTERN_BYTES = 2 * SelectionRules.MAX_IGNORE_FILE_BYTES;

    private final Map<String, SelectionRules> rulesByPrefix = new HashMap<>();
    private final Map<String, byte[]> gitFilesByPrefix = new HashMap<>();
    private final Map<String, GitIgnores.Patterns> gitPatternsByPrefix = new HashMap<>();
    private final SelectionRules defaults;
    private final String rootName;
    private final boolean includeSecrets;
    private final boolean buildsPass;
    private int patternBytes;

    private TarSelection(String rootName, boolean includeSecrets, boolean buildsPass) {
        this.buildsPass = buildsPass;
        this.defaults = SelectionRules.of(List.of(), includeSecrets);
        this.rootName = rootName;
        this.includeSecrets = includeSecrets;
    }

    /**
     * What is left out, by its name in the archive. A folder stands for all in it, so the client does not ask about its entries.
     *
     * @param archive an ignore file is whole, and precedes everything else in and below its folder
     * @param rootName of the folder that holds it all; empty if there is none
     * @param release whether the files are published as a release, in which ignored builds pass
     */
    public static Map<String, Exclusion> leftOut(
            InputStream archive, String rootName, boolean includeSecrets, boolean release) throws IOException {
        TarSelection selection = new TarSelection(rootName, includeSecrets, release);
        Map<String, Exclusion> leftOut = new LinkedHashMap<>();
        StrictTarReader tar = new StrictTarReader(archive);
        int entries = 0;
        for (TarArchiveEntry entry = tar.nextMember(); entry != null; entry = tar.nextMember()) {
            String name = entry.getName();
            if (++entries > MAX_ENTRIES || name.length() > MAX_PATH_CHARS) {
                throw refusal("Ask about at most 4,096 paths at a time, each of at most 4,096 characters.");
            }
            try {
                selection
                        .judge(name.replaceAll("^\\./|/\\z", ""), entry.isDirectory(), tar)
                        .ifPresent(why -> leftOut.put(name, why));
            } catch (PatternException e) {
                throw refusal(e.getMessage() + ".");
            }
        }
        return leftOut;
    }

    private Optional<Exclusion> judge(String path, boolean folder, InputStream content) throws IOException {
        String prefix = path.substring(0, path.lastIndexOf('/') + 1);
        String name = path.substring(prefix.length());
        boolean ofGit = name.equals(GitIgnores.FILE);
        boolean hasPatterns = !folder && (ofGit || name.equals(SelectionRules.IGNORE_FILE));
        byte[] head =
                content.readNBytes(hasPatterns ? SelectionRules.MAX_IGNORE_FILE_BYTES + 1 : CredentialFiles.HEAD_BYTES);
        if (hasPatterns) {
            patternBytes += head.length;
            if (patternBytes > MAX_PATTERN_BYTES) {
                throw refusal("The .meshignore and .gitignore files have more than 2 MiB together; use mesh share.");
            }
            if (ofGit) {
                gitFilesByPrefix.put(prefix, head);
            } else {
                rulesByPrefix.put(prefix, rulesIn(prefix).enter(prefix, path, head));
            }
        }
        boolean secret = !folder
                && !includeSecrets
                && CredentialFiles.isSecret(name, CredentialFiles.isPrivateKey(head, head.length));
        SelectionRules rules = rulesIn(prefix);
        Optional<Exclusion> exclusion = rules.exclusion(path, rootName + "/" + path, folder)
                .or(() -> secret ? Optional.of(Exclusion.SECRET) : Optional.empty())
                .or(() ->
                        !includeSecrets && gitIgnoresIn(prefix).withholds(name, folder) && !rules.asksFor(path, folder)
                                ? Optional.of(Exclusion.GIT_IGNORED)
                                : Optional.empty());
        if (exclusion.isEmpty()) {
            UploadedDatabases.requireWhole(path, head, rootName.isEmpty() && prefix.isEmpty());
        }
        return exclusion;
    }

    private GitIgnores gitIgnoresIn(String prefix) {
        GitIgnores git = GitIgnores.outside(buildsPass).enterChosen(rootName, gitPatternsOf(""));
        for (int start = 0; start < prefix.length() && !gitFilesByPrefix.isEmpty(); ) {
            int end = prefix.indexOf('/', start);
            git = git.enter(prefix.substring(start, end), gitPatternsOf(prefix.substring(0, end + 1)));
            start = end + 1;
        }
        return git;
    }

    /** A file inside a build is never parsed, so its mistakes stop nothing. */
    private Supplier<GitIgnores.Patterns> gitPatternsOf(String prefix) {
        byte[] file = gitFilesByPrefix.get(prefix);
        return () -> file == null
                ? GitIgnores.Patterns.NONE
                : gitPatternsByPrefix.computeIfAbsent(
                        prefix, _ -> GitIgnores.Patterns.NONE.and(prefix + GitIgnores.FILE, file));
    }

    private SelectionRules rulesIn(String prefix) {
        String nearest = prefix;
        while (!nearest.isEmpty() && !rulesByPrefix.containsKey(nearest)) {
            nearest = nearest.substring(0, nearest.lastIndexOf('/', nearest.length() - 2) + 1);
        }
        return rulesByPrefix.getOrDefault(nearest, defaults);
    }

    private static ZoneFailure refusal(String sentence) {
        return new ZoneFailure(ZoneFailure.Reason.BAD_INPUT, sentence);
    }
}
