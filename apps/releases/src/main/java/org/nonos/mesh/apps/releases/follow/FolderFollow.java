package org.nonos.mesh.apps.releases.follow;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.approval.ApprovalLedger;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutEffect;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.Work;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.writer.WriterReply;
import org.nonos.mesh.rollout.writer.WriterRequest;

/**
 * Follows a label or a shared folder for a folder that a command writes. The node looks up, judges and fetches, and hands each step that touches files to
 * the command. The node stores nothing, because the state and the ledger lie with the folder and travel with it.
 */
final class FolderFollow extends LabelFollow {
    private static final Map<ZoneFailure.Reason, String> LOOKUP_CODES = Map.of(
            ZoneFailure.Reason.WITHDRAWN,
            ErrorCodes.LINK_WITHDRAWN,
            ZoneFailure.Reason.EXPIRED,
            ErrorCodes.LINK_EXPIRED,
            ZoneFailure.Reason.DENIED,
            ErrorCodes.DENIED,
            ZoneFailure.Reason.UNKNOWN_NAME,
            ErrorCodes.UNKNOWN_NAME);

    final WriterRequest.Subject subject;
    /** This is false for a single round, and once another command has taken the folder over. */
    volatile boolean listed;

    /** A rollback fetches this release to repair its folder. The state layer would cancel a listed fetch that nobody claims. */
    private volatile Optional<Bytes32> returningTo = Optional.empty();

    /** The state layer keeps a public copy only for an owner, so the first round of a listed job claims its copies as that job will. */
    volatile boolean claiming;

    private volatile boolean watched;
    private volatile boolean offered;

    /** This is present if the folder takes turns with other servers. */
    final Optional<RollingTurn> turn;

    private record Fault(Optional<Bytes32> capsule, RolloutFailure failure) {}

    private volatile Optional<Fault> unhealthy = Optional.empty();
    private volatile WriterRequest.Warn warning = new WriterRequest.Warn(Optional.empty(), false);

    FolderFollow(FollowParts parts, WriterRequest.Attach attach) {
        super(
                parts,
                FollowJson.folderName(attach.subject().jobId()),
                attach.subject().shared()
                        ? attach.spec().forSharedFolder()
                        : attach.spec().forFolder(),
                Optional.of(Duration.ofMillis(attach.everyMillis())).filter(Duration::isPositive),
                attach.state(),
                ZoneFailure.require(ApprovalLedger.decode(attach.ledger()), ZoneFailure.Reason.BAD_INPUT),
                attach.subject().shared());
        this.subject = attach.subject();
        this.listed = subject.lasting();
        this.claiming = subject.lasting() || spec.terms().listed();
        this.turn = Optional.of(new RollingTurn(parts.context(), this::rollout)).filter(_ -> subject.rolling());
    }

    FollowStatus status(boolean silent) {
        // These are read first, so that no report ends a claim or answers a request with an earlier status.
        int claim = turn.map(RollingTurn::claim).orElse(0);
        List<Long> answered = requests.answered();
        return new FollowStatus(
                spec,
                false,
                rollout(),
                Optional.of(new FollowStatus.Folder(
                        subject.jobId(),
                        subject.name().map(LabelName::text).orElse(id),
                        silent,
                        subject.lasting(),
                        subject.shared(),
                        claim,
                        warning.sentence())),
                judge.standing(),
                turn.flatMap(RollingTurn::waitsFor),
                answered);
    }

    /** Leaves the list and the copies to a successor. */
    void retire() {
        listed = false;
        claiming = false;
    }

    private RolloutStatus rollout() {
        RolloutStatus status = driver.status();
        WriterRequest.Warn warned = warning;
        return unhealthy
                .filter(it -> it.capsule().equals(status.state().running().map(Release::capsule)))
                .map(Fault::failure)
                .or(() -> warned.sentence()
                        .filter(_ -> warned.failing() && status.phase() == RolloutStatus.Phase.CURRENT)
                        .map(it -> new RolloutFailure(RolloutFailure.Kind.BLOCKED, ErrorCodes.FOLLOW_BLOCKED, it)))
                .map(status::failing)
                .orElse(status);
    }

    /** A first round takes no turns, so it leaves the switch to its kept job. */
    @Override
    public boolean maySwitchTo(Release release) {
        return turn.map(it -> it.admits(release)).orElse(true);
    }

    /** Does what the writer asks. {@link FolderTable} has already dealt with the requests that concern the session. */
    WriterReply answer(WriterRequest request) {
        List<Work> handed = new ArrayList<>();
        long millis = 0;
        byte[] digests = new byte[0];
        try {
            switch (request) {
                case WriterRequest.Advance() -> {
                    millis = driver.advance(
                            it -> it.step() != Work.Step.INSPECT && it.step() != Work.Step.LOOK_UP && handed.add(it));
                    handed.stream()
                            .filter(it -> it.step() == Work.Step.PREPARE)
                            .forEach(it -> findManifest(it.release().capsule()));
                }
                case WriterRequest.Report(RolloutInput input) -> report(input);
                case WriterRequest.LookUp(boolean expectsNoNews) -> lookUpNow(expectsNoNews);
                case WriterRequest.Judge(Release release, boolean next) ->
                    millis = next ? judge.admitNext(release) : admitRunning(release);
                case WriterRequest.JudgePrevious(Bytes32 capsule) -> judge.admitPrevious(capsule);
                case WriterRequest.Fetch(Bytes32 capsule) -> fetch(capsule);
                case WriterRequest.Digests(Bytes32 capsule) -> digests = host.digestsOf(capsule);
                case WriterRequest.Checked(long asked, Optional<String> problem) -> {
                    unhealthy = problem.map(it -> new Fault(
                            runningCapsule(),
                            new RolloutFailure(RolloutFailure.Kind.BLOCKED, ErrorCodes.FOLLOW_BLOCKED, it)));
                    requests.answer(asked);
                }
                case WriterRequest.Warn given -> warning = given;
                case WriterRequest.Attach _,
                        WriterRequest.Await _,
                        WriterRequest.Heartbeat _,
                        WriterRequest.Detach _ -> {}
            }
        } catch (RolloutFailure e) {
            return refusal(e);
        }
        return new WriterReply(
                rollout(),
                judge.ledger().encode(),
                handed.stream().findFirst(),
                millis,
                Optional.empty(),
                requests.count(),
                turn.flatMap(RollingTurn::waitsFor),
                digests,
                parts.labels().readId());
    }

    WriterReply refusal(RolloutFailure failure) {
        return new WriterReply(
                rollout(),
                judge.ledger().encode(),
                Optional.empty(),
                0,
                Optional.of(failure),
                requests.count(),
                Optional.empty(),
                new byte[0],
                parts.labels().readId());
    }

    /**
     * Looks up a release's manifest before the writer does. The writer's lookup is anonymous and brief, so it finds no private release where
     * paths are short or the line is slow.
     */
    private void findManifest(Bytes32 capsule) {
        if (!subject.shared() && (spec.terms().listed() || parts.labels().isLineSlow())) {
            try {
                host.describe(spec, capsule);
            } catch (RolloutFailure _) {
                // The writer's lookup reports a release that cannot be found.
            }
        }
    }

    /** A follow that has become listed offers the copy that it has fetched before. */
    private long admitRunning(Release release) {
        long untilMillis = judge.admit(release);
        if (spec.terms().listed()
                && !offered
                && host.describeCopy(release.capsule()).isPresent()) {
            host.offer(release.capsule());
            offered = true;
        }
        return untilMillis;
    }

    private void report(RolloutInput input) {
        driver.report(input);
        if (input instanceof RolloutInput.Sighted) {
            catchUp();
        }
    }

    private void lookUpNow(boolean expectsNoNews) {
        try {
            super.watch(expectsNoNews);
            catchUp();
        } catch (ZoneFailure _) {
            // The status shows the failure.
        }
    }

    private void catchUp() {
        try {
            keepPresentReleases();
            judge.catchUp();
        } catch (RolloutFailure _) {
            // A release that needs the approvals meets the same failure, and reports it.
        }
    }

    /** Each lookup has the folder checked and a failed release tried again. The writer's first round does that for the first lookup. */
    @Override
    LabelSource.Lookup watch(boolean recheck) {
        try {
            return super.watch(recheck);
        } finally {
            if (watched) {
                driver.report(new RolloutInput.Recheck());
            }
            watched = true;
        }
    }

    /** The command ends with different statuses for these causes. An outdated answer passes as a fault of the network does. */
    @Override
    RolloutFailure failureOf(ZoneFailure failure) {
        String code = LOOKUP_CODES.get(failure.reason());
        return code == null
                ? new RolloutFailure(RolloutFailure.Kind.TRANSIENT, ErrorCodes.LINK_UNREACHABLE, failure.sentence())
                : new RolloutFailure(RolloutFailure.Kind.BLOCKED, code, failure.sentence());
    }

    private void fetch(Bytes32 capsule) {
        BooleanSupplier isNext =
                () -> driver.status().next().map(Release::capsule).equals(Optional.of(capsule));
        boolean forRollback = !isNext.getAsBoolean()
                && driver.status().state().previous().map(Release::capsule).equals(Optional.of(capsule));
        if (forRollback) {
            returningTo = Optional.of(capsule);
        }
        keepPresentReleases();
        try {
            fetch(capsule, () -> !driver.isClosed() && (forRollback || isNext.getAsBoolean()));
        } catch (RolloutFailure e) {
            // Only the content shows whether a proof belongs to it, and that refusal explains a failed fetch best.
            judge.requireProof(capsule);
            throw e;
        }
    }

    /** The driver names the copies only between steps, but a successor is also fetched while a hook runs. */
    private void keepPresentReleases() {
        keep(new RolloutEffect.Keep(driver.status().next().map(Release::capsule), runningCapsule(), Optional.empty()));
    }

    /** The installed release is only a spare copy, because the folder has its files. A listed follow keeps it for the other nodes. */
    @Override
    public void keep(RolloutEffect.Keep versions) {
        if (versions.running().equals(returningTo)) {
            returningTo = Optional.empty();
        }
        copies.keep(
                spec.terms().listed()
                        ? new RolloutEffect.Keep(versions.next(), versions.running(), returningTo)
                        : new RolloutEffect.Keep(versions.next(), Optional.empty(), versions.running()));
    }

    /** A single round leaves its capsule in the cache, where the next round finds it as the base of a patch. A shared folder has no capsules. */
    @Override
    void claim(Set<Bytes32> needed, Set<Bytes32> spare, boolean offers) {
        if (claiming && !subject.shared()) {
            super.claim(needed, spare, offers);
        }
    }

    @Override
    void storeLedger(ApprovalLedger ledger) {
        // Every reply carries the ledger.
    }

    @Override
    public void store(RolloutState state) {
        // Every reply carries the state.
    }

    @Override
    public Optional<Release.Details> judge(Release release) {
        throw handedOver();
    }

    @Override
    public Release.Details prepare(Release release, BooleanSupplier wanted) {
        throw handedOver();
    }

    @Override
    public void switchTo(Release release, long sinceMillis) {
        throw handedOver();
    }

    @Override
    public void activate(Release release, long sinceMillis) {
        throw handedOver();
    }

    private static IllegalStateException handedOver() {
        return new IllegalStateException("only the folder's writer takes this step");
    }

    @Override
    public void withdraw() {
        // The files stay for whatever the user has started from them.
        offered = false;
    }

    @Override
    public void log(RolloutEffect.Event event) {
        // The writer prints each switch and each failure.
    }
}
