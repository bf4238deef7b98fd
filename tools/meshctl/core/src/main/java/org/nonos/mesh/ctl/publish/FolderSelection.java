package org.nonos.mesh.ctl.publish;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.file.LockFiles;
import org.nonos.mesh.ctl.view.NameNotes;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.zone.selection.CredentialFiles;
import org.nonos.mesh.zone.selection.Exclusion;
import org.nonos.mesh.zone.selection.PatternException;
import org.nonos.mesh.zone.selection.SelectionRules;

/**
 * What of a folder is chosen by names and patterns, before its content is read; {@link ScannedFolder} is the next step. Names are
 * relative to the folder, with slashes between their parts.
 */
public final class FolderSelection {

    /** Says where the files go. Those that stay on this machine are not judged by {@link PrivateEntries}. */
    enum Use {
        LOCAL,
        CAPSULE,
        SHARE
    }

    /** Links to folders that hold links can multiply a small folder without end. */
    private static final int MAX_LINKED_ENTRIES = 1 << 20;

    private static final int MAX_LISTED_LINKS = 20;
    private static final int MAX_LISTED_BUILDS = 20;

    final SortedMap<String, FileVersion> files = new TreeMap<>();
    final SortedSet<String> folders = new TreeSet<>();
    final SortedMap<String, Omission> omitted = new TreeMap<>();
    private final SortedSet<String> builds = new TreeSet<>();
    final SortedSet<String> dataFolders = new TreeSet<>();
    final Map<String, Integer> folderModes = new HashMap<>();
    final boolean keepLinks;
    final SkippedEntries skipped;

    /** Whoever reads the selected files closes this check afterwards. */
    final DatabaseCheck databases;

    /** These links lie in the folder itself, and not in the copy of a linked folder. */
    final List<FolderLink> ownLinks = new ArrayList<>();

    /** This is the real path of the folder that is being walked. */
    private Path root = Path.of("");

    private Optional<PrivateEntries> privateEntries = Optional.empty();

    private final SecretFilter secrets;

    private final SelectionRules options;
    private final Deque<FolderLink> links = new ArrayDeque<>();

    /** What is left out where it lies is left out behind a link too. */
    private final Map<Path, Omission> omittedPaths = new HashMap<>();

    /** No link is followed into these, because their exclusions may be unknown. */
    private final Set<Path> skippedPaths = new HashSet<>();

    private final Set<String> unmatchedExcludes;

    private FolderSelection(PackingRules rules, boolean watching) {
        this.skipped = new SkippedEntries(watching);
        this.databases = new DatabaseCheck(skipped);
        this.options = checked(() -> SelectionRules.of(rules.excludes(), rules.includeSecrets()));
        this.unmatchedExcludes = new LinkedHashSet<>(rules.excludes());
        this.secrets = new SecretFilter(rules);
        this.keepLinks = rules.keepLinks();
    }

    private void selectAt(Path path, Use use, boolean includeSecrets, Step walk) throws IOException {
        root = path.toRealPath();
        try (PrivateEntries entries = new PrivateEntries(root, use == Use.SHARE)) {
            privateEntries = Optional.of(entries).filter(_ -> use != Use.LOCAL && !includeSecrets);
            walk.run();
            builds.addAll(entries.builds);
        } finally {
            privateEntries = Optional.empty();
        }
    }

    /**
     * Returns the files that were included although they are private, and that must stay so wherever they are unpacked. Under a strict
     * umask every file has such a mode, so there the mode counts only for a file with a secret name.
     */
    Set<String> ownerOnly() throws IOException {
        Set<String> names = new HashSet<>();
        try (PrivateEntries modes = new PrivateEntries(root, false)) {
            for (Map.Entry<String, FileVersion> each : files.entrySet()) {
                Path path = each.getValue().path();
                if (isHidden(each.getKey(), each.getValue().mode())
                        && isIncluded(path, false)
                        && (CredentialFiles.hasSecretName(
                                        nameOf(Objects.requireNonNull(path.getParent())), nameOf(path), false)
                                || modes.modesAreChosen())) {
                    names.add(each.getKey());
                }
            }
        }
        return names;
    }

    private boolean isHidden(String name, int mode) {
        String parent = name.substring(0, Math.max(0, name.lastIndexOf('/')));
        return PrivateEntries.isOwnerOnly(mode)
                || (folderModes.containsKey(parent) && isHidden(parent, folderModes.getOrDefault(parent, 0)));
    }

    /**
     * Selects files for a use on this machine.
     *
     * @param excludes gitignore patterns, which take priority over those of .meshignore files
     * @param includeSecrets whether other programs' well-known secret files go along
     * @throws CtlFailure for a link that cannot be followed within the folder, a device or a bad name that is not excluded,
     *     and for a bad pattern
     */
    public static FolderSelection of(Path folder, List<String> excludes, boolean includeSecrets) throws IOException {
        return of(folder, new PackingRules(excludes, includeSecrets), Use.LOCAL, false);
    }

    /** @param watching see {@link ReadPolicy#watching} */
    static FolderSelection of(Path folder, PackingRules rules, Use use, boolean watching) throws IOException {
        if (NodeSecrets.isDataFolder(folder)) {
            throw new CheckFailure(
                    ExitCode.FAILED,
                    done -> folder + " is a node's data folder, which is never " + done
                            + "; mesh backup makes a private copy of it");
        }
        FolderSelection selection = new FolderSelection(rules, watching);
        selection.selectAt(
                folder,
                use,
                rules.includeSecrets(),
                () -> selection.walk(selection.root, "", selection.options, List.of()));
        selection.followLinks();
        rules.excludes().forEach(pattern -> selection.refuseShellPath(folder, pattern));
        return selection;
    }

    /** By name. */
    public SortedMap<String, FileVersion> files() {
        return Collections.unmodifiableSortedMap(files);
    }

    /** Files and folders under their own names, as if they lay in one folder. */
    static FolderSelection ofSeveral(List<Path> paths, List<String> excludes, boolean includeSecrets, boolean watching)
            throws IOException {
        FolderSelection selection = new FolderSelection(new PackingRules(excludes, includeSecrets), watching);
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
            Step visit = () -> selection.visit(name, selection.root, enter(selection.options, parent, ""), List.of());
            selection.attempt(name, absolute, () -> selection.selectAt(path, Use.SHARE, includeSecrets, visit));
            selection.followLinks();
        }
        paths.stream()
                .map(path -> path.toAbsolutePath().resolve("..").normalize())
                .distinct()
                .forEach(parent -> excludes.forEach(pattern -> selection.refuseShellPath(parent, pattern)));
        return selection;
    }

    /** Returns a test for whether a share of these paths leaves out a folder, given by its real path. The folder need not exist yet. */
    public static Predicate<Path> excludedFolders(List<Path> paths, List<String> excludes, boolean includeSecrets) {
        SelectionRules options = checked(() -> SelectionRules.of(excludes, includeSecrets));
        return folder -> paths.stream().noneMatch(path -> reaches(path, paths.size() > 1, options, folder));
    }

    private static boolean reaches(Path shared, boolean oneOfSeveral, SelectionRules options, Path folder) {
        try {
            Path at = shared.toRealPath();
            if (!folder.startsWith(at) || folder.equals(at)) {
                return folder.equals(at);
            }
            SelectionRules rules = oneOfSeveral
                    ? enter(options, shared.toAbsolutePath().resolve("..").normalize(), "")
                    : options;
            String prefix = oneOfSeveral ? nameOf(shared) + "/" : "";
            for (Path part : at.relativize(folder)) {
                rules = enter(rules, at, prefix);
                at = at.resolve(part);
                if (rules.exclusion(prefix + part, SystemPaths.text(at), true).isPresent()) {
                    return false;
                }
                prefix += part + "/";
            }
            return true;
        } catch (IOException | CtlFailure | PatternException e) {
            // The share does not get there either, and reports why.
            return false;
        }
    }

    boolean isFolderOrOmitted(String name) {
        return folders.contains(name)
                || omitted.getOrDefault(name, Omission.JOURNAL) != Omission.JOURNAL
                || omitted.containsKey(name + "/")
                || skipped.contains(name);
    }

    static String nameOf(Path path) {
        return Objects.toString(path.toAbsolutePath().normalize().getFileName(), "");
    }

    private void walk(Path folder, String prefix, SelectionRules inherited, List<Path> followed) throws IOException {
        Path patterns = folder.resolve(SelectionRules.IGNORE_FILE);
        if (keepLinks
                && Files.isSymbolicLink(patterns)
                && FolderLink.within(root, patterns).isEmpty()) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    patterns + " is a link to nothing inside the folder, so it is not read; put a copy in its place");
        }
        SelectionRules rules = enter(inherited, folder, prefix);
        List<Path> children = children(folder);
        OtherDatabases.requireClosedFolder(folder, children);
        for (Path path : children) {
            String name = prefix + path.getFileName();
            attempt(name, path, () -> visit(name, path, rules, followed));
        }
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    /** In a watch, a failure holds back only this entry. A folder fails before any of its entries is selected. */
    private void attempt(String name, Path path, Step step) throws IOException {
        try {
            step.run();
            return;
        } catch (IOException e) {
            if (!skipped.areTolerated()) {
                throw e;
            }
            skipped.hold(
                    name,
                    e instanceof AccessDeniedException
                            ? "this user may not read it; change its permissions, or exclude it"
                            : FileTrouble.sentence(e));
        } catch (CtlFailure e) {
            skipped.holdOrThrow(name, e);
        }
        skippedPaths.add(path);
    }

    private void visit(String name, Path path, SelectionRules rules, List<Path> followed) throws IOException {
        boolean isFolder = !isStoredLink(path) && Files.isDirectory(path);
        Optional<Omission> omission =
                omission(path, name, isFolder, rules).or(() -> Optional.ofNullable(omittedPaths.get(path)));
        if (omission.isEmpty() && followed.isEmpty()) {
            omission = asPrivate(path, name, isFolder, rules);
        }
        if (omission.isEmpty()) {
            add(name, path, rules, followed);
            return;
        }
        omitted.put(isFolder ? name + "/" : name, omission.get());
        if (followed.isEmpty()) {
            omittedPaths.put(path, omission.get());
        }
    }

    /** A stored link has no content, and a data folder has a refusal of its own. */
    private Optional<Omission> asPrivate(Path path, String name, boolean folder, SelectionRules rules)
            throws IOException {
        if (privateEntries.isEmpty() || isStoredLink(path)) {
            return Optional.empty();
        }
        return privateEntries
                .get()
                .omission(path)
                .filter(_ -> !isIncluded(path, folder)
                        && !rules.asksFor(name, folder)
                        && !(folder && NodeSecrets.isDataFolder(path)));
    }

    private void add(String name, Path path, SelectionRules rules, List<Path> followed) throws IOException {
        BasicFileAttributes attributes =
                Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        Optional<String> oddity = oddity(name, attributes);
        if (oddity.isPresent() && skipped.areTolerated()) {
            skipped.leaveOut(name, "it" + oddity.get());
            skippedPaths.add(path);
            return;
        }
        refuseOdd(name, path, attributes);
        if (attributes.isSymbolicLink()) {
            addLink(new FolderLink(name, path, rules, followed));
        } else if (attributes.isRegularFile()) {
            files.put(name, databases.examine(secrets.versionOf(path)));
        } else if (NodeSecrets.isDataFolder(path)) {
            dataFolders.add(name);
            skipped.leaveOut(name, "it is a node's data folder; move it away, or exclude it");
            skippedPaths.add(path);
        } else {
            folders.add(name);
            folderModes.put(name, FileVersion.of(path).mode());
            walk(path, name + "/", rules, followed);
        }
    }

    private void addLink(FolderLink link) {
        if (link.followed().isEmpty()) {
            ownLinks.add(link);
        }
        if (!keepLinks) {
            links.add(link);
        }
    }

    private boolean isStoredLink(Path path) {
        return keepLinks && Files.isSymbolicLink(path);
    }

    /** After the walk, when it is known what is left out. */
    private void followLinks() throws IOException {
        Set<String> problems = new LinkedHashSet<>();
        int maxEntries = files.size() + folders.size() + MAX_LINKED_ENTRIES;
        for (FolderLink link = links.poll(); link != null && problems.size() < MAX_LISTED_LINKS; link = links.poll()) {

            if (files.size() + folders.size() + links.size() > maxEntries) {
                throw new CtlFailure(
                        ExitCode.FAILED,
                        "the folder cannot be read, because its links repeat more than "
                                + Sizes.count(MAX_LINKED_ENTRIES)
                                + " files and folders; leave them out with --exclude");
            }
            followOrReport(link, problems);
        }
        if (!problems.isEmpty()) {
            throw new CheckFailure(
                    ExitCode.FAILED,
                    done -> "the folder has links that cannot be followed, so nothing was " + done
                            + (done.equals(CheckFailure.PUBLISHED)
                                    ? "; publish them as they are with --keep-links,"
                                    : ";")
                            + " put copies in their place (cp -RL), or leave them out with --exclude:\n  "
                            + String.join("\n  ", problems));
        }
    }

    private void followOrReport(FolderLink link, Set<String> problems) throws IOException {
        attempt(link.name(), link.path(), () -> {
            Optional<String> problem = link.problem(root);
            if (problem.isPresent() && skipped.areTolerated()) {
                skipped.leaveOut(link.name(), problem.get() + "; replace it with a copy, or exclude it");
            } else if (problem.isPresent()) {
                problems.add(problem.get());
            } else if (problems.isEmpty()) {
                follow(link);
            }
        });
    }

    private void follow(FolderLink link) throws IOException {
        Path target = link.path().toRealPath();
        for (Path path = target; path != null; path = path.getParent()) {
            if (skippedPaths.contains(path)) {
                skipped.hold(link.name(), "it is a link into " + path + ", which cannot be shared");
                return;
            }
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
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Patterns match the path at which a file really lies, so its copies behind links are included with it. */
    boolean isIncluded(Path path, boolean folder) {
        return secrets.isIncluded(path.startsWith(root) ? SystemPaths.relative(root, path) : "", folder);
    }

    /** A stored link has no content, so its name gives nothing away. */
    private boolean passesDespiteName(Path path, boolean folder) throws IOException {
        return isStoredLink(path)
                || isIncluded(path, folder)
                || FolderLink.within(root, path)
                        .filter(file -> secrets.isPublic(path, file))
                        .isPresent();
    }

    private Optional<Omission> omission(Path path, String name, boolean folder, SelectionRules rules)
            throws IOException {
        options.matchingOptions(name, folder).forEach(unmatchedExcludes::remove);
        if (!folder && DatabaseCheck.isWorkingFile(path)) {
            return Optional.of(Omission.JOURNAL);
        }
        Optional<Exclusion> exclusion = checked(() -> rules.exclusion(name, SystemPaths.text(path), folder));
        if (exclusion.equals(Optional.of(Exclusion.SECRET)) && passesDespiteName(path, folder)) {
            exclusion = checked(() -> rules.withSecrets().exclusion(name, SystemPaths.text(path), folder));
        }
        return exclusion
                .map(Omission::of)
                .or(() -> skipped.areTolerated() && LockFiles.matches(path)
                        ? Optional.of(Omission.LOCK_FILE)
                        : Optional.empty());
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

    static <T> T checked(Supplier<T> usesPatterns) {
        try {
            return usesPatterns.get();
        } catch (PatternException e) {
            throw new CtlFailure(
                    e.inOption() ? ExitCode.USAGE : ExitCode.FAILED, PeerText.plain(String.valueOf(e.getMessage())));
        }
    }

    /** Lists what is published although Git ignores it. */
    void noteBuilds(PrintStream out) {
        if (!builds.isEmpty()) {
            out.println("including these builds although Git ignores them: "
                    + PeerText.plain(builds.stream().limit(MAX_LISTED_BUILDS).collect(Collectors.joining(", ")))
                    + (builds.size() > MAX_LISTED_BUILDS
                            ? " and " + (builds.size() - MAX_LISTED_BUILDS) + " more"
                            : ""));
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
        oddity(name, attributes).ifPresent(it -> {
            throw new CtlFailure(ExitCode.FAILED, path + it);
        });
    }

    private static Optional<String> oddity(String name, BasicFileAttributes attributes) {
        if (attributes.isOther()) {
            return Optional.of(" is a device, a pipe or a socket; leave it out with --exclude");
        }
        return name.contains("\\") || name.contains("\ufffd")
                ? Optional.of(" has a backslash in its name, or is not named in UTF-8; rename it")
                : Optional.empty();
    }
}
