package org.nonos.mesh.ctl.get;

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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.platform.file.UnixModes;

/**
 * A followed folder that must hold exactly a release. A shared folder keeps the user's edits beside the new version, but a release would
 * then be a mixture. This class therefore refuses an update before it changes anything, and names the files that are in the way.
 */
public final class ReleaseFolder {
    private static final int MAX_NAMED_FILES = 10;

    private final FollowedFolder folder;
    private final Optional<BiPredicate<String, Boolean>> mayStay;
    private Optional<FileListing> staged = Optional.empty();

    /**
     * @param mayStay is given a path and whether it is a folder, and says whether files that the release does not have are allowed
     *     there. If it is empty, they are allowed everywhere
     */
    public ReleaseFolder(FollowedFolder folder, Optional<BiPredicate<String, Boolean>> mayStay) {
        this.folder = folder;
        this.mayStay = mayStay;
    }

    /**
     * Compares the folder with the release that was installed.
     *
     * @param thorough whether to read even the files whose size and time are unchanged
     * @return false if the release must be installed again, for example because a file is missing
     * @throws CtlFailure if a file was edited, or was added without being allowed
     */
    public boolean verify(boolean thorough) throws IOException {
        LocalTree known = folder.tree();
        FileListing listing = known.listing();
        LocalTree tree =
                thorough ? new LocalTree(known.root(), known.staging(), listing.unstamped(), new HashMap<>()) : known;
        Set<String> edited = new TreeSet<>();
        boolean whole = Files.isDirectory(tree.root());
        for (Map.Entry<String, LocalTree.State> entry : tree.survey().entrySet()) {
            String name = entry.getKey();
            switch (entry.getValue()) {
                case INTACT ->
                    whole &= !FileListing.EXECUTABLE.equals(listing.origins().get(name))
                            || UnixModes.isExecutable(tree.root().resolve(name));
                case SHARED_FOLDER -> {}
                case MISSING, OUTSIDE -> whole = false;
                case KEPT -> {
                    // Release 0.4.0 did not record the content of a file that it kept, so only a new download can tell.
                    if (FileListing.FOREIGN.equals(listing.entries().get(name))) {
                        whole = false;
                    } else {
                        edited.add(name);
                    }
                }
            }
        }
        refuse(edited, unexpected(listing.entries()::containsKey), "is not the release");
        return whole;
    }

    /**
     * Downloads a release beside the folder, which stays as it is.
     *
     * @throws CtlFailure if the folder would not be exactly this release after {@link #commit}
     */
    public void stage(ReadJson read, VersionSource source) throws IOException, InterruptedException {
        staged = Optional.empty();
        folder.admit(read);
        LocalTree tree = folder.tree();
        FollowPlan plan = new FollowPlan(tree, Map.of(), FollowPlan.Mode.RELEASE);
        try {
            FileListing next = folder.stage(plan, read, source);
            Map<String, String> earlier = tree.listing().entries();
            refuse(
                    plan.conflicts(next),
                    unexpected(name -> next.entries().containsKey(name)
                            || !FileListing.FOREIGN.equals(earlier.getOrDefault(name, FileListing.FOREIGN))),
                    "was not updated");
            staged = Optional.of(next);
        } catch (CtlFailure e) {
            tree.staging().discard();
            throw e;
        }
    }

    /** Moves the staged release into the folder. A release can be fetched again, so only the files of the last one are saved. */
    public FollowOutcome commit() throws IOException {
        FileListing next = staged.orElseThrow();
        staged = Optional.empty();
        // Whatever stays in the way of the release is named by the check that follows.
        FollowOutcome outcome = folder.commit(next, _ -> {});
        folder.replaced().keepOnlyNewest();
        return outcome;
    }

    /** Returns whether the installed version consists of one file. */
    public boolean isSingleFile() {
        return folder.tree().listing().entries().size() == 1;
    }

    /** Deletes a staged release unless it is this one. */
    public void discardUnless(String contentId) throws IOException {
        if (staged.filter(it -> !it.contentId().equals(contentId)).isPresent()) {
            staged = Optional.empty();
            folder.tree().staging().discard();
        }
    }

    /** Returns the files and links in the folder that are neither expected nor allowed. */
    private Set<String> unexpected(Predicate<String> expected) throws IOException {
        Set<String> found = new TreeSet<>();
        if (Files.isDirectory(folder.root()) && mayStay.isPresent()) {
            collect(folder.root(), expected, mayStay.get(), found);
        }
        return found;
    }

    private void collect(
            Path parent, Predicate<String> expected, BiPredicate<String, Boolean> allowed, Set<String> found)
            throws IOException {
        List<Path> children;
        try (Stream<Path> list = Files.list(parent)) {
            children = list.toList();
        }
        for (Path child : children) {
            String name = SystemPaths.relative(folder.root(), child);
            boolean isFolder = FileTrees.isRealFolder(child);
            boolean skipped = allowed.test(name, isFolder)
                    || (!expected.test(name)
                            && (name.equals("lost+found")
                                    || folder.tree().staging().isAt(child)));
            if (!skipped && isFolder && Files.isReadable(child)) {
                collect(child, expected, allowed, found);
            } else if (!skipped && !expected.test(name)) {
                found.add(name);
            }
        }
    }

    private void refuse(Set<String> edited, Set<String> added, String outcome) {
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
            throw new CtlFailure(ExitCode.FAILED, folder.root() + " " + outcome + ". " + String.join(" ", causes));
        }
    }

    private static String names(Set<String> all) {
        return PeerText.plain(all.stream().limit(MAX_NAMED_FILES).collect(Collectors.joining(", ")))
                + (all.size() > MAX_NAMED_FILES ? " and " + (all.size() - MAX_NAMED_FILES) + " more" : "");
    }
}
