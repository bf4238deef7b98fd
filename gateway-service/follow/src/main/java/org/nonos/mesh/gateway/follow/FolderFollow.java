package org.nonos.mesh.gateway.follow;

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
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.install.writer.WriterReply;
import org.nonos.mesh.install.writer.WriterRequest;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.follow.LabelName;
import org.nonos.mesh.zone.rollout.Release;
import org.nonos.mesh.zone.rollout.RolloutEffect;
import org.nonos.mesh.zone.rollout.RolloutFailure;
import org.nonos.mesh.zone.rollout.RolloutInput;
import org.nonos.mesh.zone.rollout.RolloutState;
import org.nonos.mesh.zone.rollout.Work;

/**
 * Follows a label for a folder that a command writes. The node looks up, judges and fetches, and hands each step that touches files to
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

    private volatile boolean watched;

    FolderFollow(FollowParts parts, WriterRequest.Attach attach) {
        super(
                parts,
                FollowJson.folderName(attach.subject().jobId()),
                specOf(attach),
                Optional.of(Duration.ofMillis(attach.everyMillis())).filter(Duration::isPositive),
                attach.state(),
                ZoneFailure.require(ApprovalLedger.decode(attach.ledger()), ZoneFailure.Reason.BAD_INPUT));
        this.subject = attach.subject();
        this.listed = subject.lasting();
    }

    /** The zone's name is only a placeholder, because the folder's {@link LabelSource} reads the name that was typed. */
    private static FollowSpec specOf(WriterRequest.Attach attach) {
        WriterRequest.Subject subject = attach.subject();
        return new FollowSpec(
                new LabelName(
                        subject.label().orElseGet(() -> new Label(FollowJson.folderName(subject.jobId()))),
                        new Petname(FollowJson.FOLDER)),
                Optional.empty(),
                new FollowSpec.Terms(false, false, false, List.of(), attach.required()),
                attach.delay(),
                "/",
                subject.live(),
                subject.reportAs(),
                false,
                Optional.empty(),
                Optional.empty());
    }

    FollowStatus status(boolean silent) {
        return new FollowStatus(
                spec,
                false,
                driver.status(),
                Optional.of(new FollowStatus.Folder(
                        subject.jobId(), subject.name().map(LabelName::text).orElse(id), silent)));
    }

    /** Does what the writer asks. {@link FolderTable} has already dealt with the requests that concern the session. */
    WriterReply answer(WriterRequest request) {
        List<Work> handed = new ArrayList<>();
        long millis = 0;
        try {
            switch (request) {
                case WriterRequest.Advance() ->
                    millis = driver.advance(
                            it -> it.step() != Work.Step.INSPECT && it.step() != Work.Step.LOOK_UP && handed.add(it));
                case WriterRequest.Report(RolloutInput input) -> report(input);
                case WriterRequest.LookUp(boolean expectsNoNews) -> lookUpNow(expectsNoNews);
                case WriterRequest.Judge(Release release, boolean next) ->
                    millis = next ? judge.admitNext(release) : judge.admit(release);
                case WriterRequest.JudgePrevious(Bytes32 capsule) -> judge.admitPrevious(capsule);
                case WriterRequest.Fetch(Bytes32 capsule) -> fetch(capsule);
                case WriterRequest.Attach _,
                        WriterRequest.Await _,
                        WriterRequest.Heartbeat _,
                        WriterRequest.Detach _ -> {}
            }
        } catch (RolloutFailure e) {
            return refusal(e);
        }
        return new WriterReply(
                driver.status(), judge.ledger().encode(), handed.stream().findFirst(), millis, Optional.empty());
    }

    WriterReply refusal(RolloutFailure failure) {
        return new WriterReply(driver.status(), judge.ledger().encode(), Optional.empty(), 0, Optional.of(failure));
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
        keepPresentReleases();
        try {
            host.fetch(
                    spec,
                    capsule,
                    runningCapsule(),
                    () -> !driver.isClosed() && (forRollback || isNext.getAsBoolean()));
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

    /** The installed release is only a spare copy, because the folder has its files. */
    @Override
    public void keep(RolloutEffect.Keep versions) {
        copies.keep(new RolloutEffect.Keep(versions.next(), Optional.empty(), versions.running()));
    }

    /** A single round leaves its capsule in the cache, where the next round finds it as the base of a patch. */
    @Override
    void claim(Set<Bytes32> needed, Set<Bytes32> spare, boolean offered) {
        if (listed) {
            super.claim(needed, spare, offered);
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
    }

    @Override
    public void log(RolloutEffect.Event event) {
        // The writer prints each switch and each failure.
    }
}
