package org.nonos.mesh.ctl.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.get.FollowOutcome;
import org.nonos.mesh.ctl.get.FollowedFolder;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneVersion;
import org.nonos.mesh.zone.rollout.Release;
import org.nonos.mesh.zone.rollout.RolloutDriver;
import org.nonos.mesh.zone.rollout.RolloutEffect;
import org.nonos.mesh.zone.rollout.RolloutFailure;
import org.nonos.mesh.zone.rollout.RolloutHost;
import org.nonos.mesh.zone.rollout.RolloutInput;
import org.nonos.mesh.zone.rollout.RolloutPolicy;
import org.nonos.mesh.zone.rollout.RolloutState;
import org.nonos.mesh.zone.rollout.RolloutStatus;
import org.nonos.mesh.zone.rollout.Sighting;

/** Keeps one folder at the version that a {@link RolloutDriver} chooses. One thread uses it, and any thread may ask for its status. */
public final class FolderRollout {
    private static final long RELEASE_RECHECK_MILLIS = Duration.ofMinutes(1).toMillis();
    /** Each lookup has the folder checked too, which is often enough for a shared folder. */
    private static final long SHARED_RECHECK_MILLIS = Duration.ofHours(6).toMillis();

    /** Is told what the user should see. */
    public interface Listener {
        /** The folder has been compared with this version, and updated if that was necessary. */
        void checked(ReadJson read, FollowOutcome outcome);

        void note(String sentence);

        /** The follow is about to do work that may need other copies on the node. */
        void changed();
    }

    /** What a follow is made of. */
    public record Parts(
            FollowedFolder folder,
            FollowSource source,
            FolderTerms terms,
            Listener listener,
            Supplier<Clocks> clocks,
            RandomGenerator random) {}

    /** Carries a checked exception through the driver. */
    private static final class Aborted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Aborted(Exception cause) {
            super(cause);
        }
    }

    @FunctionalInterface
    private interface Task<T> {
        T run() throws IOException, InterruptedException;
    }

    private final Parts parts;
    private final FollowedFolder folder;
    private final List<String> required;
    private FolderMemory stored;
    private Optional<ReadJson> newest = Optional.empty();
    private volatile Host host;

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
        if (inherited) {
            parts.listener()
                    .note("the folder still requires a proof for " + String.join(" or ", required)
                            + "; --drop-require ends that");
        }
        this.host = open(stored.release(), stored.state());
    }

    /** The folder's own listing says what is installed, because its journal finishes a switch that a crash has interrupted. */
    private Host open(boolean release, RolloutState remembered) throws IOException {
        RolloutState state = folder.hasVersion()
                ? remembered
                : remembered.uninstalled(parts.clocks().get().wallMillis());
        Optional<Release> installed =
                installed().filter(it -> remembered.running().filter(it::isSame).isEmpty());
        if (installed.isPresent()) {
            Release known =
                    state.releases().filter(installed.get()::isSame).findFirst().orElse(installed.get());
            state = state.switchedTo(known, parts.clocks().get().wallMillis());
        }
        if (release && !required.equals(stored.required())) {
            remember(new FolderMemory(true, required, state));
        }
        return new Host(release, state);
    }

    private Optional<Release> installed() {
        return folder.installed()
                .map(it -> new Release(
                        idOf(it.zoneId()), versionOf(it.version()), idOf(it.contentId()), Release.Details.UNKNOWN));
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
        return host.driver.status();
    }

    /**
     * Reads the label, and has the folder checked by the next {@link #work}.
     *
     * @throws CtlFailure if the lookup fails, which the status then shows too
     */
    public ReadJson lookUp(boolean expectsNoNews) throws IOException, InterruptedException {
        try {
            ReadJson read = parts.source().read(expectsNoNews);
            boolean release = read.knownKind() == ReadJson.Kind.CAPSULE;
            admit(read, release);
            RolloutState state = status().state();
            if (release != host.release
                    || state.running()
                            .filter(it -> !it.zone().equals(zoneOf(read)))
                            .isPresent()) {
                host = open(release, RolloutState.EMPTY);
            }
            host.driver.report(new RolloutInput.Sighted(sightingOf(read)));
            return read;
        } catch (CtlFailure e) {
            lookupFailed(e);
            throw e;
        } finally {
            host.driver.report(new RolloutInput.Recheck());
        }
    }

    private void admit(ReadJson read, boolean release) throws IOException {
        if (!release && !required.isEmpty()) {
            throw new CtlFailure(
                    ExitCode.UNPROVEN,
                    "the requirement is not met: only capsules carry proofs, and this link or name is not a capsule; ask for the capsule's id");
        }
        if (!release && parts.terms().unpack()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--unpack applies only to a label that names capsules; leave it out for a shared folder");
        }
        folder.admit(read);
        RolloutState.Seen seen = status().state().seen();
        if (seen.zone().equals(zoneOf(read)) && versionOf(read.version()).compareTo(seen.version()) < 0) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "only version " + read.version() + " was found, although the zone has reached " + seen.version());
        }
        newest = Optional.of(read);
    }

    /** A label that the publisher has removed takes back whatever was waiting. */
    private void lookupFailed(CtlFailure failure) {
        RolloutState.Seen seen = status().state().seen();
        if (NodeRefusal.hasCode(failure, RefusalCode.UNKNOWN_NAME)) {
            host.driver.report(new RolloutInput.Sighted(
                    new Sighting(seen.zone(), seen.version(), 0, seen.expiresAtMillis(), Optional.empty(), false)));
        }
        host.driver.report(new RolloutInput.LookupFailed(failureOf(failure, false)));
    }

    /** Does all the work that is due, and returns the milliseconds until more will be. The status then says what has failed. */
    public long work() throws IOException, InterruptedException {
        try {
            long idleMillis = 0;
            while (idleMillis == 0) {
                idleMillis = host.driver.advance();
            }
            return idleMillis;
        } catch (Aborted e) {
            if (e.getCause() instanceof InterruptedException interrupted) {
                throw interrupted;
            }
            throw (IOException) Objects.requireNonNull(e.getCause());
        }
    }

    /** Returns the failure as the command has caught it, or one with the same words if the core has found it. */
    public static CtlFailure causeOf(RolloutFailure failure) {
        return failure.getCause() instanceof CtlFailure cause
                ? cause
                : new CtlFailure(ExitCode.TRY_LATER, failure.sentence());
    }

    /** @param missingMayPass whether something that was not found is expected to arrive, as the records of a new capsule are */
    private static RolloutFailure failureOf(CtlFailure failure, boolean missingMayPass) {
        String sentence = String.valueOf(failure.getMessage());
        if (failure.exitCode() == ExitCode.UNPROVEN) {
            return new RolloutFailure(RolloutFailure.Kind.REFUSED, ErrorCodes.PROOF_REQUIRED, sentence, failure);
        }
        boolean mayPass = ReadSession.mayPass(failure)
                || failure.exitCode() == ExitCode.UNREACHABLE
                || (missingMayPass && failure.exitCode() == ExitCode.NOT_FOUND);
        return mayPass
                ? new RolloutFailure(RolloutFailure.Kind.TRANSIENT, ErrorCodes.LINK_UNREACHABLE, sentence, failure)
                : new RolloutFailure(RolloutFailure.Kind.BLOCKED, ErrorCodes.CONFLICT, sentence, failure);
    }

    private static Sighting sightingOf(ReadJson read) {
        return new Sighting(
                zoneOf(read),
                versionOf(read.version()),
                0,
                read.expiresAtMillis(),
                Optional.of(contentOf(read)),
                read.confirmed());
    }

    private static Bytes32 zoneOf(ReadJson read) {
        return idOf(String.valueOf(read.zoneId()));
    }

    /** Returns the id of the capsule, or of the files of a shared folder. */
    static Bytes32 contentOf(ReadJson read) {
        return idOf(Objects.requireNonNullElse(read.target(), read.contentId()));
    }

    /** The API gives ids as texts, of which only those of zones and capsules have a known form. */
    private static Bytes32 idOf(String text) {
        return Bytes32.parseHex(text.replaceFirst("^zone:", ""))
                .asOptional()
                .orElseGet(() -> Hashes.sha256(text.getBytes(UTF_8)));
    }

    private static ZoneVersion versionOf(@Nullable String text) {
        String[] numbers = Objects.requireNonNullElse(text, "1.1").split("\\.", 2);
        return new ZoneVersion(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
    }

    /** Describes a release as a read of the label, which may have moved on since. */
    private ReadJson readOf(Release release) {
        return new ReadJson(
                newest.map(ReadJson::readId).orElse(""),
                JsonEnums.text(ReadJson.Kind.CAPSULE),
                release.capsule().hex(),
                "",
                "zone:" + release.zone().hex(),
                release.version().toString(),
                status().state().seen().expiresAtMillis(),
                newest.map(ReadJson::confirmed).orElse(false),
                release.capsule().hex(),
                1,
                0,
                0,
                Map.of(),
                null);
    }

    /** Does the driver's work, and translates its failures. */
    private final class Host implements RolloutHost {
        final boolean release;
        final RolloutDriver driver;
        private final Installer installer;
        private RolloutState latest;

        Host(boolean release, RolloutState state) {
            this.release = release;
            this.latest = state;
            this.installer = release
                    ? new ReleaseInstaller(parts, required, FolderRollout.this::readOf)
                    : new SharedInstaller(folder, parts.source(), () -> newest, parts.listener());
            // The node, and not the command, knows whether it is metered, so the command allows for the longer pauses.
            long staleMillis = Math.max(
                    RolloutPolicy.staleMillis(true), 3 * parts.terms().every().toMillis());
            RolloutPolicy policy = new RolloutPolicy(
                    parts.terms().delay(),
                    release,
                    release ? RELEASE_RECHECK_MILLIS : SHARED_RECHECK_MILLIS,
                    staleMillis);
            this.driver = new RolloutDriver(state, policy, this, parts.clocks(), parts.random());
        }

        @Override
        public Sighting lookUp() {
            return call(() -> {
                ReadJson read = parts.source().read(false);
                if (release != (read.knownKind() == ReadJson.Kind.CAPSULE)) {
                    throw new CtlFailure(
                            ExitCode.TRY_LATER, "the name now stands for something else; the next round looks at it");
                }
                admit(read, release);
                return sightingOf(read);
            });
        }

        /** The folder's journal makes a switch durable, so the state of a switch is written after it. */
        @Override
        public void store(RolloutState state) {
            latest = state;
            boolean switching = state.running()
                    .filter(it -> installed().filter(it::isSame).isEmpty())
                    .isPresent();
            if (!switching && (release || parts.terms().delay().maxMillis() > 0) && folder.isAttached()) {
                try {
                    remember(new FolderMemory(release, required, state));
                } catch (IOException _) {
                    // On a full disk the update must still get to make room. At worst, a delay begins anew in the next
                    // run.
                }
            }
        }

        @Override
        public void keep(RolloutEffect.Keep copies) {
            run(() -> installer.discardUnless(copies.next()));
            parts.listener().changed();
        }

        @Override
        public Optional<Release.Details> judge(Release running) {
            return call(() -> {
                folder.recover();
                return installer.judge(running);
            });
        }

        @Override
        public long inspect(Release waiting) {
            return call(() -> installer.inspect(waiting));
        }

        @Override
        public Release.Details prepare(Release next, BooleanSupplier wanted) {
            return call(() -> installer.prepare(next));
        }

        @Override
        public void switchTo(Release next, long sinceMillis) {
            run(() -> installer.switchTo(next));
            store(latest);
        }

        /** A version that is about to be replaced is not worth a run of the hook. */
        @Override
        public void activate(Release running, long sinceMillis) {
            RolloutStatus status = driver.status();
            if (status.next().isPresent() && status.lastFailure().isEmpty()) {
                return;
            }
            if (status.state().backlog().waiting().isEmpty()) {
                installer.confirm(running);
            }
            parts.terms()
                    .hook()
                    .filter(_ -> !folder.isAcknowledged())
                    .ifPresent(hook -> run(() -> {
                        if (installer.admitsHook(running)) {
                            parts.listener().changed();
                            hook.run(variablesOf(running));
                            folder.acknowledge();
                        }
                    }));
        }

        private Map<String, String> variablesOf(Release running) {
            return Map.of(
                    "MESH_OUTPUT", folder.root().toString(),
                    "MESH_ZONE_VERSION", running.version().toString(),
                    "MESH_CAPSULE_ID", release ? running.capsule().hex() : "",
                    "MESH_CAPSULE_NAME", PeerText.plain(running.details().name()),
                    "MESH_CAPSULE_VERSION", PeerText.plain(running.details().version()));
        }

        @Override
        public void withdraw() {
            // The command serves nothing, and the files stay for whatever the user has started from them.
        }

        @Override
        public void log(RolloutEffect.Event event) {
            // The command prints each switch with its outcome, and each failure from the status.
        }

        private void run(Action action) {
            call(() -> {
                action.run();
                return true;
            });
        }

        private <T> T call(Task<T> task) {
            try {
                return task.run();
            } catch (CtlFailure e) {
                throw failureOf(e, true);
            } catch (IOException | InterruptedException e) {
                throw new Aborted(e);
            }
        }
    }

    @FunctionalInterface
    private interface Action {
        void run() throws IOException, InterruptedException;
    }
}
