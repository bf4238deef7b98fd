package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.install.AtomicFolder;
import org.nonos.mesh.install.FollowOutcome;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.install.PersistedPaths;
import org.nonos.mesh.install.ReleaseFiles;
import org.nonos.mesh.install.ReleaseFolder;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.follow.ArchiveNames;

/** Installs the capsules that a label names. The folder holds exactly one of them, or the work fails and says why. */
final class ReleaseInstaller implements Installer {
    private static final String TREE = "tree";
    private static final String FILE = "file";

    /** A file can change without a new size or time, so all files are read again this often, and before each hook. */
    private static final long THOROUGH_MILLIS = Duration.ofDays(1).toMillis();

    private final FollowedFolder folder;
    private final ReleaseFiles files;
    private final Optional<HookRunner> checker;
    private final FollowSource source;
    private final NodeDriver node;
    private final boolean guarded;
    private final boolean unpack;
    private final FolderRollout.Listener listener;
    private final Supplier<Clocks> clocks;
    private final Function<Release, ReadJson> reads;
    private long thoroughAtMillis = Long.MIN_VALUE;
    private boolean confirmed;
    private boolean hasTree;

    /**
     * @param guarded whether a proof or approvals are required
     * @param reads describes a release as a read of the label
     */
    ReleaseInstaller(
            FolderRollout.Parts parts,
            NodeDriver node,
            boolean guarded,
            HookRunner hooks,
            Function<Release, ReadJson> reads)
            throws IOException {
        this.folder = parts.folder();
        PersistedPaths persisted = new PersistedPaths(folder, parts.terms().persisted());
        ReleaseFolder inPlace = new ReleaseFolder(
                folder,
                Optional.of(parts.terms().ignored().or((path, _) -> persisted.covers(path)))
                        .filter(_ -> guarded));
        this.files = folder.isAtomic()
                ? new AtomicFolder(
                        folder,
                        inPlace,
                        new AtomicFolder.Terms(
                                parts.terms()::ignores,
                                guarded,
                                persisted,
                                parts.terms().hooks().check().isPresent(),
                                true),
                        parts.listener()::note)
                : inPlace;
        this.checker = parts.terms().hooks().check().map(_ -> hooks);
        this.source = parts.source();
        this.node = node;
        this.guarded = guarded;
        this.unpack = parts.terms().unpack();
        this.listener = parts.listener();
        this.clocks = parts.clocks();
        this.reads = reads;
    }

    @Override
    public Optional<Release.Details> judge(Release release) throws IOException {
        Release.Details details = release.details();
        hasTree = details.kind().isEmpty()
                ? !files.isSingleFile()
                : details.kind().equals(TREE);
        // The files of a release that is refused here must still be protected from a bare archive.
        long approvedUntilMillis = node.admit(release, false);
        if (details.equals(Release.Details.UNKNOWN)) {
            CapsuleJson capsule = source.find(release.capsule().hex());
            hasTree |= capsule.name().endsWith(FolderCapsule.ENDING);
            details = detailsOf(capsule, hasTree);
        }
        if (!folder.holds(release.capsule().hex()) || (unpack && !hasTree)) {
            return Optional.empty();
        }
        long nowMillis = clocks.get().steadyMillis();
        boolean thorough = nowMillis >= thoroughAtMillis;
        boolean whole = files.verify(thorough);
        if (thorough && whole) {
            thoroughAtMillis = nowMillis + THOROUGH_MILLIS;
        }
        return Optional.of(details.approvedUntil(approvedUntilMillis)).filter(_ -> whole);
    }

    @Override
    public Release.Details prepare(Release release, BooleanSupplier wanted) throws IOException, InterruptedException {
        CapsuleJson capsule = source.find(release.capsule().hex());
        node.admit(release, true);
        FollowSource.CapsuleFiles content = source.files(capsule, () -> node.fetch(release.capsule()));
        if (!content.tree()) {
            checkBareFile(capsule, content);
        }
        // Only a fetch compares a capsule with its proof.
        boolean reused = !guarded && content.tree() && files.stagePrevious(reads.apply(release));
        if (!reused) {
            files.stage(reads.apply(release), content.files().withDigests(() -> node.digestsOf(release.capsule())));
        }
        // The approvals may have expired during the fetch.
        Release.Details details = detailsOf(capsule, content.tree()).approvedUntil(node.admit(release, true));
        if (checker.isPresent() && files.candidate().isPresent()) {
            check(new Release(release.zone(), release.version(), release.capsule(), details), wanted);
        }
        return details;
    }

    private void check(Release release, BooleanSupplier wanted) throws IOException, InterruptedException {
        try {
            checker.orElseThrow().check(release, files.candidate().orElseThrow(), () -> !wanted.getAsBoolean());
            if (!files.isCandidateIntact()) {
                throw new HookFailure("has changed the release's files, which it must leave as they are");
            }
        } catch (HookFailure e) {
            files.discardUnless("");
            throw new HookFailure("the release was not installed, because the command of --check " + e.getMessage());
        }
    }

    private void checkBareFile(CapsuleJson capsule, FollowSource.CapsuleFiles content) {
        String name = PeerText.plain(capsule.name());
        boolean zip = content.bareArchive().getAsBoolean();
        if (hasTree && (zip || ArchiveNames.isOpaque(name))) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "the release is the archive " + name + ", which would replace all files in " + folder.root() + "; "
                            + (zip
                                    ? "add --unpack to install its files"
                                    : "have it published as a folder or a ZIP file")
                            + ", or follow into an empty folder to get the archive itself");
        }
        if (zip && !folder.hasVersion()) {
            listener.note(name + " is a ZIP file, and is written as it is; add --unpack to install its files instead");
        }
    }

    private static Release.Details detailsOf(CapsuleJson capsule, boolean tree) {
        return new Release.Details(
                Release.Details.series(capsule.publisher(), capsule.name()), capsule.version(), tree ? TREE : FILE);
    }

    @Override
    public Optional<ReleaseFiles.Warning> warning() {
        return files.warning();
    }

    @Override
    public void collect() throws IOException {
        files.collect();
    }

    @Override
    public void switchTo(Release release) throws IOException {
        RolloutState state = node.status().state();
        FollowOutcome outcome = files.commit(LabelReads.installed(folder, state)
                .filter(it -> state.backlog().isStepBack(it, release))
                .isPresent());
        Installer.requireComplete(outcome);
        hasTree = release.details().kind().equals(TREE);
        // Somebody may have changed a file between the download and the switch.
        if (!folder.isAtomic()) {
            requireWhole(false);
        }
        confirmed = true;
        listener.checked(reads.apply(release), outcome);
    }

    @Override
    public void confirm(Release release) {
        if (!confirmed) {
            confirmed = true;
            listener.checked(reads.apply(release), FollowOutcome.unchanged(Set.of()));
        }
    }

    @Override
    public boolean admitsHook(Release release) throws IOException {
        requireWhole(true);
        return true;
    }

    private void requireWhole(boolean thorough) throws IOException {
        if (!files.verify(thorough)) {
            thoroughAtMillis = Long.MIN_VALUE;
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "files of the release have just been changed or removed in " + folder.root()
                            + "; the next round restores them");
        }
    }

    @Override
    public boolean restorePrevious() throws IOException, InterruptedException {
        return files.restorePrevious(
                guarded ? Optional.of(id -> node.mayReturnTo(LabelReads.idOf(id))) : Optional.empty(),
                id -> source.files(source.find(id), () -> node.fetch(LabelReads.idOf(id)))
                        .files());
    }

    @Override
    public void discardUnless(Optional<Bytes32> content) throws IOException {
        files.discardUnless(content.map(Bytes32::hex).orElse(""));
    }

    @Override
    public void tidy() throws IOException {
        files.tidy();
    }
}
