package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.UnixGroups;
import org.nonos.mesh.platform.file.UnixModes;

/**
 * Installs each release in a new folder, and then points a {@link ReleaseLink} at that folder. The application's files are carried along by the
 * {@link Handover}. A release with the same files as the installed one keeps its folder, so that nothing has to be restarted.
 */
public final class AtomicFolder implements ReleaseFiles {
    /** @param path is the release's new folder, or nothing if the installed folder has the same files */
    private record Staged(FileListing listing, Optional<Path> path) {}

    private final FollowedFolder folder;
    private final ReleaseFolder verifier;
    private final ReleaseLink link;
    private final Staging staging;
    private final OldReleases old;
    private final ReleaseRepair repair;
    private final Terms terms;
    private final Handover handover;
    private final DataWatch data;
    private final Consumer<String> notes;
    private Optional<Staged> staged = Optional.empty();
    private Set<String> changed = Set.of();

    /** The output path held this release before the last switch. It is present until {@link #tidy} has run. */
    private Optional<LocalTree> replaced = Optional.empty();

    /**
     * Says what the operator has asked of the folder.
     *
     * @param ignored is given a path and whether it is a folder, and matches those that are not carried to the next release
     * @param guarded whether a proof is required, so that only persisted paths may reach the next release
     * @param checked whether a command runs in each release's folder before the switch
     * @param hasOptions whether the operator can give the options of {@code mesh follow}
     */
    public record Terms(
            BiPredicate<String, Boolean> ignored,
            boolean guarded,
            PersistedPaths persisted,
            boolean checked,
            boolean hasOptions) {}

    /** @param notes is given the sentences that the user should see */
    public AtomicFolder(FollowedFolder folder, ReleaseFolder verifier, Terms terms, Consumer<String> notes)
            throws IOException {
        this.folder = folder;
        this.verifier = verifier;
        this.terms = terms;
        this.link = folder.link();
        this.staging = link.staging();
        this.old = new OldReleases(link, folder.setAside(), notes);
        this.repair = new ReleaseRepair(link, folder.setAside(), old, verifier);
        this.handover = new Handover(link, old, terms);
        folder.closeWith(handover);
        this.data = new DataWatch(link, old, handover, terms);
        this.notes = notes;
    }

    @Override
    public boolean verify(boolean thorough) throws IOException {
        if (link.target().isEmpty()) {
            return false;
        }
        followRedirection();
        linkData(installed());
        boolean whole = verifier.verify(thorough);
        changed = verifier.changed();
        data.look(installed(), changed);
        return whole;
    }

    /** Brings the application's files into a release at which somebody else has pointed the link. */
    private void followRedirection() throws IOException {
        Optional<Path> target = link.target().filter(FileTrees::isRealFolder);
        Optional<LocalTree> abandoned = link.abandoned().map(old::treeOf);
        if (target.isPresent() && abandoned.isPresent()) {
            arrived(abandoned.get(), target.get(), carryAll(abandoned.get(), old.treeOf(target.get())));
        } else if (target.isPresent()) {
            link.rememberHolder();
        }
    }

    private SortedSet<String> carryAll(LocalTree from, LocalTree to) throws IOException {
        return handover.carry(from, to, CarryPlan.Occasion.RETURN, _ -> {});
    }

    @Override
    public void collect() throws IOException {
        data.lookFurtherNextTime();
        data.look(installed(), changed);
    }

    private SortedSet<String> collect(LocalTree replacedRelease) throws IOException {
        return handover.collect(replacedRelease, installed());
    }

    /** Returns what the output path holds, under its real path. */
    private LocalTree installed() throws IOException {
        LocalTree tree = folder.tree();
        return new LocalTree(link.target().orElse(tree.root()), staging, tree.listing(), tree.checked());
    }

    /** Gives a folder that may have been in use the links of {@code --persist} that it lacks. */
    private void linkData(LocalTree tree) throws IOException {
        terms.persisted().requirePresent();
        if (!FileTrees.isRealFolder(tree.root())) {
            return;
        }
        if (!terms.persisted().areLinkedIn(tree.root())) {
            createReleasesFolder();
            if (tree.root().equals(installed().root())) {
                terms.persisted().gatherIn(tree);
            }
            terms.persisted()
                    .linkIntoUsed(
                            tree, old.recentOrUsed().stream().map(old::treeOf).toList());
        }
        FileListing listing = terms.persisted().withoutLinked(tree).listing();
        if (tree.root().startsWith(link.releases())
                && listing.entries().size() != tree.listing().entries().size()) {
            staging.listings.write(listing, link.listingOf(tree.root()));
            folder.recover();
        }
    }

    @Override
    public Optional<Warning> warning() {
        return data.warning();
    }

    @Override
    public void stage(ReadJson read, VersionSource source) throws IOException, InterruptedException {
        discardUnless("");
        tidy();
        folder.admit(read);
        createReleasesFolder();
        old.deleteTrials();
        makeRoom();
        Optional<Path> donor = link.target();
        Path path = link.nextFolder(read.contentId());
        try {
            // A repair may be due to a failing disk, which changes no file's time.
            KnownFiles known = donor.filter(_ -> !folder.holds(read.contentId()))
                    .map(it -> KnownFiles.read(link.digestsOf(it)))
                    .orElseGet(KnownFiles::new);
            ReleaseWriter writer =
                    new ReleaseWriter(staging.content(), donor, known, !terms.checked(), source::digests);
            FileListing listing = download(read, source, writer);
            if (listing.hasSameFiles(folder.tree().listing()) && isRepairable()) {
                staged = Optional.of(new Staged(folder.tree().listing().at(read), Optional.empty()));
                return;
            }
            Files.write(link.trialMarkOf(path), new byte[0]);
            staging.listings.write(listing, link.listingOf(path));
            writer.written.write(link.digestsOf(path));
            repair.keepAdditions(path, List.of());
            folder.keepState();
            folder.beginStep();
            staging.endDownload();
            DurableFiles.commit(staging.content(), path);
            staged = Optional.of(new Staged(listing, Optional.of(path)));
        } catch (IOException | RuntimeException e) {
            staging.discard();
            throw e;
        }
    }

    /** Puts a whole release into the staging folder, which is durable when this method returns. */
    private FileListing download(ReadJson read, VersionSource source, ReleaseWriter writer)
            throws IOException, InterruptedException {

        folder.requireAttached();
        staging.prepare(read.contentId());
        staging.writeWith(Optional.of(writer));
        try {
            source.download(Part.whole(read), staging);
        } finally {
            staging.writeWith(Optional.empty());
        }
        folder.requireAttached();
        return writer.finish(read).without(terms.persisted()::covers);
    }

    @Override
    public boolean stagePrevious(ReadJson read) throws IOException {
        discardUnless("");
        folder.admit(read);
        Optional<LocalTree> previous = link.previous()
                .filter(it -> it.startsWith(link.releases()))
                .map(old::treeOf)
                .filter(it -> it.listing().contentId().equals(read.contentId())
                        && it.listing().entries().size() > 1);
        if (previous.isEmpty() || !isIntact(previous.get().root(), true)) {
            return false;
        }

        FileListing listing = previous.get().listing().at(read);
        staging.listings.write(listing, link.listingOf(previous.get().root()));
        staged = Optional.of(new Staged(listing, previous.map(LocalTree::root)));
        return true;
    }

    /** The releases get the group and the restrictions of a folder that the operator has prepared at the output path. */
    private void createReleasesFolder() throws IOException {
        Path releases = link.releases();
        if (!Files.exists(releases, NOFOLLOW_LINKS) && Files.isDirectory(folder.root())) {
            createLike(folder.root(), releases);
        } else if (!Files.exists(releases, NOFOLLOW_LINKS)) {
            Files.createDirectory(releases);
        } else if (!FileTrees.isRealFolder(releases)) {
            throw new InstallFailure(
                    "--atomic keeps its releases in " + releases + ", which is not a folder; move it away");
        }
        staging.inheritGroupOf(releases);
    }

    /** A user who is not a member of a setgid folder's group gets that group only by creating something inside the folder. */
    private static void createLike(Path model, Path path) throws IOException {
        Files.copy(model, path, StandardCopyOption.COPY_ATTRIBUTES);
        if (!UnixGroups.inheritedIn(model).equals(UnixGroups.inheritedIn(path))
                && FileTrees.isRealFolder(model)
                && Files.isWritable(model)) {
            DurableFiles.rename(
                    Files.createTempDirectory(model, ".mesh-scratch-", UnixModes.initial(model, UnixModes.of(model))),
                    path);
        }
    }

    /** On a small disk the older releases are deleted early. The node may need room for the capsule on the same disk. */
    private void makeRoom() throws IOException {
        staging.reclaimWith(
                bytes -> {
                    old.free(bytes, this::collect);
                    return true;
                },
                FollowedFolder.RESERVE_BYTES);
        staging.makeRoom(2 * folder.tree().listing().bytes());
    }

    @Override
    public void tidy() throws IOException {
        if (replaced.isEmpty() || staged.isPresent()) {
            return;
        }
        LocalTree left = replaced.get();
        replaced = Optional.empty();
        folder.beginStep();
        if (left.root().startsWith(link.releases())) {
            old.retire(left, folder.tree().listing());
        }
        List<Path> expired = old.expired(folder.tree().listing().bytes());
        Optional<Path> digests = link.target().map(link::digestsOf);
        if (!expired.isEmpty() && digests.isPresent()) {
            KnownFiles known = KnownFiles.read(digests.get());
            known.outlast(folder.tree(), () -> old.prune(expired, this::collect));
            known.write(digests.get());
        }
        collect();
    }

    /** Returns whether the installed folder differs from its release by missing or damaged files at most. */
    private boolean isRepairable() throws IOException {
        try {
            verify(true);
            return link.target().filter(FileTrees::isRealFolder).isPresent();
        } catch (InstallFailure _) {
            return false;
        }
    }

    @Override
    public Optional<Path> candidate() {
        return staged.flatMap(Staged::path);
    }

    @Override
    public boolean isCandidateIntact() throws IOException {
        Path path = candidate().orElseThrow();
        boolean hasRun = link.previous().equals(Optional.of(path));
        boolean intact = isIntact(path, hasRun);
        if (intact && !hasRun) {
            repair.keepAdditions(path, old.filesOf(old.treeOf(path)).additions());
        }
        return intact;
    }

    private boolean isIntact(Path release, boolean hasRun) throws IOException {
        try {
            return verifier.verify(old.treeOf(release), true, hasRun);
        } catch (InstallFailure e) {
            notes.accept(String.valueOf(e.getMessage()));
            return false;
        }
    }

    @Override
    public FollowOutcome commit(boolean goesBack) throws IOException {
        Staged next = staged.orElseThrow();
        staged = Optional.empty();
        folder.requireAttached();
        FollowOutcome outcome = next.path().isPresent()
                ? switchTo(next.path().get(), next.listing(), goesBack)
                : relabel(next.listing());
        staging.discard();

        folder.recover();
        if (next.path().isEmpty()) {
            data.look(installed(), changed);
        }
        return outcome;
    }

    private FollowOutcome switchTo(Path path, FileListing listing, boolean goesBack) throws IOException {
        Map<String, String> before = filesOf(folder.tree().listing());
        Map<String, String> after = filesOf(listing);
        boolean urgent = goesBack
                || link.previous()
                        .filter(it -> ReleaseLink.nameOf(it)
                                        .endsWith(listing.contentId().substring(0, 8))
                                && old.treeOf(it).listing().contentId().equals(listing.contentId()))
                        .isPresent();
        followRedirection();
        linkData(installed());
        LocalTree leaving = installed();
        if (link.previous().equals(Optional.of(path))) {
            linkData(old.treeOf(path));
            repair.renewTimes(old.treeOf(path), folder.tree().listing());
            data.lookFurtherNextTime();
        } else {
            terms.persisted().linkIntoNew(new LocalTree(path, staging, listing, new HashMap<>()));
        }
        LocalTree next = new LocalTree(path, staging, staging.listings.read(link.listingOf(path)), new HashMap<>());
        for (Path abandoned : link.abandoned().stream().toList()) {
            data.switched(abandoned, carryAll(old.treeOf(abandoned), next));
        }
        SortedSet<String> left = handover.carry(
                leaving,
                next,
                urgent ? CarryPlan.Occasion.RETURN : CarryPlan.Occasion.SWITCH,
                names -> data.refuse(leaving, urgent ? new TreeSet<>() : refusing(leaving, names)));
        link.switchTo(path, folder::beginStep)
                .ifPresent(aside -> notes.accept("the earlier " + folder.root() + " was moved to " + aside
                        + ", and stays there until you delete it"));
        arrived(leaving, path, left);
        int common = (int) after.keySet().stream().filter(before::containsKey).count();
        int equal = (int)
                after.entrySet().stream().filter(before.entrySet()::contains).count();
        return outcome(after.size() - common, common - equal, before.size() - common);
    }

    /** Under a required proof, files stay behind and are reported. Only a database or a persisted path keeps the next release out. */
    private SortedSet<String> refusing(LocalTree leaving, SortedSet<String> left) {
        SortedSet<String> rest = new TreeSet<>();
        for (String name : left) {
            if (!terms.guarded()
                    || terms.persisted().covers(name)
                    || Databases.isManaged(leaving.root().resolve(name))) {
                rest.add(name);
            }
        }
        return rest;
    }

    private void arrived(LocalTree leaving, Path path, SortedSet<String> left) throws IOException {
        replaced = Optional.of(leaving);
        changed = Set.of();
        link.rememberHolder();
        handover.arrived(path);
        data.switched(leaving.root(), left);
    }

    private static Map<String, String> filesOf(FileListing listing) {
        Map<String, String> files = new HashMap<>(listing.entries());
        files.values().removeIf(FileListing.FOLDER::equals);
        return files;
    }

    /** Records the installed folder as this release's, and restores what is missing or damaged there. Both have the same files, so no mixture arises. */
    private FollowOutcome relabel(FileListing listing) throws IOException {
        LocalTree live = old.treeOf(link.target().orElseThrow());
        ReleaseRepair.Restored restored = repair.restoreFiles(live);

        staging.listings.write(listing, link.currentListing());
        return outcome(restored.missing(), restored.damaged(), 0);
    }

    private static FollowOutcome outcome(int added, int changed, int removed) {
        return new FollowOutcome(true, added, changed, removed, Set.of(), Set.of(), Optional.empty(), 0, Set.of());
    }

    @Override
    public boolean restorePrevious(Optional<Predicate<String>> proved, Function<String, VersionSource> sources)
            throws IOException, InterruptedException {
        // After a repair of the installed release, the lost folder is an earlier copy of that same release.
        Optional<Path> lost = link.lostPrevious()
                .filter(it -> !old.treeOf(it)
                        .listing()
                        .contentId()
                        .equals(folder.tree().listing().contentId()));
        if (lost.isPresent()) {
            rebuild(lost.get(), sources);
        }
        Optional<Path> previous = link.previous();
        if (previous.isEmpty()) {
            return false;
        }
        String capsuleId = old.treeOf(previous.get()).listing().contentId();
        boolean permitted =
                proved.map(it -> !capsuleId.isEmpty() && it.test(capsuleId)).orElse(true);
        if (permitted && previous.get().startsWith(link.releases())) {
            prepareReturn(previous.get(), proved.isPresent(), sources);
        }
        if (!permitted || (proved.isPresent() && !isIntact(previous.get(), true))) {
            notes.accept(
                    previous.get() + " is not put back, because the required proof is not known to cover its files");
            return false;
        }
        LocalTree leaving = installed();
        SortedSet<String> left = new TreeSet<>();
        try {
            left = carryAll(leaving, old.treeOf(previous.get()));
        } catch (IOException e) {
            // The service is down, so a full disk must not prevent the rollback.
            old.mark(leaving.root());
            notes.accept("some of the application's files are still in " + leaving.root() + ": "
                    + FileText.plain(FileText.sentence(e)));
        }
        data.lookFurtherNextTime();
        link.restore(previous.get());
        arrived(leaving, previous.get(), left);
        folder.recover();
        return true;
    }

    /** The service is down at this point, so a full disk or an absent publisher must not prevent the rollback. */
    private void prepareReturn(Path path, boolean guarded, Function<String, VersionSource> sources)
            throws IOException, InterruptedException {
        discardUnless("");
        // The usual way of making room would delete this very folder.
        staging.reclaimWith(_ -> false, 0);
        try {
            linkData(old.treeOf(path));
            LocalTree tree = old.treeOf(path);
            if (guarded) {
                // No proof covers an added file, and such a file is no reason to leave the service down.
                old.setAside(
                        tree,
                        old.filesOf(tree).written("").stream()
                                .filter(it -> !tree.listing().entries().containsKey(it)
                                        && !terms.ignored().test(it, false))
                                .toList());
            }
            repair.renewTimes(tree, folder.tree().listing());
            if (!verifier.verify(tree, true, true)
                    && downloadAgain(tree.listing(), sources).hasSameFiles(tree.listing())) {
                repair.restoreFiles(tree);
            }
        } catch (IOException | RuntimeException e) {
            notes.accept(path + " may differ from its release: " + FileText.plain(String.valueOf(e.getMessage())));
        }
        staging.discard();
    }

    /** Writes the deleted folder of a release again, either whole or not at all. */
    private void rebuild(Path path, Function<String, VersionSource> sources) throws IOException, InterruptedException {
        discardUnless("");
        staging.reclaimWith(_ -> false, 0);
        notes.accept(
                "the new release has failed, and " + path
                        + " has been deleted, so the rollback must first fetch that release and write it again, without anything that --check had added");
        try {
            createReleasesFolder();
            FileListing earlier = old.treeOf(path).listing();
            FileListing fresh = downloadAgain(earlier, sources);
            if (!fresh.hasSameFiles(earlier)) {
                throw new IOException("the follow's present options give other files");
            }
            Files.deleteIfExists(link.digestsOf(path));
            Files.deleteIfExists(link.carriedOf(path));
            staging.listings.write(earlier.withStamps(fresh.stamps()), link.listingOf(path));
            staging.endDownload();
            DurableFiles.commit(staging.content(), path);
            terms.persisted().linkIntoNew(old.treeOf(path));
        } catch (IOException | RuntimeException e) {
            notes.accept("the previous release is not put back, because " + path
                    + " could not be written again: "
                    + FileText.plain(
                            e instanceof IOException io ? FileText.sentence(io) : String.valueOf(e.getMessage())));
        }
        staging.discard();
    }

    private FileListing downloadAgain(FileListing release, Function<String, VersionSource> sources)
            throws IOException, InterruptedException {
        String id = release.contentId();
        return download(
                new ReadJsonBuilder()
                        .contentId(id)
                        .entries(1)
                        .readId("")
                        .kind("")
                        .path("")
                        .build(),
                sources.apply(id),
                new ReleaseWriter(staging.content(), Optional.empty(), new KnownFiles(), false, () -> new byte[0]));
    }

    @Override
    public void discardUnless(String contentId) throws IOException {
        if (staged.filter(it -> !it.listing().contentId().equals(contentId)).isPresent()) {
            Optional<Path> path = candidate();
            staged = Optional.empty();
            staging.discard();
            if (path.isPresent() && !path.equals(link.previous())) {
                old.delete(path.get());
            }
        }
    }

    @Override
    public boolean isSingleFile() {
        return verifier.isSingleFile();
    }
}
