package org.nonos.mesh.ctl.publish;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.view.NameNotes;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.zone.selection.PatternException;
import org.nonos.mesh.zone.selection.SelectionRules;

/**
 * What of a folder is chosen by names and patterns, before its content is read; {@link ScannedFolder} is the next step. Names are
 * relative to the folder, with slashes between their parts.
 */
public final class FolderSelection {

    /** Links to folders that hold links can multiply a small folder without end. */
    private static final int MAX_LINKED_ENTRIES = 1 << 20;

    private static final int MAX_LISTED_LINKS = 20;

    final SortedMap<String, FileVersion> files = new TreeMap<>();
    final SortedSet<String> folders = new TreeSet<>();
    final SortedMap<String, Omission> omitted = new TreeMap<>();
    final SortedSet<String> dataFolders = new TreeSet<>();
    final Map<String, Integer> folderModes = new HashMap<>();
    final boolean includeSecrets;

    private final SelectionRules options;
    private final Deque<FolderLink> links = new ArrayDeque<>();

    /** What is left out where it lies is left out behind a link too. */
    private final Map<Path, Omission> omittedPaths = new HashMap<>();

    private final Set<String> unmatchedExcludes;

    private FolderSelection(List<String> excludes, boolean includeSecrets) {
        this.options = checked(() -> SelectionRules.of(excludes, includeSecrets));
        this.unmatchedExcludes = new LinkedHashSet<>(excludes);
        this.includeSecrets = includeSecrets;
    }

    /**
     * @param excludes gitignore patterns, which take priority over those of .meshignore files
     * @param includeSecrets whether other programs' well-known secret files go along
     * @throws CtlFailure for a link that cannot be followed within the folder, a device or a bad name that is not excluded,
     *     and for a bad pattern
     */
    public static FolderSelection of(Path folder, List<String> excludes, boolean includeSecrets) throws IOException {
        if (NodeSecrets.isDataFolder(folder)) {
            throw new CheckFailure(
                    ExitCode.FAILED,
                    done -> folder + " is a node's data folder, which is never " + done
                            + "; mesh backup makes a private copy of it");
        }
        FolderSelection selection = new FolderSelection(excludes, includeSecrets);
        selection.walk(folder.toRealPath(), "", selection.options, List.of());
        selection.followLinks(folder.toRealPath());
        excludes.forEach(pattern -> selection.refuseShellPath(folder, pattern));
        return selection;
    }

    /** By name. */
    public SortedMap<String, FileVersion> files() {
        return Collections.unmodifiableSortedMap(files);
    }

    /** Files and folders under their own names, as if they lay in one folder. */
    public static FolderSelection ofSeveral(List<Path> paths, List<String> excludes, boolean includeSecrets)
            throws IOException {
        FolderSelection selection = new FolderSelection(excludes, includeSecrets);
        Map<String, Path> byName = new HashMap<>();
        for (Path path : paths) {
            Path absolute = path.toAbsolutePath().normalize();
            Path parent = absolute.getParent();
            if (parent == null || Source.isDescriptor(path)) {
                throw new CtlFailure(ExitCode.USAGE, path + " has no name, so it can only be shared alone");
            }
            String name = nameOf(path);
            Path other = byName.put(name, path);
            if (other != null && !Files.isSameFile(other, path)) {
                throw new CtlFailure(
                        ExitCode.USAGE,
                        other + " and " + path
                                + " have the same name; rename one, or share the folders that hold them");
            }
            selection.visit(name, path.toRealPath(), enter(selection.options, parent, ""), List.of());
            selection.followLinks(path.toRealPath());
        }
        paths.stream()
                .map(path -> path.toAbsolutePath().resolve("..").normalize())
                .distinct()
                .forEach(parent -> excludes.forEach(pattern -> selection.refuseShellPath(parent, pattern)));
        return selection;
    }

    static String nameOf(Path path) {
        return Objects.toString(path.toAbsolutePath().normalize().getFileName(), "");
    }

    private void walk(Path folder, String prefix, SelectionRules inherited, List<Path> followed) throws IOException {
        SelectionRules rules = enter(inherited, folder, prefix);
        for (Path path : children(folder)) {
            visit(prefix + path.getFileName(), path, rules, followed);
        }
    }

    private void visit(String name, Path path, SelectionRules rules, List<Path> followed) throws IOException {
        boolean isFolder = Files.isDirectory(path);
        Optional<Omission> omission =
                omission(path, name, isFolder, rules).or(() -> Optional.ofNullable(omittedPaths.get(path)));
        if (omission.isEmpty()) {
            add(name, path, rules, followed);
            return;
        }
        omitted.put(isFolder ? name + "/" : name, omission.get());
        if (followed.isEmpty()) {
            omittedPaths.put(path, omission.get());
        }
    }

    private void add(String name, Path path, SelectionRules rules, List<Path> followed) throws IOException {
        BasicFileAttributes attributes =
                Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        refuseOdd(name, path, attributes);
        if (attributes.isSymbolicLink()) {
            links.add(new FolderLink(name, path, rules, followed));
        } else if (attributes.isRegularFile()) {
            files.put(name, FileVersion.of(path));
        } else if (NodeSecrets.isDataFolder(path)) {
            dataFolders.add(name);
        } else {
            folders.add(name);
            folderModes.put(name, FileVersion.of(path).mode());
            walk(path, name + "/", rules, followed);
        }
    }

    /** After the walk, when it is known what is left out. */
    private void followLinks(Path root) throws IOException {
        Set<String> problems = new LinkedHashSet<>();
        int maxEntries = files.size() + folders.size() + MAX_LINKED_ENTRIES;
        for (FolderLink link = links.poll(); link != null && problems.size() < MAX_LISTED_LINKS; link = links.poll()) {
            link.problem(root).ifPresent(problems::add);
            if (files.size() + folders.size() + links.size() > maxEntries) {
                problems.add("its links repeat more than " + Sizes.count(MAX_LINKED_ENTRIES) + " files and folders");
                break;
            }
            if (problems.isEmpty()) {
                follow(link);
            }
        }
        if (!problems.isEmpty()) {
            throw new CheckFailure(
                    ExitCode.FAILED,
                    done -> "the folder has links that cannot be followed, so nothing was " + done
                            + "; put copies in their place (cp -RL), or leave them out with --exclude:\n  "
                            + String.join("\n  ", problems));
        }
    }

    private void follow(FolderLink link) throws IOException {
        Path target = link.path().toRealPath();
        for (Path path = target; path != null; path = path.getParent()) {
            Omission omission = omittedPaths.get(path);
            if (omission != null) {
                omitted.put(link.name() + (Files.isDirectory(target) ? "/" : ""), omission);
                return;
            }
        }
        add(link.name(), target, link.rules(), link.followedWithThis());
    }

    private static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> paths = Files.list(folder)) {
            return paths.sorted().toList();
        }
    }

    private Optional<Omission> omission(Path path, String name, boolean folder, SelectionRules rules) {
        options.matchingOptions(name, folder).forEach(unmatchedExcludes::remove);
        return checked(() -> rules.exclusion(name, SystemPaths.text(path), folder))
                .map(Omission::of);
    }

    /** A file that cannot be read is an error, since it may protect something. */
    private static SelectionRules enter(SelectionRules inherited, Path folder, String prefix) {
        Path file = folder.resolve(SelectionRules.IGNORE_FILE);
        if (!Files.isRegularFile(file)) {
            return inherited;
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(SelectionRules.MAX_IGNORE_FILE_BYTES + 1);
            return checked(() -> inherited.enter(prefix, file.toString(), content));
        } catch (IOException e) {
            throw FileTrouble.reading(file, e);
        }
    }

    private static <T> T checked(Supplier<T> usesPatterns) {
        try {
            return usesPatterns.get();
        } catch (PatternException e) {
            throw new CtlFailure(
                    e.inOption() ? ExitCode.USAGE : ExitCode.FAILED, PeerText.plain(String.valueOf(e.getMessage())));
        }
    }

    void warnOfNames() {
        NameNotes.warnSender(Stream.concat(folders.stream(), files.keySet().stream()));
    }

    /** A mistyped pattern protects nothing. */
    void warnOfUnmatchedExcludes(PrintStream out) {
        unmatchedExcludes.forEach(pattern -> out.println(
                "warning: --exclude \"" + PeerText.plain(pattern) + "\" matches nothing; check it with --dry-run"));
    }

    /** A shell completes "site/drafts", which as a pattern within "site" does not match what the user means. */
    private void refuseShellPath(Path folder, String pattern) {
        // As text, since Windows allows no wildcard in a path.
        String root = FilenameUtils.normalize(
                SystemPaths.text(folder.toAbsolutePath().normalize()).replaceFirst("/?$", "/"), true);
        String typed = FilenameUtils.normalizeNoEndSeparator(new File(pattern).getAbsolutePath(), true);
        String meant = typed != null && typed.startsWith(root) ? typed.substring(root.length()) : "";
        if (meant.isEmpty() || pattern.startsWith("!")) {
            return;
        }
        SelectionRules intended =
                checked(() -> SelectionRules.of(List.of("/" + meant + (pattern.endsWith("/") ? "/" : "")), true));
        Predicate<String> missed =
                name -> !intended.matchingOptions(name, folders.contains(name)).isEmpty()
                        && options.matchingOptions(name, folders.contains(name)).isEmpty();
        if (Stream.concat(folders.stream(), files.keySet().stream()).anyMatch(missed)) {
            throw new CheckFailure(
                    ExitCode.USAGE,
                    done -> "--exclude takes patterns relative to the " + done + " folder; write \"/" + meant
                            + "\" for \"" + pattern + "\"");
        }
    }

    static void refuseOdd(String name, Path path, BasicFileAttributes attributes) {
        if (attributes.isOther()) {
            throw new CtlFailure(
                    ExitCode.FAILED, path + " is a device, a pipe or a socket; leave it out with --exclude");
        }
        if (name.contains("\\") || name.contains("\ufffd")) {
            throw new CtlFailure(
                    ExitCode.FAILED, path + " has a backslash in its name, or is not named in UTF-8; rename it");
        }
    }
}
