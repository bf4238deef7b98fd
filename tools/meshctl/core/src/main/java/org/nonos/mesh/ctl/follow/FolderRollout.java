package org.nonos.mesh.ctl.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.approval.PolicyName;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.install.FollowOutcome;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.install.InstallFailure;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.rollout.Backlog;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.Sighting;
import org.nonos.mesh.rollout.writer.WriterRequest;

/**
 * Finds out what a name stands for, and attaches one folder to the node, which then runs its follow. One thread uses it, and any thread
 * may ask for its status.
 */
public final class FolderRollout {
    /** A listener is told what the user should see. */
    public interface Listener {
        /** The folder has been compared with this version, and updated if that was necessary. */
        void checked(ReadJson read, FollowOutcome outcome);

        void note(String sentence);

        /** A temporary node runs the follow of a shared folder from now on, because the user's own node cannot reach it. */
        default void detoured() {}

        /** The folder has followed this label until now, and follows another one from now on. */
        default void left(String label) {}
    }

    /** A follow works with these parts. */
    public record Parts(
            FollowedFolder folder,
            FollowSource source,
            FolderTerms terms,
            Listener listener,
            Supplier<Clocks> clocks) {}

    private static final String LABEL_FILE = "label";

    private final Parts parts;
    private final FollowedFolder folder;
    private final List<String> required;
    private FolderMemory stored;
    private boolean labelChecked;
    private Optional<ReadJson> newest = Optional.empty();
    private volatile FolderHost host;

    /** The folder must have been recovered. */
    public FolderRollout(Parts parts) throws IOException {
        this.parts = parts;
        this.folder = parts.folder();
        this.stored = FolderMemory.read(folder);
        FolderTerms terms = parts.terms();
        boolean inherited = terms.required().isEmpty()
                && !terms.dropRequirement()
                && !stored.required().isEmpty();
        this.required = inherited ? stored.required() : terms.required();
        // A thief of the first zone's key could choose the second zone of a longer name.
        if (PolicyName.of(required).isPresent() && parts.source().label().isEmpty()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "approvals belong to one label of one zone, so follow a name like stable.shop; mesh name add gives the zone a name");
        }
        if (inherited) {
            parts.listener()
                    .note("the folder still requires a proof for " + String.join(" or ", required)
                            + "; --drop-require ends that");
        }
        this.host = open(stored.release(), stored.state());
    }

    /** The folder's own listing says what is installed, because its journal finishes a switch that a crash has interrupted. */
    private FolderHost open(boolean release, RolloutState remembered) throws IOException {
        RolloutState state = folder.hasVersion()
                ? remembered
                : remembered.uninstalled(parts.clocks().get().wallMillis());
        Optional<Release> installed = LabelReads.installed(folder, state)
                .filter(it -> remembered.running().filter(it::isSame).isEmpty());
        if (installed.isPresent()) {
            state = state.switchedTo(installed.get(), parts.clocks().get().wallMillis());
        }
        if (release && !required.equals(stored.required())) {
            remember(new FolderMemory(true, required, state));
        }
        return new FolderHost(this, parts, release, state);
    }

    /** The folder's journal or link makes a switch durable, so the state of a switch is written after it. */
    void store(boolean release, RolloutState state) {
        boolean switching = state.running()
                .filter(it ->
                        LabelReads.installed(folder, state).filter(it::isSame).isEmpty())
                .isPresent();
        if (!switching && (release || parts.terms().spec().delay().maxMillis() > 0) && folder.isAttached()) {
            try {
                remember(new FolderMemory(release, required, state));
            } catch (IOException _) {
                // On a full disk the update must still get to make room. At worst, a delay begins anew in the next run.
            }
        }
    }

    private void remember(FolderMemory next) throws IOException {
        if (next.differsFrom(stored)) {
            next.write(folder);
            stored = next;
            if (!next.required().isEmpty()) {
                folder.keepState();
            }
        }
    }

    /** Returns the names of which one must prove each release. They may come from an earlier run of the command. */
    public List<String> required() {
        return required;
    }

    /** Returns whether the folder follows capsules. That is unknown, and therefore false, until the first lookup has succeeded. */
    public boolean followsReleases() {
        return host.release;
    }

    public RolloutStatus status() {
        return host.node.status();
    }

    /** Returns whether the node runs the follow, and so reads the name by itself. */
    public boolean isAttached() {
        return loss().isEmpty();
    }

    /** Returns why the node does not run the follow. The next {@link #lookUp} attaches the folder again. */
    public Optional<CtlFailure> loss() {
        return host.node.loss();
    }

    /**
     * Returns whether the next {@link #lookUp} chooses the node of a shared folder anew. Only the command may dial a link's addresses,
     * and it returns to the user's own node as soon as that reaches the folder.
     */
    public boolean mayNeedOtherNode() {
        return !host.release
                && (parts.source().isDetour()
                        || status().lookupProblem()
                                .filter(it -> it.kind() == RolloutFailure.Kind.TRANSIENT
                                        && !it.sentence()
                                                .equals(RolloutFailure.unconfirmed()
                                                        .sentence()))
                                .isPresent());
    }

    /** Waits for at most this long until the node has news. */
    public void awaitNode(long millis) {
        host.node.tell(new WriterRequest.Await(millis));
    }

    /**
     * Reads the name, and has the folder checked by the next {@link #work}.
     *
     * @throws CtlFailure if the command's own lookup fails; the status shows the failure of any lookup
     */
    public void lookUp(boolean expectsNoNews) throws IOException, InterruptedException {
        try {
            if (isAttached() && !mayNeedOtherNode()) {
                host.node.tell(new WriterRequest.LookUp(expectsNoNews));
            } else {
                accept(parts.source().read(expectsNoNews));
            }
        } catch (CtlFailure | InstallFailure e) {
            CtlFailure failure = CtlFailure.of(e);
            lookupFailed(failure);
            throw failure;
        } finally {
            host.node.report(new RolloutInput.Recheck());
        }
    }

    private void accept(ReadJson read) throws IOException {
        boolean release = read.knownKind() == ReadJson.Kind.CAPSULE;
        admit(read, release);
        if (release != host.release
                || status().state()
                        .running()
                        .filter(it -> !it.zone().equals(LabelReads.zoneOf(read)))
                        .isPresent()) {
            host = open(release, RolloutState.EMPTY);
        }
        Sighting sighting = LabelReads.sightingOf(read, parts.source().label());
        if (release && !labelChecked && sighting.companion().isPresent() && required.isEmpty()) {
            parts.listener()
                    .note(
                            "the label carries approvals, but this folder does not check them; add --require approved:POLICY if it should");
        }
        attach(release);
        host.node.report(new RolloutInput.Sighted(sighting));
    }

    private void attach(boolean release) throws IOException {
        host = open(release, status().state());
        if (release) {
            labelChecked = true;
            adoptLabel();
        } else if (parts.source().isDetour()) {
            parts.listener().detoured();
        }
        host.node.attach(required);
    }

    /** The releases that wait under an earlier label must not run, because the present label may never have named them. */
    private void adoptLabel() throws IOException {
        Path file = folder.stateFile(LABEL_FILE);
        Optional<String> before = leftLabel();
        if (before.isEmpty() && (Files.exists(file) || parts.source().label().isEmpty())) {
            return;
        }
        if (before.isPresent()) {
            RolloutState old = status().state();
            host = open(
                    true,
                    new RolloutState(old.seen(), Backlog.EMPTY, old.running(), old.previous(), old.sinceMillis()));
            parts.listener().left(before.get());
        }
        try {
            remember(new FolderMemory(true, required, status().state()));
            DurableFiles.replace(
                    file, parts.source().label().orElseThrow().text().getBytes(UTF_8));
        } catch (IOException _) {
            // On a full disk the update must still get to make room. The next run notices the other label again.
        }
    }

    /** Returns the label that the folder has followed so far, if this run follows another one. */
    private Optional<String> leftLabel() throws IOException {
        Path file = folder.stateFile(LABEL_FILE);
        String before = Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
        return parts.source()
                .label()
                .filter(it -> !before.isEmpty() && !it.text().equals(before))
                .map(_ -> before);
    }

    /** Returns the last read of a shared folder, whether the command or the node has made it. */
    Optional<ReadJson> newestOfNode() throws IOException {
        Optional<String> readId = host.node.readId();
        if (readId.isPresent() && !readId.equals(newest.map(ReadJson::readId))) {
            admit(parts.source().show(readId.get()), false);
        }
        return newest;
    }

    /** Returns the last read that has succeeded. */
    public Optional<ReadJson> newest() {
        return newest;
    }

    private void admit(ReadJson read, boolean release) throws IOException {
        if (!release && !required.isEmpty()) {
            throw new CtlFailure(
                    ExitCode.UNPROVEN,
                    "the requirement is not met: only capsules carry proofs, and this link or name is not a capsule; ask for the capsule's id");
        }
        if (!release
                && (parts.terms().unpack()
                        || folder.isAtomic()
                        || parts.terms().hooks().check().isPresent())) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    (parts.terms().unpack() ? "--unpack" : folder.isAtomic() ? "--atomic" : "--check")
                            + " applies only to a label that names capsules; leave it out for a shared folder");
        }
        folder.admit(read);
        RolloutState.Seen seen = status().state().seen();
        if (seen.zone().equals(LabelReads.zoneOf(read))
                && LabelReads.versionOf(read.version()).compareTo(seen.version()) < 0) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "only version " + read.version() + " was found, although the zone has reached " + seen.version());
        }
        if (!release
                && (parts.terms().hooks().health().isPresent()
                        || parts.source().subject(false).rolling())) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--health and --rolling apply only to a label that names capsules; leave them out for a shared folder");
        }
        if (!release && !parts.terms().persisted().isEmpty()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--persist applies only to a label that names capsules; a shared folder keeps the files that you add");
        }
        if (!release && parts.terms().spec().terms().listed()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--listed applies only to a label that names capsules; leave it out for a shared folder");
        }
        if (!release && newest.isEmpty() && parts.terms().spec().reportAs().isPresent()) {
            parts.listener()
                    .note("--report applies only to a label that names capsules; leave it out for a shared folder");
        }
        newest = Optional.of(read);
    }

    /** A label that the publisher has removed takes back whatever was waiting. */
    private void lookupFailed(CtlFailure failure) throws IOException {
        // The node goes on looking, and tells the publisher why this server waits. A mistyped label must change
        // nothing.
        boolean expectsRelease = host.release
                || (!folder.hasVersion() && parts.terms().spec().reportAs().isPresent() && folder.expectsVersion());
        if ((expectsRelease ? leftLabel().isEmpty() : folder.hasVersion())
                && failure.exitCode() != ExitCode.UNREACHABLE
                && !isAttached()) {
            attach(expectsRelease);
        }
        RolloutState.Seen seen = status().state().seen();
        if (NodeRefusal.hasCode(failure, RefusalCode.UNKNOWN_NAME)) {
            host.node.report(new RolloutInput.Sighted(new Sighting(
                    seen.zone(),
                    seen.version(),
                    0,
                    seen.expiresAtMillis(),
                    Optional.empty(),
                    false,
                    Optional.empty())));
        }
        host.node.report(new RolloutInput.LookupFailed(FolderHost.failureOf(failure, false)));
    }

    /** Does all the work that is due, and returns the milliseconds until more will be. The status then says what has failed. */
    public long work() throws IOException, InterruptedException {
        return host.work();
    }

    /** Says what the operator must put right although the release runs. */
    public Optional<String> warning() {
        return host.warning();
    }

    /** Deletes the old releases, and names the data that the last switch has left behind. */
    public void tidy() {
        host.tidy();
    }

    /** Returns a failure of the status as the command has caught it, or as a refusal of the node if the node has found it. */
    public CtlFailure causeOf(RolloutFailure failure) {
        return host.node.originalOf(failure).getCause() instanceof CtlFailure cause
                ? cause
                : NodeRefusal.of(failure.code(), failure.sentence());
    }
}
