package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.ExitCode;
import org.nonos.mesh.ctl.client.CtlFailure;

/**
 * What of a folder is chosen by names and patterns, before its content is read; {@link ScannedFolder} is the next step. Names are
 * relative to the folder, with slashes between their parts.
 */
public final class FolderSelection {

    final SortedMap<String, FileVersion> files = new TreeMap<>();
    final SortedSet<String> folders = new TreeSet<>();
    final SortedMap<String, Omission> omitted = new TreeMap<>();
    final SortedSet<String> dataFolders = new TreeSet<>();
    final boolean includeSecrets;

    private final IgnoreRules options;

    private FolderSelection(IgnoreRules options, boolean includeSecrets) {
        this.options = options;
        this.includeSecrets = includeSecrets;
    }

    /**
     * @param excludes gitignore patterns, which take priority over those of .meshignore files
     * @param includeSecrets whether other programs' well-known secret files go along
     * @throws CtlFailure for a link, a device or a bad name that is not excluded, and for a bad pattern
     */
    public static FolderSelection of(Path folder, List<String> excludes, boolean includeSecrets) throws IOException {
        if (NodeSecrets.isDataFolder(folder)) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    folder
                            + " is a node's data folder, which is never published; mesh backup makes a private copy of it");
        }
        FolderSelection selection = new FolderSelection(IgnoreRules.ofOptions(excludes), includeSecrets);
        selection.walk(folder.toRealPath(), "", IgnoreRules.NONE);
        excludes.forEach(pattern -> selection.refuseShellPath(folder, pattern));
        return selection;
    }

    private void walk(Path folder, String prefix, IgnoreRules inherited) throws IOException {
        IgnoreRules rules = inherited.enter(folder, prefix);
        for (Path path : children(folder)) {
            String name = prefix + path.getFileName();
            BasicFileAttributes attributes =
                    Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            Optional<Omission> omission = omission(path, name, attributes.isDirectory(), rules);
            if (omission.isPresent()) {
                omitted.put(attributes.isDirectory() ? name + "/" : name, omission.get());
                continue;
            }
            refuseOdd(name, path, attributes);
            if (attributes.isRegularFile()) {
                files.put(name, FileVersion.of(path));
            } else if (NodeSecrets.isDataFolder(path)) {
                dataFolders.add(name);
            } else {
                folders.add(name);
                walk(path, name + "/", rules);
            }
        }
    }

    private static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> paths = Files.list(folder)) {
            return paths.sorted().toList();
        }
    }

    private Optional<Omission> omission(Path path, String name, boolean folder, IgnoreRules rules) {
        if (path.endsWith(".git")) {
            return Optional.of(Omission.GIT);
        }
        Optional<Boolean> byOption = options.excludes(name, folder);
        if (byOption.or(() -> rules.excludes(name, folder)).orElse(false)) {
            return Optional.of(byOption.isPresent() ? Omission.EXCLUDE_OPTION : Omission.IGNORE_FILE);
        }
        return !includeSecrets && WellKnownSecrets.hasSecretName(path, folder)
                ? Optional.of(Omission.SECRET)
                : Optional.empty();
    }

    /** A shell completes "site/drafts", which as a pattern within "site" does not match what the user means. */
    private void refuseShellPath(Path folder, String pattern) {
        String meant = folder.toAbsolutePath()
                .normalize()
                .relativize(Path.of(pattern).toAbsolutePath().normalize())
                .toString();
        if (meant.isEmpty() || meant.equals("..") || meant.startsWith("../") || pattern.startsWith("!")) {
            return;
        }
        IgnoreRules intended = IgnoreRules.ofOptions(List.of("/" + meant + (pattern.endsWith("/") ? "/" : "")));
        Predicate<String> missed =
                name -> intended.excludes(name, folders.contains(name)).isPresent()
                        && options.excludes(name, folders.contains(name)).isEmpty();
        if (Stream.concat(folders.stream(), files.keySet().stream()).anyMatch(missed)) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--exclude takes patterns relative to the published folder; write \"/" + meant + "\" for \""
                            + pattern + "\"");
        }
    }

    static void refuseOdd(String name, Path path, BasicFileAttributes attributes) {
        if (!attributes.isRegularFile() && !attributes.isDirectory()) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    path + " is a link or a device; put a copy in its place, or publish a tar of the folder");
        }
        if (name.contains("\\") || name.contains("\ufffd")) {
            throw new CtlFailure(
                    ExitCode.FAILED, path + " has a backslash in its name, or is not named in UTF-8; rename it");
        }
    }
}
