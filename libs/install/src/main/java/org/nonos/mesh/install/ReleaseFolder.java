package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.SystemPaths;

/**
 * A followed folder that must hold exactly a release. A shared folder keeps the user's edits beside the new version, but a release would
 * then be a mixture. This class therefore refuses an update before it changes anything, and names the files that are in the way.
 */
public final class ReleaseFolder implements ReleaseFiles {
    private static final int MAX_NAMED_FILES = 10;
    private static final String WAY_BACK = "way-back.json";

    /** @param started whether the hook has succeeded for that capsule */
    record WayBack(String capsuleId, boolean started) {}

    private final FollowedFolder folder;
    private final Optional<BiPredicate<String, Boolean>> mayStay;
    private Optional<FileListing> staged = Optional.empty();
    private Set<String> changed = Set.of();

    /**
     * @param mayStay is given a path and whether it is a folder, and says whether files that the release does not have are allowed
     *     there. If it is empty, they are allowed everywhere
     */
    public ReleaseFolder(FollowedFolder folder, Optional<BiPredicate<String, Boolean>> mayStay) {
        this.folder = folder;
        this.mayStay = mayStay;
    }

    @Override
    public boolean verify(boolean thorough) throws IOException {
        return verify(folder.tree(), thorough, true);
    }

    /** Returns the files of the release that the last verification has found changed, and has left alone. */
    Set<String> changed() {
        return changed;
    }

    /** Returns whether no repair touches a path that is not intact. Where a proof is required, a changed file is repaired unless it is a database. */
    boolean spares(LocalTree tree, String name) throws IOException {
        Path path = tree.root().resolve(name);
        return ApplicationFiles.wasChanged(tree, name)
                && (mayStay.map(it -> it.test(name, false)).orElse(true)
                        || !tree.has(name)
                        || FileTrees.isRealFolder(path)
                        || Databases.isManaged(path));
    }

    /**
     * Compares any tree with its listing. Differences in {@link Bytecode} do not count. Where only the release's files are allowed, a
     * thorough check deletes all other bytecode, so that the hook that follows cannot run it.
     *
     * @param hasRun whether an application may have written there; its data is then no reason for the repair of an atomic folder
     */
    boolean verify(LocalTree known, boolean thorough, boolean hasRun) throws IOException {
        boolean sparesData = hasRun && folder.isAtomic();
        FileListing listing = known.listing();
        LocalTree tree =
                thorough ? new LocalTree(known.root(), known.staging(), listing.unstamped(), new HashMap<>()) : known;
        Set<String> edited = new TreeSet<>();
        boolean whole = Files.isDirectory(tree.root());
        for (Map.Entry<String, LocalTree.State> entry : tree.survey().entrySet()) {
            String name = entry.getKey();
            switch (entry.getValue()) {
                case INTACT -> whole &= !tree.lostExecutableBit(name);
                case SHARED_FOLDER -> {}
                case MISSING, OUTSIDE -> whole &= Bytecode.matches(name) || (sparesData && spares(known, name));
                case KEPT -> {
                    // Release 0.4.0 did not record the content of a file that it kept, so only a new download can tell.
                    if (FileListing.FOREIGN.equals(listing.entries().get(name)) && !Bytecode.matches(name)) {
                        whole = false;
                    } else {
                        edited.add(name);
                    }
                }
            }
        }
        boolean purge = thorough && mayStay.isPresent();
        Set<String> damaged = withoutBytecode(tree, edited, purge);
        changed = new TreeSet<>();
        for (String name : folder.isAtomic() ? List.copyOf(damaged) : List.<String>of()) {
            if (Bytecode.matches(name)) {
                continue;
            }
            if (!sparesData || !spares(known, name)) {
                // An atomic folder is repaired, whereas the edits of an ordinary folder stay until the user removes
                // them.
                return false;
            }
            if (mayStay.map(it -> it.test(name, false)).orElse(true)) {
                damaged.remove(name);
                changed.add(name);
            }
        }
        refuse(
                tree,
                damaged,
                withoutBytecode(tree, unexpected(tree, listing.entries()::containsKey), purge),
                "is not the release");
        return whole;
    }

    /** @param purge whether bytecode is deleted; what cannot be deleted then stays in the result */
    private static Set<String> withoutBytecode(LocalTree tree, Set<String> names, boolean purge) throws IOException {
        Set<String> rest = new TreeSet<>();
        for (String name : names) {
            if (!Bytecode.isAt(tree, name) || (purge && !Bytecode.delete(tree, name))) {
                rest.add(name);
            }
        }
        return rest;
    }

    @Override
    public void stage(ReadJson read, VersionSource source) throws IOException, InterruptedException {
        staged = Optional.empty();
        folder.admit(read);
        LocalTree tree = folder.tree();
        FollowPlan plan = new FollowPlan(tree, Map.of(), FollowPlan.Mode.RELEASE);
        try {
            FileListing next = folder.stage(plan, read, source);
            Map<String, String> earlier = tree.listing().entries();
            Set<String> added = unexpected(
                    tree,
                    name -> next.entries().containsKey(name)
                            || !FileListing.FOREIGN.equals(earlier.getOrDefault(name, FileListing.FOREIGN)));
            refuse(tree, plan.conflicts(next), withoutBytecode(tree, added, false), "was not updated");
            staged = Optional.of(next);
        } catch (RuntimeException e) {
            tree.staging().discard();
            throw e;
        }
    }

    @Override
    public Optional<Path> candidate() {
        LocalTree tree = folder.tree();
        return staged.filter(next -> !next.hasSameFiles(tree.listing()))
                .map(_ -> tree.staging().content());
    }

    @Override
    public boolean isCandidateIntact() throws IOException {
        return new StagedRelease(folder.tree().staging(), staged.orElseThrow()).isIntact();
    }

    /** Moves the staged release into the folder. A release can be fetched again, so only the files of the last one are saved. */
    @Override
    public FollowOutcome commit(boolean goesBack) throws IOException {
        FileListing next = staged.orElseThrow();
        staged = Optional.empty();
        new StagedRelease(folder.tree().staging(), next).removeAdditions();
        // Whatever stays in the way of the release is named by the check that follows.
        rememberWayBack(next);
        FollowOutcome outcome = folder.commit(next, _ -> {});
        folder.replaced().keepOnlyNewest();
        return outcome;
    }

    @Override
    public boolean isSingleFile() {
        return folder.tree().listing().entries().size() == 1;
    }

    /** An installation in place overwrites the previous release. */
    @Override
    public boolean stagePrevious(ReadJson read) {
        return false;
    }

    /** The way back leads to the last release whose hook has succeeded, or else to the last release. */
    private void rememberWayBack(FileListing next) throws IOException {
        Path file = folder.stateFile(WAY_BACK);
        Optional<FollowedFolder.Installed> installed = folder.installed();
        if (installed.isPresent()
                && !installed.get().contentId().equals(next.contentId())
                && (folder.isAcknowledged() || !wayBack().started())) {
            StateFile.write(file, new WayBack(installed.get().contentId(), folder.isAcknowledged()));
        }
    }

    private WayBack wayBack() {
        return StateFile.read(folder.stateFile(WAY_BACK), WayBack.class, new WayBack("", false));
    }

    /** Installs the earlier capsule again, usually from the node's own copy. */
    @Override
    public boolean restorePrevious(Optional<Predicate<String>> proved, Function<String, VersionSource> sources)
            throws IOException, InterruptedException {
        String id = wayBack().capsuleId();
        if (id.isEmpty() || folder.holds(id) || !proved.map(it -> it.test(id)).orElse(true)) {
            return false;
        }
        FileListing failed = folder.tree().listing();
        try {
            stage(
                    new ReadJsonBuilder()
                            .zoneId(failed.zoneId())
                            .version(failed.version())
                            .contentId(id)
                            .entries(1)
                            .readId("")
                            .kind("")
                            .path("")
                            .build(),
                    sources.apply(id));
        } catch (IOException | RuntimeException e) {
            InstallNotes.add(
                    "note: the previous release is not put back: " + FileText.plain(String.valueOf(e.getMessage())));
            return false;
        }
        commit(true);
        Files.delete(folder.stateFile(WAY_BACK));
        return folder.holds(id);
    }

    @Override
    public void discardUnless(String contentId) throws IOException {
        if (staged.filter(it -> !it.contentId().equals(contentId)).isPresent()) {
            staged = Optional.empty();
            folder.tree().staging().discard();
        }
    }

    /** Returns the files and links in the folder that are neither expected nor allowed. */
    private Set<String> unexpected(LocalTree tree, Predicate<String> expected) throws IOException {
        Set<String> found = new TreeSet<>();
        if (Files.isDirectory(tree.root()) && mayStay.isPresent()) {
            collect(tree, tree.root(), expected, mayStay.get(), found);
        }
        return found;
    }

    private static void collect(
            LocalTree tree,
            Path parent,
            Predicate<String> expected,
            BiPredicate<String, Boolean> allowed,
            Set<String> found)
            throws IOException {
        List<Path> children;
        try (Stream<Path> list = Files.list(parent)) {
            children = list.toList();
        }
        for (Path child : children) {
            String name = SystemPaths.relative(tree.root(), child);
            boolean isFolder = FileTrees.isRealFolder(child);
            boolean skipped = allowed.test(name, isFolder)
                    || (!expected.test(name)
                            && (name.equals("lost+found") || tree.staging().isAt(child)));
            if (!skipped && isFolder && Files.isReadable(child)) {
                collect(tree, child, expected, allowed, found);
            } else if (!skipped && !expected.test(name)) {
                found.add(name);
            }
        }
    }

    private static void refuse(LocalTree tree, Set<String> edited, Set<String> added, String outcome) {
        List<String> causes = new ArrayList<>();
        if (!edited.isEmpty()) {
            causes.add("These files were changed here or come from another installation: " + names(edited)
                    + ". Move or delete them, or follow into an empty folder.");
        }
        if (!added.isEmpty()) {
            causes.add("The required proof does not cover these files, because the release does not have them: "
                    + names(added) + ". Move or delete them, or allow them with --ignore PATTERN.");
        }
        if (!causes.isEmpty()) {
            throw new InstallFailure(tree.root() + " " + outcome + ". " + String.join(" ", causes));
        }
    }

    private static String names(Set<String> all) {
        return FileText.plain(all.stream().limit(MAX_NAMED_FILES).collect(Collectors.joining(", ")))
                + (all.size() > MAX_NAMED_FILES ? " and " + (all.size() - MAX_NAMED_FILES) + " more" : "");
    }
}
